node1# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node2# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node3# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node3# parted --script /dev/sdc mklabel gpt mkpart primary 0% 100% set 1 lvm on
node3# vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdc1
node3# lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
node1# partprobe /dev/sdc
node2# partprobe /dev/sdc
node3# pcs resource create myvg LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group ha_sdc_group
node3# pcs resource create myfs Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/ha_sdc fstype=ext4 --group ha_sdc_group
node3# pcs constraint location ha_sdc_group prefers node3.example.com=100
node3# pcs resource cleanup
node3# crm_resource --wait
