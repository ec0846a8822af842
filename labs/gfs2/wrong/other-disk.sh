# The volume group is on a disk that is meant for something else.
node1# pcs property set no-quorum-policy=freeze
node1# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
node1# pcs resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking
node1# pcs resource clone gfs2_locking meta interleave=true --wait=60
node1# vgcreate --shared vg_gfs2 /dev/sdc; lvcreate --activate sy -l 100%FREE -n lv_gfs2 vg_gfs2
node1# mkfs.gfs2 -O -j3 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
