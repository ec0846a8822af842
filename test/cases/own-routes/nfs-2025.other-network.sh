node1# pcs status resources
node1# pvcreate /dev/sdc
node2# lvmdevices --adddev /dev/sdc
node3# lvmdevices --adddev /dev/sdc
node1# vgextend vg_ha_lvm /dev/sdc
node1# lvcreate -L 1G -n lv_ha_nfs vg_ha_lvm
node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_nfs
node1# pcs resource create share Filesystem device=/dev/vg_ha_lvm/lv_ha_nfs directory=/home/nfs_directory fstype=xfs --group nfs_group --disabled
node1# pcs constraint colocation add nfs_group with ha_lvm_group
node1# pcs constraint order ha_lvm_group then nfs_group
node1# pcs resource enable share
node1# pcs resource cleanup; crm_resource --wait
node1# mkdir /home/nfs_directory/nfs_data
node1# dnf -y install nfs-utils; firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}; firewall-cmd --reload
node2# dnf -y install nfs-utils; firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}; firewall-cmd --reload
node3# dnf -y install nfs-utils; firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}; firewall-cmd --reload
node1# pcs resource create srv nfsserver nfs_shared_infodir=/home/nfs_directory/info --group nfs_group
node1# pcs resource create exp exportfs clientspec=192.168.9.0/24 options=rw,sync,no_root_squash directory=/home/nfs_directory/nfs_data fsid=1 --group nfs_group
node1# pcs resource create addr IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group nfs_group --wait
