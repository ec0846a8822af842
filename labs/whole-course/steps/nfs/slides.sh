# Bridge: the NFS slides take /dev/sdc, which ex10 has just filled.
node3# pcs resource delete ha_sdc_group; vgremove -y ha_lvm_vg_sdc; pvremove /dev/sdc1
node1-4# dnf -y install nfs-utils; firewall-cmd --add-service={nfs3,mountd,rpc-bind,nfs}; firewall-cmd --runtime-to-permanent; mkdir -p /nfs_root /nfs_share02
node2# parted --script /dev/sdc mklabel msdos mkpart primary 0% 100% set 1 lvm on; pvcreate /dev/sdc1; vgcreate vg_nfs /dev/sdc1
node2# lvcreate -y -l 100%FREE -n lv_nfs vg_nfs && mkfs.xfs -f /dev/vg_nfs/lv_nfs; vgchange vg_nfs -an
node1-4# partprobe /dev/sdc; lvmdevices -y --adddev /dev/sdc1
node2# pcs resource create nfs_lvm LVM-activate vgname=vg_nfs vg_access_mode=system_id --group nfs_iscsi_group
node2# pcs resource create nfs_share_iscsi Filesystem device=/dev/vg_nfs/lv_nfs directory=/nfs-share fstype=xfs --group nfs_iscsi_group
node2# pcs resource create nfs_daemon nfsserver nfs_shared_infodir=/nfs-share/nfs_iscsi nfs_no_notify=true --group nfs_iscsi_group
node2# pcs resource create nfs_vip IPaddr2 ip=192.168.90.250 nic=eth1 cidr_netmask=24 --group nfs_iscsi_group
node2# pcs resource create nfs_notify nfsnotify source_host=192.168.90.250 --group nfs_iscsi_group
node2# pcs resource create nfs_root exportfs clientspec=192.168.90.0/255.255.255.0 options=rw,sync,no_root_squash directory=/nfs_root/ fsid=0 --group nfs_iscsi_group
node2# pcs resource create nfs_share02 exportfs clientspec=192.168.90.0/255.255.255.0 options=rw,sync,no_root_squash directory=/nfs_share02 fsid=1 --group nfs_iscsi_group --wait
node3# mkdir -p /mnt/test_nfs; mount 192.168.90.250:/nfs_share02 /mnt/test_nfs && umount /mnt/test_nfs
