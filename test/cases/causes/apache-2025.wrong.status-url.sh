node1# vgextend vg_ha_lvm /dev/sdd
node2-3# lvmdevices --adddev /dev/sdd
node1# lvcreate -l 100%FREE -n lv_ha_httpd vg_ha_lvm
node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_httpd
node1# dnf -y install httpd wget; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node3# dnf -y install httpd wget; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node1# pcs resource create www_fs Filesystem device=/dev/vg_ha_lvm/lv_ha_httpd directory=/var/www/html fstype=xfs --group httpd_group --disabled
node1# pcs constraint colocation add httpd_group with ha_lvm_group
node1# pcs constraint order ha_lvm_group then httpd_group
node1# pcs constraint location httpd_group avoids node2.example.com
node1# pcs resource enable www_fs --wait
node1# echo 'Hello Apache' > /var/www/html/index.html; restorecon -R /var/www/html
node1# pcs resource create www_ip IPaddr2 ip=192.168.90.254 --group httpd_group
node1# pcs resource create www apache statusurl=http://192.168.90.254/server-status --group httpd_group --wait
