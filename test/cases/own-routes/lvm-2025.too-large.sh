node2# vgcreate ha_lvm_vg_sdc /dev/sdc
node2# lvcreate --size 20G --name ha_lvm_lv_sdc ha_lvm_vg_sdc
node2# mkfs.xfs /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
