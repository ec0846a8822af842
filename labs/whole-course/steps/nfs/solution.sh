# The slides' NFS group holds .250, and a node has only one NFS server: so .251, and apart.
node4# targetcli backstores/fileio create vdo /var/lib/iscsi_disks/vdo.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/vdo; targetcli saveconfig
node1-4# iscsiadm -m session --rescan
node3# vgcreate --setautoactivation n ha_lvm_vg_vdo /dev/sde; lvcreate -l 100%FREE -n ha_lvm_lv_vdo ha_lvm_vg_vdo; mkfs.xfs /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo
node3# mount /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo /mnt; mkdir /mnt/export; umount /mnt; vgchange -an ha_lvm_vg_vdo
node1-4# lvmdevices --adddev /dev/sde
node3# pcs resource create vdo_lvm ocf:heartbeat:LVM-activate vgname=ha_lvm_vg_vdo vg_access_mode=system_id --group vdo_group
node3# pcs constraint location vdo_group prefers node3.example.com=100; pcs constraint colocation add vdo_group with nfs_iscsi_group score=-INFINITY; crm_resource --wait
node3# pcs resource create vdo_fs ocf:heartbeat:Filesystem device=/dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo directory=/nfs-vdo fstype=xfs --group vdo_group
node3# pcs resource create vdo_nfsd ocf:heartbeat:nfsserver nfs_shared_infodir=/nfs-vdo/nfsinfo nfs_no_notify=true --group vdo_group
node3# pcs resource create vdo_export ocf:heartbeat:exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/nfs-vdo/export fsid=0 --group vdo_group
node3# pcs resource create vdo_vip ocf:heartbeat:IPaddr2 ip=192.168.90.251 cidr_netmask=24 --group vdo_group
node3# pcs resource create vdo_notify ocf:heartbeat:nfsnotify source_host=192.168.90.251 --group vdo_group; crm_resource --wait
node4# mkdir -p /mnt/vdo; mount 192.168.90.251:/ /mnt/vdo
