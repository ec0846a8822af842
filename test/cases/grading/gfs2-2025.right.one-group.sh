# One cloned group holds everything.
node1# for n in node{1..3}; do ssh $n dnf -y --enablerepo=resilientstorage install gfs2-utils dlm lvm2-lockd; done
node1# pcs property set no-quorum-policy=freeze
node1# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
node1# pcs resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking
node1# pcs resource clone gfs2_locking meta interleave=true --wait=60
node1# vgcreate --shared vg_gfs2 /dev/sde
node1# for n in node2 node3; do ssh $n lvmdevices --adddev /dev/sde; done
node1# lvcreate --activate sy -l 100%FREE -n lv_gfs2disk vg_gfs2
node1# mkfs.gfs2 -O -j4 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2disk
node1# pcs resource create gfs2_lv LVM-activate vgname=vg_gfs2 lvname=lv_gfs2disk activation_mode=shared vg_access_mode=lvmlockd --group gfs2_locking
node1# pcs resource create gfs2_fs Filesystem device=/dev/vg_gfs2/lv_gfs2disk directory=/home/lvm_gfs2-share fstype=gfs2 op monitor interval=10s on-fail=fence --group gfs2_locking --wait=60
