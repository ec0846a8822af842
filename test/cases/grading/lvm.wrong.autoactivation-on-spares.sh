# Only the present owner is kept from activating the group at boot.
# witness: node3# findmnt /ha_sdc
node1-3# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node3# vgcreate ha_lvm_vg_sdc /dev/sdc; lvcreate -l 100%VG -n ha_lvm_lv_sdc ha_lvm_vg_sdc; mkfs.xfs /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
node3# sed -i 's/^activation {/&\n auto_activation_volume_list = []/' /etc/lvm/lvm.conf
node1# pcs resource create a LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group ha_sdc_group
node1# pcs resource create b Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/ha_sdc fstype=xfs --group ha_sdc_group
node1# pcs constraint location ha_sdc_group prefers node3.example.com=100
