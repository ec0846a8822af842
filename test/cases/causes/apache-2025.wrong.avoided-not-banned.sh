node1# vgextend vg_ha_lvm /dev/sdd
node2-3# lvmdevices --adddev /dev/sdd
node1# lvcreate -l 100%FREE -n lv_ha_httpd vg_ha_lvm
node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_httpd
node1# dnf -y install httpd; printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node3# dnf -y install httpd; printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node1# pcs resource create docroot Filesystem device=/dev/vg_ha_lvm/lv_ha_httpd directory=/var/www/html fstype=xfs --group httpd_group --disabled
node1# pcs constraint colocation add httpd_group with ha_lvm_group
node1# pcs constraint order ha_lvm_group then httpd_group
node1# pcs constraint location httpd_group avoids node2.example.com=100
node1# pcs resource enable docroot --wait
node1# echo 'Hello Apache' > /var/www/html/index.html; restorecon -R /var/www/html; sync
node1# pcs resource create siteip IPaddr2 ip=192.168.90.254 --group httpd_group
node1# pcs resource create site apache statusurl=http://127.0.0.1/server-status --group httpd_group --wait
