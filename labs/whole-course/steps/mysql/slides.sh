# Bridge: the slides' /dev/sde went to ex11, so GFS2 gets sdg.
node4# targetcli backstores/fileio create sde /var/lib/iscsi_disks/sde_disk.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/sde; targetcli saveconfig; iscsiadm -m session --rescan
node4# parted --script /dev/sdg mklabel gpt mkpart primary 0% 100% set 1 lvm on; pvcreate /dev/sdg1
node1-4# dnf --enablerepo=resilientstorage -y install gfs2-utils dlm lvm2-lockd; sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 1/' /etc/lvm/lvm.conf; iscsiadm -m session --rescan; partprobe /dev/sdg; lvmdevices --adddev /dev/sdg1
node4# pcs property set no-quorum-policy=freeze
node4# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking && pcs resource create lvmlockd-gfs2 ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking && pcs resource clone gfs2_locking meta interleave=true --wait
node4# vgcreate --shared --locktype dlm vg_gfs2 /dev/sdg1; vgchange --lock-start vg_gfs2; lvcreate --activate sy -l 100%FREE -n lv_gfs2 vg_gfs2
node4# mkfs.gfs2 -O -j4 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
node4# pcs resource create gfs2_lv ocf:heartbeat:LVM-activate lvname=lv_gfs2 vgname=vg_gfs2 activation_mode=shared vg_access_mode=lvmlockd --group gfs2_vg; pcs resource clone gfs2_vg meta interleave=true
node4# pcs constraint order start gfs2_locking-clone then gfs2_vg-clone; pcs constraint colocation add gfs2_vg-clone with gfs2_locking-clone
node4# pcs resource create gfs2_fs ocf:heartbeat:Filesystem device=/dev/vg_gfs2/lv_gfs2 directory=/gfs2-share fstype=gfs2 options=noatime op monitor interval=10s on-fail=fence --group gfs2_vg --wait
node4# pcs cluster stop --all && pcs quorum update auto_tie_breaker=1 last_man_standing=1 last_man_standing_window=10000 wait_for_all=1 && pcs cluster start --all --wait; crm_resource --wait
