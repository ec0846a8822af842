# Snapshots.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-create-as $n before-gfs2; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
# The lock managers.
node1-3# dnf -y --enablerepo=resilientstorage install gfs2-utils dlm lvm2-lockd
node1# pcs property set no-quorum-policy=freeze
node1# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
node1# pcs resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking
node1# pcs resource clone gfs2_locking meta interleave=true --wait
# The file system.
node1# vgcreate --shared vg_gfs2 /dev/sdf
node1# lvcreate --activate sy -l 100%FREE -n lv_gfs2disk vg_gfs2
node1# mkfs.gfs2 -O -j3 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2disk
node2-3# lvmdevices --adddev /dev/sdf
node1# pcs resource create gfs2_lv LVM-activate lvname=lv_gfs2disk vgname=vg_gfs2 activation_mode=shared vg_access_mode=lvmlockd --group gfs2_vg
node1# pcs resource clone gfs2_vg meta interleave=true
node1# pcs constraint order start gfs2_locking-clone then gfs2_vg-clone
node1# pcs constraint colocation add gfs2_vg-clone with gfs2_locking-clone
node1# pcs resource create gfs2_fs Filesystem device=/dev/vg_gfs2/lv_gfs2disk directory=/home/lvm_gfs2-share fstype=gfs2 options=noatime op monitor interval=10s on-fail=fence --group gfs2_vg --wait
node1# echo hello > /home/lvm_gfs2-share/note
node3# cat /home/lvm_gfs2-share/note
node3# dlm_tool ls
# Roll back.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-revert $n before-gfs2 --running; virsh snapshot-delete $n before-gfs2; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
