# Only its missing package keeps Apache off node2.
node1-4# firewall-cmd --add-service={http,https} && firewall-cmd --runtime-to-permanent && setenforce 0
node1# for n in node1 node3; do ssh $n dnf install httpd -y; done
node1# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1# scp /etc/httpd/conf.d/server-status.conf root@node3:/etc/httpd/conf.d/
node1# vgextend vg_ha_lvm /dev/sdd; lvcreate -l 100%FREE -n lv_ha_httpd vg_ha_lvm; mkfs.xfs /dev/vg_ha_lvm/lv_ha_httpd
node2-3# lvmdevices --adddev /dev/sdd
node1# pcs resource create vip IPaddr2 ip=192.168.90.254 cidr_netmask=24 nic=eth1 --future group httpd_group
node1# pcs constraint colocation add httpd_group with ha_lvm_group; pcs constraint order ha_lvm_group then httpd_group
node1# pcs resource create fs Filesystem device=/dev/vg_ha_lvm/lv_ha_httpd directory=/var/www/html fstype=xfs --group httpd_group --wait
node1# echo 'Hello Apache' > /var/www/html/index.html; restorecon -R /var/www/html
node1# pcs resource create website apache configfile=/etc/httpd/conf/httpd.conf statusurl=http://127.0.0.1/server-status --future group httpd_group
