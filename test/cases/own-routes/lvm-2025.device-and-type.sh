node3# vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdc
node3# lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
node3# mkfs.ext4 /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
node1# lvmdevices --adddev /dev/sdc
node2# lvmdevices --adddev /dev/sdc
node3# pcs resource create myvg LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group g1
node3# pcs resource create myfs Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sbc directory=/mnt/ha_sdc_lvm fstype=xfs --group g1
node3# pcs resource cleanup
