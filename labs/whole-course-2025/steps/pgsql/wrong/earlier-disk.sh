# As the slides say: the mirror's volume group is made on sdd, which has the NFS share.
node2# wipefs -a /dev/sdd
node2# vgcreate drbd-demo /dev/sdd
node2# lvcreate -y -l 100%FREE -n drbd-pgsql drbd-demo
