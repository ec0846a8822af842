# -L 2G is refused, so a size is taken that fits.
node1# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node2# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node3# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node3# parted --script /dev/sdc mklabel gpt mkpart primary 0% 100% set 1 lvm on; vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdc1; lvcreate -L 1G -n ha_lvm_lv_sdc ha_lvm_vg_sdc
