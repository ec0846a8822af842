# Made on node1, mounted by its label, and added to the existing group.
node1# vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdc
node1# lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
node1# mkfs.xfs -L repo /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
node2-3# lvmdevices --adddev /dev/sdc
node1# pcs resource create sdc_lvm LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group ha_lvm_group
node1# pcs resource create sdc_fs Filesystem device=LABEL=repo directory=/mnt/ha_sdc_lvm fstype=xfs --group ha_lvm_group --wait
node1# dnf -y install dnf-plugins-core
node1# dnf reposync --repoid=highavailability --repoid=resilientstorage -p /mnt/ha_sdc_lvm
