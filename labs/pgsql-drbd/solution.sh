# The mirror
node1# cat > /etc/drbd.d/resource1.res <<END
resource resource1 {
  device /dev/drbd2;
  disk /dev/sdd;
  net { fencing resource-only; }
  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }
  meta-disk internal;
  on node1.example.com { address 192.168.90.110:7789; node-id 0; }
  on node2.example.com { address 192.168.90.120:7789; node-id 1; }
  on node3.example.com { address 192.168.90.130:7789; node-id 2; }
  on node4.example.com { address 192.168.90.140:7789; node-id 3; }
  connection-mesh { hosts node1.example.com node2.example.com node3.example.com node4.example.com; }
}
END
node1# for n in node{2..4}; do scp /etc/drbd.d/resource1.res $n:/etc/drbd.d/; done
node1# for n in node{1..4}; do ssh $n 'drbdadm create-md resource1'; done
node1# for n in node{1..4}; do ssh $n 'drbdadm up resource1'; done
node1# drbdadm primary --force resource1
node1# drbdadm wait-sync resource1

# The data directory
node1# for n in node{1..4}; do ssh $n dnf -y install postgresql-server; done
node1# mkfs.xfs /dev/drbd2
node1# mount /dev/drbd2 /var/lib/pgsql/data
node1# chown postgres:postgres /var/lib/pgsql/data
node1# restorecon -R /var/lib/pgsql/data
node1# postgresql-setup --initdb
node1# echo "listen_addresses = '*'" >> /var/lib/pgsql/data/postgresql.conf
# Precaution: the cluster cannot demote a mirror that is mounted by hand.
node1# umount /var/lib/pgsql/data
# Precaution: from here on, only the cluster should bring the mirror up.
node1# for n in node{1..4}; do ssh $n drbdadm down resource1; done

# Promotion and mount
node1# pcs resource create pgsql-drbd ocf:linbit:drbd drbd_resource=resource1 op monitor interval=15s role=Promoted monitor interval=30s role=Unpromoted promotable notify=true --disabled
node1# pcs resource create pgsql-fs Filesystem device=/dev/drbd2 directory=/var/lib/pgsql/data fstype=xfs --group database --disabled
node1# pcs constraint colocation add database with Promoted pgsql-drbd-clone
node1# pcs constraint order promote pgsql-drbd-clone then start database
node1# pcs resource enable pgsql-drbd-clone pgsql-fs --wait

# The database
node1# pcs resource create pgsql ocf:heartbeat:pgsql --group database
node1# pcs resource create pgsql-vip IPaddr2 ip=192.168.90.243 --group database --wait
