# The NFS server is a systemd resource.
node1# vgextend vg_ha_lvm /dev/sdc
node1# for n in node2 node3; do ssh $n lvmdevices --adddev /dev/sdc; done
node1# lvcreate -l 100%FREE -n lv_ha_nfs vg_ha_lvm
node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_nfs
node1# pcs resource create nfs_fs Filesystem device=/dev/vg_ha_lvm/lv_ha_nfs directory=/home/nfs_directory fstype=xfs --group nfs_group --disabled
node1# pcs constraint colocation add nfs_group with ha_lvm_group
node1# pcs constraint order ha_lvm_group then nfs_group
node1# pcs resource enable nfs_fs --wait
node1# for n in node{1..3}; do ssh $n 'dnf -y install nfs-utils'; done
node1# for n in node{1..3}; do ssh $n 'firewall-cmd --permanent --add-service={nfs,rpc-bind,mountd}'; done
node1# for n in node{1..3}; do ssh $n 'firewall-cmd --reload'; done
node1# mkdir /home/nfs_directory/nfs_data
node1# pcs resource create nfs_daemon systemd:nfs-server --group nfs_group
node1# pcs resource create nfs_exports exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/home/nfs_directory/nfs_data fsid=1 --group nfs_group
node1# pcs resource create nfs_vip IPaddr2 ip=192.168.90.250 --group nfs_group --wait
