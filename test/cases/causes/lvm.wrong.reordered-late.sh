# The group's order is right now, but its failures are still recorded.
node3# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node1# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node2# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node3# parted --script /dev/sdc mklabel gpt mkpart primary 0% 100% set 1 lvm on
node3# pvcreate /dev/sdc1
node3# vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdc1
node3# lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
node3# mkfs.xfs /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
node1# partprobe /dev/sdc
node2# partprobe /dev/sdc
node3# pcs resource create ha_fs_sdc ocf:heartbeat:Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/ha_sdc fstype=xfs --group ha_sdc_group
node3# pcs resource create ha_lvm_sdc ocf:heartbeat:LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group ha_sdc_group
node3# pcs constraint location ha_sdc_group prefers node3.example.com=100
node3# crm_resource --wait
node3# pcs resource group add ha_sdc_group ha_lvm_sdc
node3# pcs resource group add ha_sdc_group ha_fs_sdc --after ha_lvm_sdc
