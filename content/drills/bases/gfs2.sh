# A file system that all nodes mount. It needs the lock manager to be running.
nodes# dnf -y --enablerepo=resilientstorage install dlm gfs2-utils lvm2-lockd; sed -i 's/^.*use_lvmlockd = .*/\tuse_lvmlockd = 1/' /etc/lvm/lvm.conf
a# pcs -f /tmp/cib.xml property set no-quorum-policy=freeze
a# pcs -f /tmp/cib.xml resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group locking
a# pcs -f /tmp/cib.xml resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group locking
a# pcs -f /tmp/cib.xml resource clone locking interleave=true
a# pcs cluster cib-push /tmp/cib.xml --config --wait=60; pcs cluster cib /tmp/cib.xml
a# vgcreate --shared {{vg}} {{disk}} && lvcreate --activate sy -l 100%FREE -n {{lv}} {{vg}} && mkfs.gfs2 -O -j3 -p lock_dlm -t {{cluster}}:{{lv}} {{device}}
a# mount {{device}} /mnt && echo {{record}} > /mnt/records.txt && umount /mnt && lvchange -an {{device}}
others# lvmdevices --adddev {{disk}}; vgchange --lock-start {{vg}}
a# pcs -f /tmp/cib.xml resource create {{lvm}} ocf:heartbeat:LVM-activate vgname={{vg}} lvname={{lv}} activation_mode=shared vg_access_mode=lvmlockd --group shared
a# pcs -f /tmp/cib.xml resource create {{fs}} ocf:heartbeat:Filesystem device={{device}} directory={{directory}} fstype=gfs2 op monitor interval=20s on-fail=fence --group shared
a# pcs -f /tmp/cib.xml resource clone shared interleave=true
a# pcs -f /tmp/cib.xml constraint order locking-clone then shared-clone id=locking-first; pcs -f /tmp/cib.xml constraint colocation add shared-clone with locking-clone
