node1# vgextend vg_ha_lvm /dev/sdc
node2-3# lvmdevices --adddev /dev/sdc
node1# lvcreate -n lv_ha_nfs -L 1G vg_ha_lvm
node1# mkfs.ext4 /dev/vg_ha_lvm/lv_ha_nfs
node1-3# dnf -y install nfs-utils; firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}; firewall-cmd --reload
node1# pcs resource create nfsfs Filesystem device=/dev/vg_ha_lvm/lv_ha_nfs directory=/home/nfs_directory fstype=xfs --group nfs_group
node1# pcs constraint colocation add nfs_group with ha_lvm_group
node1# pcs constraint order ha_lvm_group then nfs_group
node1# pcs resource cleanup
wait# 15
node1# mkdir -p /home/nfs_directory/nfs_data
node1# pcs resource create srv nfsserver nfs_shared_infodir=/home/nfs_directory/info --group nfs_group
node1# pcs resource create exp exportfs clientspec=192.168.122.0/24 options=rw directory=/home/nfs_directory/nfs_data fsid=1 --group nfs_group
node1# pcs resource create nip IPaddr2 ip=192.168.90.250 --group nfs_group
wait# 20
node1# pcs resource update nfsfs fstype=ext4; pcs resource cleanup
wait# 20
