# Another disk.
host# for n in node{1..3}; do f=/var/lib/libvirt/images/$n-d.qcow2; qemu-img create -f qcow2 $f 1G; virsh attach-disk $n $f vdd --subdriver qcow2 --persistent; done
node1-3# firewall-cmd --permanent --add-service=mysql
node1-3# firewall-cmd --reload
# Snapshots.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-create-as $n before-mariadb; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
# The mirror.
node1-3# cat > /etc/drbd.d/resource2.res <<END
resource resource2 {
  device /dev/drbd3;
  disk /dev/vdd;
  meta-disk internal;
  on node1.example.com { address 192.168.90.110:7790; node-id 0; }
  on node2.example.com { address 192.168.90.120:7790; node-id 1; }
  on node3.example.com { address 192.168.90.130:7790; node-id 2; }
  connection-mesh { hosts node1.example.com node2.example.com node3.example.com; }
}
END
node1-3# drbdadm create-md resource2
node1-3# drbdadm up resource2
node1# drbdadm primary --force resource2
node1# drbdadm wait-sync resource2
node1# drbdadm status resource2
# The service.
node1-3# dnf -y install mariadb-server
node1-3# printf '[mysqld]\nbind-address=192.168.90.230\n' > /etc/my.cnf.d/cluster.cnf
node1# pcs resource create MariaDB_VIP IPaddr2 ip=192.168.90.230 cidr_netmask=24 --group mariadb
node1# pcs resource create MariaDB_INSTANCE systemd:mariadb --group mariadb --wait
node1# pcs status resources
# Roll back.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-revert $n before-mariadb --running; virsh snapshot-delete $n before-mariadb; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
