node1-3# firewall-cmd --permanent --add-service=nfs; firewall-cmd --reload
node1# mkfs.xfs /dev/sdb; mount /dev/sdb /mnt; touch /mnt/hello; umount /mnt
node1# pcs resource create fs Filesystem device=/dev/sdb directory=/share fstype=xfs --group g
node1# pcs resource create srv nfsserver --group g
node1# pcs resource create exp exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/share fsid=1 --group g
node1# pcs resource create vip IPaddr2 ip=192.168.90.210 --group g
node1# pcs cluster enable --all
node1# pcs property set stonith-enabled=false
