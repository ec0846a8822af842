# The mirror stays beside the database, which has another address and is bound to it.
node1-2# vgcreate drbd-demo /dev/sdd; lvcreate -n drbd-mariadb -L 1G drbd-demo
node1-2# cat > /etc/drbd.d/resource2.res <<END
resource resource2 {
  on node1.example.com { device /dev/drbd2; disk /dev/drbd-demo/drbd-mariadb; address 192.168.90.110:7789; meta-disk internal; }
  on node2.example.com { device /dev/drbd2; disk /dev/drbd-demo/drbd-mariadb; address 192.168.90.120:7789; meta-disk internal; }
}
END
node1-2# drbdadm create-md resource2; drbdadm up resource2
node1# drbdadm primary --force resource2; mkfs.xfs /dev/drbd2; drbdadm wait-sync resource2
node1-4# dnf -y install mariadb-server; printf '[mysqld]\nbind-address=192.168.90.230\n' > /etc/my.cnf.d/bind.cnf
node1# pcs resource create MariaDB_VIP IPaddr2 ip=192.168.90.230 cidr_netmask=24 --group mariadb
node1# pcs resource create MariaDB_INSTANCE service:mariadb op start timeout=59s op stop timeout=60s op monitor interval=20s timeout=30s --group mariadb
node1# pcs resource disable mariadb --wait
node1# vgcreate vg /dev/sdc; lvcreate -n lv -L 1G vg; mkfs.xfs /dev/vg/lv
node1# mount /dev/vg/lv /mnt; chown mysql: /mnt; chcon --reference=/var/lib/mysql /mnt; umount /mnt; vgchange -an vg
node2-4# lvmdevices --adddev /dev/sdc
node1# pcs resource create lvm LVM-activate vgname=vg vg_access_mode=system_id --group mariadb --before MariaDB_VIP
node1# pcs resource create fs Filesystem device=/dev/vg/lv directory=/var/lib/mysql fstype=xfs --group mariadb --after lvm
node1# pcs resource enable mariadb --wait
