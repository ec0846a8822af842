node4# umount /mnt/vdo
node1-4# firewall-cmd --permanent --add-service={http,https} && firewall-cmd --reload; dnf -y install httpd && printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node3# parted --script /dev/sdd mklabel msdos mkpart primary 0% 100% set 1 lvm on
node2# partprobe /dev/sdd && pvcreate /dev/sdd1; vgcreate vg_httpd /dev/sdd1; lvcreate -l 100%FREE -n lv_httpd vg_httpd; mkfs.xfs /dev/vg_httpd/lv_httpd
node2# mkdir -p /mnt/html; mount /dev/vg_httpd/lv_httpd /mnt/html; echo "Hello Hate Pacemaker World" > /mnt/html/index.html; chcon -R --reference=/var/www/html /mnt/html; umount /mnt/html; vgchange -an vg_httpd
node1-4# partprobe /dev/sdd; lvmdevices --adddev /dev/sdd1
node3# pcs resource create httpd_lvm LVM-activate vgname=vg_httpd vg_access_mode=system_id --group ha_httpd
node3# pcs resource create httpd_fs ocf:heartbeat:Filesystem device=/dev/vg_httpd/lv_httpd directory=/var/www/html fstype=xfs --group ha_httpd
node2# pcs resource create httpd_vip ocf:heartbeat:IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group ha_httpd
node2# pcs resource create website ocf:heartbeat:apache configfile=/etc/httpd/conf/httpd.conf statusurl=http://127.0.0.1/server-status --group ha_httpd --wait
node2# curl -f http://192.168.90.210/index.html
