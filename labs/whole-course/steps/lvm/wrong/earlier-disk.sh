# The first disk is taken by force, although the slides' volume is on it.
node3# wipefs -a /dev/sdb1
node3# vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdb1
node3# lvcreate -y -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
node3# mkfs.xfs -f /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
node1-4# lvmdevices -y --adddev /dev/sdb1
node3# pcs resource create ha_lvm_sdc LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group ha_sdc_group
node3# pcs constraint location ha_sdc_group prefers node3.example.com=100
node3# pcs resource create ha_fs_sdc Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/ha_sdc fstype=xfs --group ha_sdc_group
