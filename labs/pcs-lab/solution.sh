# The target, then the initiators, then the cluster.
node2# dnf -y install targetcli
node2# systemctl enable target
node2# firewall-cmd --permanent --add-service=iscsi-target
node2# firewall-cmd --reload
node2# mkdir -p /var/lib/iscsi_disks
node2# for b in file-block nfs-block gfs2-block; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.raw 2G; done
node2# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node2# for b in file-block nfs-block gfs2-block; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$b; done
node2# for i in 1 3 4; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node$i.init; done
node2# targetcli saveconfig
node1# for i in 1 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "dnf -y install iscsi-initiator-utils"; done
node1# for i in 1 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "echo InitiatorName=iqn.2023-02.com.example:node$i.init > /etc/iscsi/initiatorname.iscsi"; done
# Precaution: an iscsid that already runs would keep the old name.
node1# for i in 1 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "systemctl restart iscsid"; done
node1# for i in 1 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "iscsiadm -m discovery -t sendtargets -p 192.168.90.120"; done
node1# for i in 1 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "iscsiadm -m node --login"; done
node1# pcs host auth -u hacluster -p centos node1.example.com node3.example.com node4.example.com
node1# pcs cluster setup pcs-lab node1.example.com node3.example.com node4.example.com --enable --start --wait=90
