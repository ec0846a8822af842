# The device fences another disk.
node2# dnf -y install targetcli
node2# systemctl enable --now target
node2# firewall-cmd --permanent --add-service=iscsi-target
node2# firewall-cmd --reload
node2# mkdir -p /var/lib/iscsi_disks
node2# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node2# for b in file-block nfs-block gfs2-block; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.raw 2G; done
node2# for b in file-block nfs-block gfs2-block; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$b; done
node2# for n in node1 node3 node4; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:$n.init; done
node2# targetcli saveconfig
node1# for n in node1 node3 node4; do ssh $n dnf -y install iscsi-initiator-utils; done
node1# for n in node1 node3 node4; do ssh $n "echo InitiatorName=iqn.2023-02.com.example:$n.init > /etc/iscsi/initiatorname.iscsi"; done
node1# for n in node1 node3 node4; do ssh $n iscsiadm -m discovery -t sendtargets -p 192.168.90.120 --login; done
node1# pcs host auth -u hacluster -p centos node{1,3,4}.example.com
node1# pcs cluster setup pcs-lab node{1,3,4}.example.com --enable --start --wait=90
node1# for n in node1 node3 node4; do ssh $n dnf -y --enablerepo=highavailability install fence-agents-scsi; done
node1# pcs stonith create iscsi-fence-device fence_scsi pcmk_host_list="node1.example.com node3.example.com node4.example.com" devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdc) meta provides=unfencing --wait=60
