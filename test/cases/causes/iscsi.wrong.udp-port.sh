# The firewall opens the port for UDP.
node4# dnf -y install targetcli
node4# systemctl enable --now target
node4# firewall-cmd --permanent --add-port=3260/udp
node4# firewall-cmd --reload
node4# mkdir -p /var/lib/iscsi_disks
node4# targetcli /backstores/fileio create data /var/lib/iscsi_disks/data.img 2G
node4# targetcli /backstores/fileio create nfs /var/lib/iscsi_disks/nfs.img 2G
node4# targetcli /backstores/fileio create gfs2 /var/lib/iscsi_disks/gfs2.img 2G
node4# targetcli /iscsi create iqn.2023-02.com.example:blocks
node4# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/data
node4# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/nfs
node4# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/gfs2
node4# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node1.init
node4# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node2.init
node4# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node3.init
node4# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node4.init
node4# targetcli saveconfig
node1# dnf -y install iscsi-initiator-utils
node1# echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
node1# systemctl restart iscsid
node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node1# iscsiadm -m node --login
node2# dnf -y install iscsi-initiator-utils
node2# echo InitiatorName=iqn.2023-02.com.example:node2.init > /etc/iscsi/initiatorname.iscsi
node2# systemctl restart iscsid
node2# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node2# iscsiadm -m node --login
node3# dnf -y install iscsi-initiator-utils
node3# echo InitiatorName=iqn.2023-02.com.example:node3.init > /etc/iscsi/initiatorname.iscsi
node3# systemctl restart iscsid
node3# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node3# iscsiadm -m node --login
node4# dnf -y install iscsi-initiator-utils
node4# echo InitiatorName=iqn.2023-02.com.example:node4.init > /etc/iscsi/initiatorname.iscsi
node4# systemctl restart iscsid
node4# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node4# iscsiadm -m node --login
