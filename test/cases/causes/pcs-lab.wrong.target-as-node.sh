# The target is made a fourth node, which does no harm in pcs host auth.
node2# dnf -y install targetcli
node2# systemctl enable --now target
node2# firewall-cmd --permanent --add-service=iscsi-target
node2# firewall-cmd --reload
node2# mkdir -p /var/lib/iscsi_disks
node2# targetcli /backstores/fileio create file-block /var/lib/iscsi_disks/file-block.raw 2G
node2# targetcli /backstores/fileio create nfs-block /var/lib/iscsi_disks/nfs-block.raw 2G
node2# targetcli /backstores/fileio create gfs2-block /var/lib/iscsi_disks/gfs2-block.raw 2G
node2# targetcli /iscsi create iqn.2023-02.com.example:blocks
node2# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/file-block
node2# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/nfs-block
node2# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/gfs2-block
node2# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node1.init
node2# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node3.init
node2# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node4.init
node2# targetcli saveconfig
node1# dnf -y install iscsi-initiator-utils
node1# echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
node1# systemctl restart iscsid
node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.120
node1# iscsiadm -m node --login
node3# dnf -y install iscsi-initiator-utils
node3# echo InitiatorName=iqn.2023-02.com.example:node3.init > /etc/iscsi/initiatorname.iscsi
node3# systemctl restart iscsid
node3# iscsiadm -m discovery -t sendtargets -p 192.168.90.120
node3# iscsiadm -m node --login
node4# dnf -y install iscsi-initiator-utils
node4# echo InitiatorName=iqn.2023-02.com.example:node4.init > /etc/iscsi/initiatorname.iscsi
node4# systemctl restart iscsid
node4# iscsiadm -m discovery -t sendtargets -p 192.168.90.120
node4# iscsiadm -m node --login
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com
node1# pcs cluster setup pcs-lab node1.example.com node2.example.com node3.example.com node4.example.com --enable --start --wait=90
