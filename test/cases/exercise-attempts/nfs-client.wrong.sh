silo1-2# dnf install -y nfs-utils
silo1-2# firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}
silo1-2# firewall-cmd --reload
silo1-2# mkdir -p /srv/grain
silo1# mkfs.ext4 /dev/vdc
silo1# pcs resource create grain-fs Filesystem device=/dev/vdc directory=/srv/grain fstype=ext4 --group grain
silo1# pcs resource create grain-nfsd nfsserver nfs_shared_infodir=/var/nfsinfo --group grain
silo1# pcs resource create grain-exp exportfs directory=/srv/grain clientspec=10.77.20.0/24 options=rw,no_root_squash fsid=7 --group grain
silo1# pcs resource create grain-ip IPaddr2 ip=10.77.20.50 cidr_netmask=24 --group grain
wait# 5
desk# mount -t nfs 10.77.20.50:/srv/grain /mnt
desk# echo barley > /mnt/stock
silo1# pcs cluster stop
wait# 40
silo1# pcs cluster start
wait# 40
