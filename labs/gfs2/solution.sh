node1# pcs property set no-quorum-policy=freeze
node1# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
node1# pcs resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking
node1# pcs resource clone gfs2_locking meta interleave=true --wait=60
node1# vgcreate --shared vg_gfs2 /dev/sdd
node1# lvcreate --activate sy -l 100%FREE -n lv_gfs2 vg_gfs2
node1# mkfs.gfs2 -O -j3 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
node1# pcs resource create gfs2_lv ocf:heartbeat:LVM-activate vgname=vg_gfs2 lvname=lv_gfs2 activation_mode=shared vg_access_mode=lvmlockd --group gfs2_vg
node1# pcs resource clone gfs2_vg meta interleave=true
node1# pcs constraint order start gfs2_locking-clone then gfs2_vg-clone
node1# pcs constraint colocation add gfs2_vg-clone with gfs2_locking-clone
node1# pcs resource create gfs2_fs ocf:heartbeat:Filesystem device=/dev/vg_gfs2/lv_gfs2 directory=/gfs2-share fstype=gfs2 options=noatime op monitor interval=10s on-fail=fence --group gfs2_vg --wait=60
