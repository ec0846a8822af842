# The nodes.
node1-4# dnf -y install httpd
node1-4# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1-4# firewall-cmd --permanent --add-service={http,https}
node1-4# firewall-cmd --reload
# The pages.
node2# lsblk -f
node2# parted --script /dev/sdd mklabel msdos mkpart primary 0% 100% set 1 lvm on
node2# pvcreate /dev/sdd1
node2# vgcreate --setautoactivation n vg_httpd /dev/sdd1
node2# lvcreate -l 100%FREE -n lv_httpd vg_httpd
node2# mkfs.xfs /dev/vg_httpd/lv_httpd
node1# partprobe /dev/sdd
node1# lvmdevices --adddev /dev/sdd1
node3# partprobe /dev/sdd
node3# lvmdevices --adddev /dev/sdd1
node4# partprobe /dev/sdd
node4# lvmdevices --adddev /dev/sdd1
node2# mount /dev/vg_httpd/lv_httpd /var/www
node2# mkdir /var/www/html
node2# echo "Hello Pacemaker" > /var/www/html/index.html
node2# restorecon -R /var/www
node2# umount /var/www
node2# vgchange -an vg_httpd
# The group.
node2# pcs resource create httpd_lvm LVM-activate vgname=vg_httpd vg_access_mode=system_id --group ha_httpd
node2# pcs constraint location ha_httpd avoids node1.example.com
node2# pcs resource create httpd_fs Filesystem device=/dev/vg_httpd/lv_httpd directory=/var/www fstype=xfs --group ha_httpd
node2# pcs resource create httpd_vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group ha_httpd
node2# pcs resource create website apache configfile=/etc/httpd/conf/httpd.conf statusurl=http://127.0.0.1/server-status --group ha_httpd --wait
node2# curl http://192.168.90.210/index.html
