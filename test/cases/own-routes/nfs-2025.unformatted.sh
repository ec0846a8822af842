node1# pcs status resources
node1# pvcreate /dev/sdc
node2# lvmdevices --adddev /dev/sdc
node3# lvmdevices --adddev /dev/sdc
node1# vgextend vg_ha_lvm /dev/sdc
node1# lvcreate -L 1G -n lv_ha_nfs vg_ha_lvm
node1# pcs resource create share Filesystem device=/dev/vg_ha_lvm/lv_ha_nfs directory=/home/nfs_directory fstype=xfs --group nfs_group --disabled
node1# pcs constraint colocation add nfs_group with ha_lvm_group
node1# pcs constraint order ha_lvm_group then nfs_group
node1# pcs resource enable share
node1# crm_resource --wait; pcs status resources
