# node3's initiator name has another month than its ACL.
node2# dnf -y install targetcli
node2# systemctl enable --now target
node2# firewall-cmd --permanent --add-service=iscsi-target
node2# firewall-cmd --reload
node2# mkdir -p /var/lib/iscsi_disks
node2# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node2# for b in file-block nfs-block gfs2-block; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.raw 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$b; done
node2# for n in 1 3 4; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node$n.init; done
node2# targetcli saveconfig
node1# dnf -y install iscsi-initiator-utils
node3# dnf -y install iscsi-initiator-utils
node4# dnf -y install iscsi-initiator-utils
node1# echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
node3# echo InitiatorName=iqn.2023-03.com.example:node3.init > /etc/iscsi/initiatorname.iscsi
node4# echo InitiatorName=iqn.2023-02.com.example:node4.init > /etc/iscsi/initiatorname.iscsi
node1# systemctl restart iscsid
node3# systemctl restart iscsid
node4# systemctl restart iscsid
node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.120
node3# iscsiadm -m discovery -t sendtargets -p 192.168.90.120
node4# iscsiadm -m discovery -t sendtargets -p 192.168.90.120
node1# iscsiadm -m node --login
node3# iscsiadm -m node --login
node4# iscsiadm -m node --login
node1# pcs host auth -u hacluster -p centos node1.example.com node3.example.com node4.example.com
node1# pcs cluster setup pcs-lab node1.example.com node3.example.com node4.example.com --enable --start --wait=90
