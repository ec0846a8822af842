# A whole disk of another name, prepared on node1. The group stays off node4, and the slides' group moves there.
node1# pcs resource move ha_lvm_group node4.example.com
node1# vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdd
node1# lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
node1# mkfs.xfs /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
node1# vgchange -an ha_lvm_vg_sdc
node2-4# vgimportdevices --foreign ha_lvm_vg_sdc
node1# pcs resource create volume LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group ha_sdc_group
node1# pcs resource create files Filesystem device=/dev/mapper/ha_lvm_vg_sdc-ha_lvm_lv_sdc directory=/ha_sdc fstype=xfs --group ha_sdc_group
node1# pcs constraint location ha_sdc_group prefers node3.example.com
node1# pcs constraint location ha_sdc_group avoids node4.example.com
