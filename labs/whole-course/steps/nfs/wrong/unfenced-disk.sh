# As on the slides: the new disk is not added to the fence device.
node4# targetcli backstores/fileio create videos /var/lib/iscsi_disks/videos.img 3G
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/videos lun=7
node4# targetcli saveconfig
node1-4# iscsiadm -m session --rescan
node1# parted --script /dev/sde mklabel gpt mkpart primary 0% 100%
node1# vgcreate --setautoactivation n ha_lvm_vg_vdo /dev/sde1
node1# lvcreate -l 100%FREE -n ha_lvm_lv_vdo ha_lvm_vg_vdo
node1# mkfs.xfs /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo
node1# mount /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo /mnt
node1# mkdir /mnt/export
node1# umount /mnt
node1# vgchange -an ha_lvm_vg_vdo
node2-4# partprobe /dev/sde
node2-4# lvmdevices --adddev /dev/sde1
node1# pcs resource create nfs_lvm LVM-activate vgname=ha_lvm_vg_vdo vg_access_mode=system_id --group vdo_group
node1# pcs constraint location vdo_group prefers node3.example.com
node1# pcs constraint location vdo_group avoids node4.example.com
node1# pcs resource create nfs_fs Filesystem device=/dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo directory=/nfs-vdo fstype=xfs --group vdo_group
node1# pcs resource create nfs_daemon nfsserver nfs_shared_infodir=/nfs-vdo/state nfs_no_notify=true --group vdo_group
node1# pcs resource create nfs_root exportfs clientspec=192.168.90.0/255.255.255.0 options=rw,sync,no_root_squash directory=/nfs-vdo/export fsid=0 --group vdo_group
node1# pcs resource create nfs_vip IPaddr2 ip=192.168.90.250 nic=eth1 cidr_netmask=24 --group vdo_group
node1# pcs resource create nfs_notify nfsnotify source_host=192.168.90.250 --group vdo_group --wait
node4# mkdir -p /mnt/vdo
node4# mount 192.168.90.250:/ /mnt/vdo
