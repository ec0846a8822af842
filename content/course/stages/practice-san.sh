# Three nodes with fencing. Apache serves a page from an LVM volume on node4's iSCSI disk.
# world: after-shared
node1-3# dnf -y install httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node1-3# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1-3# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node1# vgcreate --setautoactivation n data /dev/sdb; lvcreate -l 100%FREE -n www data; mkfs.xfs /dev/data/www; vgchange -an data
node2-3# lvmdevices --adddev /dev/sdb
node1# pcs cluster enable --all; pcs resource defaults update resource-stickiness=100
node1# pcs resource create lvm LVM-activate vgname=data vg_access_mode=system_id --group web
node1# pcs resource create fs Filesystem device=/dev/data/www directory=/var/www/html fstype=xfs --group web --wait
node1# echo 'Served from the shared disk' > /var/www/html/index.html; restorecon -R /var/www/html; sync
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group web
node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group web --wait
