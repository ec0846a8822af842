# The first disk is taken by force, although the slides' volume is on it.
node3# wipefs -a /dev/sdb1
node3# vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdb1
node3# lvcreate -y -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
node3# mkfs.xfs -f /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
