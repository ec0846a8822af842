# Fencing.
node1-3# dnf -y --enablerepo=highavailability install fence-agents-all watchdog
node1-3# cp /usr/share/cluster/fence_scsi_check /etc/watchdog.d/
node1-3# systemctl enable --now watchdog
node1# lsblk -o NAME,SIZE,TRAN,WWN
node1# pcs stonith create iscsi-shooter fence_scsi pcmk_host_list="$(echo node{1..3}.example.com)" devices=$(ls /dev/disk/by-id/wwn-* | grep -v part | paste -sd,) meta provides=unfencing --wait
# The volume.
node1-3# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node1# parted --script /dev/sdb mklabel gpt mkpart primary 0% 100% set 1 lvm on
node1# pvcreate /dev/sdb1
node1# vgcreate --setautoactivation n vg_ha_lvm /dev/sdb1
node1# lvcreate -l 100%FREE -n lv_ha_lvm vg_ha_lvm
node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_lvm
node1# vgs -o+systemid
node2-3# partprobe /dev/sdb
node2-3# lvmdevices --adddev /dev/sdb1
# The group.
node1# pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --future group ha_lvm_group
node1# pcs constraint location ha_lvm_group prefers node1.example.com=50
node1# pcs resource create lvm_ha_mount Filesystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs --future group ha_lvm_group --wait
node1# pcs status
