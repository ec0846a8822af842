# The nodes and the volume.
node1-4# dnf -y install nfs-utils
node1-4# firewall-cmd --permanent --add-service={nfs,nfs3,mountd,rpc-bind}
node1-4# firewall-cmd --reload
node2# lsblk -f
node2# parted --script /dev/sdd mklabel msdos mkpart primary 0% 100% set 1 lvm on
node2# pvcreate /dev/sdd1
node2# vgcreate --setautoactivation n vg_nfs /dev/sdd1
node2# lvcreate -l 100%FREE -n lv_nfs vg_nfs
node2# mkfs.xfs /dev/vg_nfs/lv_nfs
node2# mount /dev/vg_nfs/lv_nfs /mnt
node2# mkdir -p /mnt/nfs_root/nfs_share02
node2# umount /mnt
node2# vgchange -an vg_nfs
node1# partprobe /dev/sdd
node1# lvmdevices --adddev /dev/sdd1
node3# partprobe /dev/sdd
node3# lvmdevices --adddev /dev/sdd1
node4# partprobe /dev/sdd
node4# lvmdevices --adddev /dev/sdd1
# The service.
node2# pcs resource create nfs_lvm LVM-activate vgname=vg_nfs vg_access_mode=system_id --group nfs_iscsi_group
node2# pcs resource create nfs_share_iscsi Filesystem device=/dev/vg_nfs/lv_nfs directory=/nfs-share fstype=xfs --group nfs_iscsi_group
node2# pcs resource create nfs_daemon nfsserver nfs_shared_infodir=/nfs-share/nfs_iscsi nfs_no_notify=true --group nfs_iscsi_group
node2# pcs resource create nfs_root exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/nfs-share/nfs_root fsid=0 --group nfs_iscsi_group
node2# pcs resource create nfs_share02 exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/nfs-share/nfs_root/nfs_share02 fsid=1 --group nfs_iscsi_group
node2# pcs resource create nfs_vip IPaddr2 ip=192.168.90.250 nic=eth1 cidr_netmask=24 --group nfs_iscsi_group
node2# pcs resource create nfs_notify nfsnotify source_host=192.168.90.250 --group nfs_iscsi_group --wait
node3# showmount -e 192.168.90.250
node3# mkdir -p /mnt/test_nfs
node3# mount 192.168.90.250:/nfs_share02 /mnt/test_nfs
node3# echo hello > /mnt/test_nfs/note
node3# pcs resource move nfs_iscsi_group
node3# cat /mnt/test_nfs/note
# Make way for the exercise.
node3# umount /mnt/test_nfs
node3# pcs resource delete nfs_iscsi_group
node1-4# lvmdevices --deldev /dev/sdd1
node2# dd if=/dev/zero of=/dev/sdd bs=1M count=64 oflag=direct
node1-4# partprobe /dev/sdd
node3# dnf -y install sshpass
node3# test -f ~/.ssh/id_rsa || ssh-keygen -q -N '' -f ~/.ssh/id_rsa
node3# ssh-keyscan node{1..4} >> ~/.ssh/known_hosts
node3# for n in node{1..4}; do sshpass -p centos ssh-copy-id $n; done
