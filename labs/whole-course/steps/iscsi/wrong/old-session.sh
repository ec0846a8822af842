# The target is built twice, and node1 stays logged in meanwhile.
node4# dnf -y install targetcli iscsi-initiator-utils; systemctl enable --now target; mkdir -p /var/lib/iscsi_disks
node4# firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node4# for i in 1 2 3 4; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node$i.init; done
node4# for b in sdb sdc sdd; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$b; done
node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login
node4# for b in sdb sdc sdd; do targetcli backstores/fileio delete $b; done
node4# for b in data nfs gfs2; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$b; done
node4# targetcli saveconfig; echo InitiatorName=iqn.2023-02.com.example:node4.init > /etc/iscsi/initiatorname.iscsi
node2-4# iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login
