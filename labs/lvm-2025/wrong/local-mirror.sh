# The packages land on a node that doesn't have the mount.
node3# vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdc
node3# lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
node3# mkfs.xfs /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
node1-2# lvmdevices --adddev /dev/sdc
node3# pcs resource create sdc_lvm LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group sdc_group
node3# pcs resource create sdc_fs Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/mnt/ha_sdc_lvm fstype=xfs --group sdc_group --wait
node1# dnf -y install dnf-plugins-core
node1# dnf reposync --repoid=highavailability --repoid=resilientstorage -p /mnt/ha_sdc_lvm
