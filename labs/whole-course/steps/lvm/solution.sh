node3# parted --script /dev/sdc mklabel gpt mkpart primary 0% 100% set 1 lvm on
node3# vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdc1
node3# lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
node3# mkfs.xfs /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc; vgchange -an ha_lvm_vg_sdc
node1-4# partprobe /dev/sdc; lvmdevices --adddev /dev/sdc1
node3# pcs resource create ha_lvm_sdc ocf:heartbeat:LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group ha_sdc_group
node3# pcs resource create ha_fs_sdc ocf:heartbeat:Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/ha_sdc fstype=xfs --group ha_sdc_group
node3# pcs constraint location ha_sdc_group prefers node3.example.com=100; crm_resource --wait
