# Disks of their own.
host# for n in node{1..3}; do f=/var/lib/libvirt/images/$n-c.qcow2; qemu-img create -f qcow2 $f 1G; virsh attach-disk $n $f vdc --subdriver qcow2 --persistent; done
node1-3# dnf -y install elrepo-release
node1-3# dnf -y install kmod-drbd9x drbd9x-utils
node1-3# rm -f /etc/drbd.d/*.res
node1-3# firewall-cmd --permanent --add-port=7789-7790/tcp --add-service=postgresql
node1-3# firewall-cmd --reload
# Snapshots.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-create-as $n before-pgsql; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
# The mirror.
node1-3# cat > /etc/drbd.d/resource1.res <<END
resource resource1 {
  device /dev/drbd2;
  disk /dev/vdc;
  meta-disk internal;
  on node1.example.com { address 192.168.90.110:7789; node-id 0; }
  on node2.example.com { address 192.168.90.120:7789; node-id 1; }
  on node3.example.com { address 192.168.90.130:7789; node-id 2; }
  connection-mesh { hosts node1.example.com node2.example.com node3.example.com; }
}
END
node1-3# drbdadm create-md resource1
node1-3# drbdadm up resource1
node1-3# dnf -y install postgresql-server
node1# drbdadm primary --force resource1
node1# drbdadm wait-sync resource1
node1# mkfs.xfs /dev/drbd2
node1# mount /dev/drbd2 /var/lib/pgsql/data
node1# chown postgres:postgres /var/lib/pgsql/data
node1# restorecon -R /var/lib/pgsql/data
node1# postgresql-setup --initdb
node1# echo "listen_addresses = '*'" >> /var/lib/pgsql/data/postgresql.conf
node1# umount /var/lib/pgsql/data
node1-3# drbdadm down resource1
# The resources.
node1# pcs resource create pgsql-drbd ocf:linbit:drbd drbd_resource=resource1 op monitor interval=15s role=Promoted monitor interval=30s role=Unpromoted promotable notify=true
node1# pcs resource create pgsql-fs Filesystem device=/dev/drbd2 directory=/var/lib/pgsql/data fstype=xfs --group pgsql-group --disabled
node1# pcs constraint colocation add pgsql-group with Promoted pgsql-drbd-clone
node1# pcs constraint order promote pgsql-drbd-clone then start pgsql-group
node1# pcs resource enable pgsql-fs
node1# pcs resource create pgsql ocf:heartbeat:pgsql --group pgsql-group
node1# pcs resource create pgsql-vip IPaddr2 ip=192.168.90.243 cidr_netmask=24 --group pgsql-group --wait
node1# pcs status resources
# Roll back.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-revert $n before-pgsql --running; virsh snapshot-delete $n before-pgsql; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
