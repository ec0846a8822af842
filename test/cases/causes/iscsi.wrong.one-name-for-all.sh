# All four nodes have the same initiator name.
node4# dnf -y install targetcli
node4# mkdir -p /var/lib/iscsi_disks
node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node4# for b in data nfs gfs2; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$b; done
node4# for n in 1; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node$n.init; done
node4# targetcli saveconfig
node4# systemctl enable target
node4# firewall-cmd --permanent --add-service=iscsi-target
node4# firewall-cmd --reload
node1# dnf -y install iscsi-initiator-utils
node2# dnf -y install iscsi-initiator-utils
node3# dnf -y install iscsi-initiator-utils
node4# dnf -y install iscsi-initiator-utils
node1# echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
node2# echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
node3# echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
node4# echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
node1# systemctl restart iscsid
node2# systemctl restart iscsid
node3# systemctl restart iscsid
node4# systemctl restart iscsid
node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node2# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node3# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node4# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node1# iscsiadm -m node --login
node2# iscsiadm -m node --login
node3# iscsiadm -m node --login
node4# iscsiadm -m node --login
