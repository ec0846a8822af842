node1# pvcreate /dev/sdd The page is written last, and is still in the cache.
node2-3# lvmdevices --adddev /dev/sdd
node1# vgextend vg_ha_lvm /dev/sdd; lvcreate -L 500M -n lv_ha_httpd vg_ha_lvm /dev/sdd; mkfs.ext4 /dev/vg_ha_lvm/lv_ha_httpd
node1# dnf -y install httpd; firewall-cmd --permanent --add-port=80/tcp; firewall-cmd --reload
node3# dnf -y install httpd; firewall-cmd --add-service=http; firewall-cmd --runtime-to-permanent
node1# pcs cluster cib w.xml
node1# pcs -f w.xml resource create docroot Filesystem device=/dev/vg_ha_lvm/lv_ha_httpd directory=/var/www/html fstype=ext4 --group httpd_group
node1# pcs -f w.xml resource create www systemd:httpd --group httpd_group
node1# pcs -f w.xml resource create wwwip IPaddr2 ip=192.168.90.254 cidr_netmask=24 --group httpd_group
node1# pcs -f w.xml constraint colocation add httpd_group with ha_lvm_group
node1# pcs -f w.xml constraint order ha_lvm_group then httpd_group
node1# pcs -f w.xml constraint location httpd_group rule score=-INFINITY '#uname' eq node2.example.com
node1# pcs cluster cib-push w.xml --config
wait# 30
node1# echo '<h1>Hello Apache</h1>' > /var/www/html/index.html; restorecon -R /var/www/html
