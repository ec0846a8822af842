node1-3# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node3# parted --script /dev/sdc mklabel gpt mkpart primary 0% 100% set 1 lvm on
node3# pvcreate /dev/sdc1
node3# vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdc1
node3# lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
node3# mkfs.xfs /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
node1-2# pvscan --cache
node1-2# vgscan
node3# pcs resource create ha_lvm_sdc LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group ha_sdc_group
node3# pcs resource create ha_fs_sdc Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/ha_sdc fstype=xfs --group ha_sdc_group
node3# pcs constraint location ha_sdc_group prefers node3.example.com=100
node3# crm_resource --wait
