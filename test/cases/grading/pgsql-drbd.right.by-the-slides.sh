# Two copies on logical volumes, and constraints in place of a group.
node1-2# vgcreate drbd-demo /dev/sdd; lvcreate -n drbd-pgsql -L 1G drbd-demo; dnf -y install postgresql-server
node1-2# cat > /etc/drbd.d/resource1.res <<END
resource resource1 {
  on node1.example.com { device /dev/drbd2; disk /dev/drbd-demo/drbd-pgsql; address 192.168.90.110:7789; meta-disk internal; }
  on node2.example.com { device /dev/drbd2; disk /dev/drbd-demo/drbd-pgsql; address 192.168.90.120:7789; meta-disk internal; }
}
END
node1-2# drbdadm create-md resource1; drbdadm up resource1
node1# drbdadm primary --force resource1; mkfs.xfs /dev/drbd2; drbdadm wait-sync resource1
node1# mount /dev/drbd2 /var/lib/pgsql/data; chown postgres: /var/lib/pgsql/data; restorecon /var/lib/pgsql/data; postgresql-setup --initdb
node1# echo "listen_addresses = '*'" >> /var/lib/pgsql/data/postgresql.conf; umount /var/lib/pgsql/data; drbdadm secondary resource1
node1# pcs resource create pgsql-drbd ocf:linbit:drbd drbd_resource=resource1 op monitor interval=15s role=Master timeout=30s op monitor interval=30s role=Slave timeout=30s
node1# pcs resource promotable pgsql-drbd pgsql-drbd-ms master-max=1 master-node-max=1 clone-max=2 clone-node-max=1 notify=true
node1# pcs constraint location pgsql-drbd-ms avoids node{3,4}.example.com
node1# pcs resource create pgsql-fs Filesystem device=/dev/drbd2 directory=/var/lib/pgsql/data fstype=xfs options=noatime
node1# pcs resource create pgsql pgsql pgdata=/var/lib/pgsql/data psql=/usr/bin/psql pgctl=/usr/bin/pg_ctl
node1# pcs resource create pgsql-vip IPaddr2 ip=192.168.90.243 cidr_netmask=24
node1# pcs constraint colocation add pgsql-fs with pgsql-drbd-ms INFINITY with-rsc-role=Master
node1# pcs constraint colocation add pgsql with pgsql-fs INFINITY; pcs constraint colocation add pgsql-vip with pgsql INFINITY
node1# pcs constraint order promote pgsql-drbd-ms then start pgsql-fs
node1# pcs constraint order start pgsql-fs then start pgsql; pcs constraint order start pgsql then start pgsql-vip
node1# pcs resource cleanup; sleep 60
