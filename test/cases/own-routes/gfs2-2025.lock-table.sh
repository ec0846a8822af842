node1-3# dnf -y --enablerepo=resilientstorage install dlm lvm2-lockd gfs2-utils
node1# pcs property set no-quorum-policy=freeze
node1# pcs resource create d ocf:pacemaker:controld --group locks; pcs resource create l lvmlockd --group locks
node1# pcs resource clone locks interleave=true --wait
node2# vgcreate --shared vg_gfs2 /dev/sde; lvcreate -asy -L 1G -n lv_gfs2disk vg_gfs2
node1-3# lvmdevices --adddev /dev/sde
node2# mkfs.gfs2 -O -j 4 -p lock_dlm -t mycluster:gfs2disk /dev/vg_gfs2/lv_gfs2disk
node1# pcs resource create lv LVM-activate vgname=vg_gfs2 lvname=lv_gfs2disk activation_mode=shared vg_access_mode=lvmlockd --group locks
node1# pcs resource create fs Filesystem device=/dev/vg_gfs2/lv_gfs2disk directory=/home/lvm_gfs2-share fstype=gfs2 --group locks
