# A directory is exported to everyone in /etc/exports. The line is deleted later, but the export stays.
node1# vgextend vg_ha_lvm /dev/sdc
node2-3# lvmdevices --adddev /dev/sdc
node1# lvcreate -l 100%FREE -n lv_ha_nfs vg_ha_lvm
node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_nfs
node1-3# dnf -y install nfs-utils; firewall-cmd --permanent --add-service={nfs,rpc-bind,mountd}; firewall-cmd --reload
node1# pcs resource create share_fs Filesystem device=/dev/vg_ha_lvm/lv_ha_nfs directory=/home/nfs_directory fstype=xfs --group nfs_group --disabled
node1# pcs constraint colocation add nfs_group with ha_lvm_group
node1# pcs constraint order ha_lvm_group then nfs_group
node1# pcs resource enable share_fs --wait
node1# mkdir /home/nfs_directory/nfs_data
node1# echo '/home/nfs_directory/nfs_data *(rw,sync)' >> /etc/exports
node1# pcs resource create share_srv nfsserver nfs_shared_infodir=/home/nfs_directory/nfsinfo --group nfs_group
node1# pcs resource create share_ip IPaddr2 ip=192.168.90.250 --group nfs_group --wait
node1# sed -i '$d' /etc/exports
node1# pcs resource create x exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/home/nfs_directory/nfs_data fsid=1 --group nfs_group --before share_ip --wait
