node3# vgcreate ha_lvm_vg_sdc /dev/sdc; lvcreate -n ha_lvm_lv_sdc -l 100%FREE ha_lvm_vg_sdc
node1-2# lvmdevices --adddev /dev/sdc
node1# pcs resource create v LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group g
node1# pcs resource create f Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/mnt/ha_sdc_lvm fstype=ext4 --group g
