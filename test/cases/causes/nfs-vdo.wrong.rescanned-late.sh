# node2 sees the disk now, but its failure is still recorded.
node4# targetcli /backstores/fileio create vdo /var/lib/iscsi_disks/vdo.img 2G
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/vdo
node4# targetcli saveconfig
node3# iscsiadm -m session --rescan
node1# iscsiadm -m session --rescan
node3# vgcreate --setautoactivation n ha_lvm_vg_vdo /dev/sde
node3# lvcreate -l 100%FREE -n ha_lvm_lv_vdo ha_lvm_vg_vdo
node3# mkfs.xfs /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo
node3# mount /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo /mnt
node3# mkdir /mnt/export
node3# umount /mnt
node3# vgchange -an ha_lvm_vg_vdo
node3# dnf install -y nfs-utils
node1# dnf install -y nfs-utils
node2# dnf install -y nfs-utils
node3# firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}
node1# firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}
node2# firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}
node3# firewall-cmd --reload
node1# firewall-cmd --reload
node2# firewall-cmd --reload
node3# pcs resource create vdo_lvm ocf:heartbeat:LVM-activate vgname=ha_lvm_vg_vdo vg_access_mode=system_id --group vdo_group
node3# pcs resource create vdo_fs ocf:heartbeat:Filesystem device=/dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo directory=/nfs-vdo fstype=xfs --group vdo_group
node3# pcs constraint location vdo_group prefers node3.example.com=100
node3# pcs resource create vdo_nfsd ocf:heartbeat:nfsserver nfs_shared_infodir=/nfs-vdo/nfsinfo nfs_no_notify=true --group vdo_group
node3# pcs resource create vdo_export ocf:heartbeat:exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/nfs-vdo/export fsid=0 --group vdo_group
node3# pcs resource create vdo_vip ocf:heartbeat:IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group vdo_group
node3# pcs resource create vdo_notify ocf:heartbeat:nfsnotify source_host=192.168.90.250 --group vdo_group --wait
node4# mkdir -p /mnt/vdo
node4# mount 192.168.90.250:/ /mnt/vdo
node2# iscsiadm -m session --rescan
