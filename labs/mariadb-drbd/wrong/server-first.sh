# The server starts before its volume is mounted.
node1# cat > /etc/drbd.d/resource2.res <<END
resource resource2 {
  device /dev/drbd2;
  disk /dev/sdd;
  meta-disk internal;
  on node1.example.com { address 192.168.90.110:7789; node-id 0; }
  on node2.example.com { address 192.168.90.120:7789; node-id 1; }
  on node3.example.com { address 192.168.90.130:7789; node-id 2; }
  on node4.example.com { address 192.168.90.140:7789; node-id 3; }
  connection-mesh { hosts node1.example.com node2.example.com node3.example.com node4.example.com; }
}
END
node1# for n in node{2..4}; do scp /etc/drbd.d/resource2.res $n:/etc/drbd.d/; done
node1# for n in node{1..4}; do ssh $n 'drbdadm create-md resource2'; done
node1# for n in node{1..4}; do ssh $n 'drbdadm up resource2'; done
node1# drbdadm primary --force resource2
node1# drbdadm wait-sync resource2
node1# for n in node{1..4}; do ssh $n dnf -y install mariadb-server; done
node1# mkfs.xfs /dev/drbd2
node1# mount /dev/drbd2 /var/lib/mysql
node1# chown mysql:mysql /var/lib/mysql
node1# restorecon -R /var/lib/mysql
node1# pcs resource create db_vip IPaddr2 ip=192.168.90.210 --group database --wait
node1# pcs resource move database node1.example.com
node1# pcs resource create db_server systemd:mariadb --group database --wait
node1# pcs resource disable db_server --wait
node1# vgcreate --setautoactivation n vg_db /dev/sdb
node1# lvcreate -l 100%FREE -n lv_db vg_db
node1# mkfs.xfs /dev/vg_db/lv_db
node1# mount /dev/vg_db/lv_db /mnt
node1# cp -a /var/lib/mysql/. /mnt/
node1# chown mysql:mysql /mnt
node1# umount /mnt /var/lib/mysql
node1# for n in node{1..4}; do ssh $n drbdadm down resource2; done
node1# pcs resource create db_lvm LVM-activate vgname=vg_db vg_access_mode=system_id --group database
node1# pcs resource create db_fs Filesystem device=/dev/vg_db/lv_db directory=/var/lib/mysql fstype=xfs --group database
node1# pcs resource group add database db_server --after db_vip
node1# pcs resource enable db_server --wait
