# A new cluster.
host# for n in node{1..4}; do virsh snapshot-revert $n before-services --running; done
node1-3# dnf -y --enablerepo=highavailability,resilientstorage install fence-agents-scsi gfs2-utils dlm lvm2-lockd haproxy
node1# pcs host auth -u hacluster -p centos node{1..3}.example.com
node1# pcs cluster setup ha-cluster node{1..3}.example.com --start --enable --wait
node1# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..3}.example.com)" devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdb) meta provides=unfencing
node1# pcs property set no-quorum-policy=freeze
# The shared volume.
node1# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group locking
node1# pcs resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group locking
node1# pcs resource clone locking meta interleave=true --wait
node1# vgcreate --shared vg_shared /dev/sdb
node1# lvcreate --activate sy -l 100%FREE -n data vg_shared
node1# mkfs.gfs2 -O -j3 -p lock_dlm -t ha-cluster:fsdata /dev/vg_shared/data
node2-3# lvmdevices --adddev /dev/sdb
# The clones.
node1# pcs resource create shared_lv LVM-activate vgname=vg_shared lvname=data activation_mode=shared vg_access_mode=lvmlockd --group shared
node1# pcs resource clone shared meta interleave=true
node1# pcs constraint order start locking-clone then shared-clone
node1# pcs constraint colocation add shared-clone with locking-clone
node1# pcs resource create gfs2_fs Filesystem device=/dev/vg_shared/data directory=/srv/gfs2 fstype=gfs2 options=noatime op monitor interval=20s on-fail=fence --group shared
node1# pcs resource create haproxy systemd:haproxy --group shared --wait
node1# pcs status resources
# Reset the nodes.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-revert $n before-services --running; done
