# The volume
node1# vgextend vg_ha_lvm /dev/sdd
node1# for n in node2 node3; do ssh $n lvmdevices --adddev /dev/sdd; done
node1# lvcreate -l 100%FREE -n lv_ha_httpd vg_ha_lvm
node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_httpd

# The servers and the mount
node1# dnf -y install httpd
node1# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1# firewall-cmd --permanent --add-service=http
node1# firewall-cmd --reload
node3# dnf -y install httpd
node3# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node3# firewall-cmd --permanent --add-service=http
node3# firewall-cmd --reload
node1# pcs resource create httpd_fs Filesystem device=/dev/vg_ha_lvm/lv_ha_httpd directory=/var/www/html fstype=xfs --group httpd_group --disabled
node1# pcs constraint colocation add httpd_group with ha_lvm_group
node1# pcs constraint order ha_lvm_group then httpd_group
node1# pcs constraint location httpd_group avoids node2.example.com
node1# pcs resource enable httpd_fs --wait

# The site
node1# echo 'Hello Apache' > /var/www/html/index.html
node1# restorecon -R /var/www/html
# Precaution: until the page is on the disk, a power cut loses it.
node1# sync
node1# pcs resource create httpd_vip IPaddr2 ip=192.168.90.254 --group httpd_group
node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group httpd_group --wait
