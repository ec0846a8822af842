# The three LUNs are links to one file.
node4# dnf -y install targetcli
node4# systemctl enable target
node4# firewall-cmd --permanent --add-service=iscsi-target
node4# firewall-cmd --reload
node4# mkdir -p /var/lib/iscsi_disks
node4# truncate -s 2G /var/lib/iscsi_disks/data.img; for b in nfs gfs2; do ln /var/lib/iscsi_disks/data.img /var/lib/iscsi_disks/$b.img; done
node4# for b in data nfs gfs2; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.img 2G; done
node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node4# for b in data nfs gfs2; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$b; done
node4# for i in 1 2 3 4; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node$i.init; done
node4# targetcli saveconfig
node1# for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "dnf -y install iscsi-initiator-utils"; done
node1# for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "echo InitiatorName=iqn.2023-02.com.example:node$i.init > /etc/iscsi/initiatorname.iscsi"; done
node1# for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "systemctl restart iscsid"; done
node1# for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "iscsiadm -m discovery -t sendtargets -p 192.168.90.140"; done
node1# for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "iscsiadm -m node --login"; done
