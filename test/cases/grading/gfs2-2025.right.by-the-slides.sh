# On a partition of a new LUN, with SCSI fencing beside the existing device.
node4# targetcli backstores/fileio create sdf /var/lib/iscsi_disks/sdf.img 2G
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/sdf/; targetcli saveconfig
node1-4# iscsiadm -m session --rescan; dnf --enablerepo=highavailability,resilientstorage -y install gfs2-utils dlm lvm2-lockd fence-agents-scsi
node1# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..4}.example.com)" devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdf) meta provides=unfencing --wait
node1# pcs property set no-quorum-policy=freeze
node1# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
node1# pcs resource clone gfs2_locking meta interleave=true
node1# pcs resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking --wait
node1# parted --script /dev/sdf mklabel gpt mkpart primary 0% 100% set 1 lvm on
node1# vgcreate --shared vg_gfs2 /dev/sdf1; lvcreate -ays -l 100%FREE -n lv_gfs2disk vg_gfs2
node1# mkfs.gfs2 -O -j4 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2disk
node2-3# partprobe; lvmdevices --adddev /dev/sdf1; vgchange --lock-start vg_gfs2
node1# pcs resource create gfs2_lv LVM-activate lvname=lv_gfs2disk vgname=vg_gfs2 activation_mode=shared vg_access_mode=lvmlockd --group gfs2_vg
node1# pcs resource clone gfs2_vg meta interleave=true
node1# pcs constraint order start gfs2_locking-clone then gfs2_vg-clone; pcs constraint colocation add gfs2_vg-clone with gfs2_locking-clone
node1# pcs resource create gfs2_fs Filesystem device=/dev/vg_gfs2/lv_gfs2disk directory=/home/lvm_gfs2-share fstype=gfs2 options=noatime op monitor interval=10s on-fail=fence --group gfs2_vg --wait
