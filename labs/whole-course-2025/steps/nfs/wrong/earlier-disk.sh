# As the slide says: the volume group gets sdc, which has the repository mirror.
node1# wipefs -a /dev/sdc
node1# vgextend vg_ha_lvm /dev/sdc
node1# lvcreate -y -l 100%FREE -n lv_ha_nfs vg_ha_lvm
node1# mkfs.xfs -f /dev/vg_ha_lvm/lv_ha_nfs
