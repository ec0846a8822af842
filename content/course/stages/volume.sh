# A volume on /srv, in a group that likes node1 best, then node2.
# world: after-shared
node1-3# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node1# vgcreate --setautoactivation n data /dev/sdb; lvcreate -l 100%FREE -n srv data; mkfs.xfs /dev/data/srv; vgchange -an data
node2-3# lvmdevices --adddev /dev/sdb
node1# pcs resource create lvm LVM-activate vgname=data vg_access_mode=system_id --group shop
node1# pcs constraint location shop prefers node1=100 node2=50
node1# pcs resource create fs Filesystem device=/dev/data/srv directory=/srv fstype=xfs --group shop --wait
