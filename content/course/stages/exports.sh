# NFS exports the volume, and a directory that is not on it.
# world: after-volume
node1-4# dnf -y install nfs-utils; firewall-cmd --permanent --add-service=nfs; firewall-cmd --reload
node1# pcs resource create nfs nfsserver nfs_shared_infodir=/srv/info --group shop
node1# for d in srv opt; do pcs resource create $d exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/$d fsid=$((++n)) --group shop; done
node1# pcs resource create vip IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group shop --wait
