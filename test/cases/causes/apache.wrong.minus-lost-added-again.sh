# The colocation lacks its minus sign, and pcs refuses a second one.
node1# dnf install -y httpd
node1# scp node2:/etc/httpd/conf.d/server-status.conf /etc/httpd/conf.d/
node1# firewall-cmd --permanent --add-service=http
node1# firewall-cmd --reload
node1# vgcreate --setautoactivation n vg_web /dev/sdd
node1# lvcreate -l 100%FREE -n lv_web vg_web
node1# mkfs.xfs /dev/vg_web/lv_web
node1# mount /dev/vg_web/lv_web /mnt
node1# echo "Hello ApACHE" > /mnt/index.html
node1# umount /mnt
node1# vgchange -an vg_web
node1# pcs resource create web_lvm ocf:heartbeat:LVM-activate vgname=vg_web vg_access_mode=system_id --group web_group
node1# pcs constraint colocation add web_group with ha_httpd score=INFINITY
node1# pcs constraint location web_group prefers node1.example.com=100
node1# pcs resource create web_fs ocf:heartbeat:Filesystem device=/dev/vg_web/lv_web directory=/var/www/html fstype=xfs --group web_group
node1# pcs resource create web_vip ocf:heartbeat:IPaddr2 ip=192.168.90.254 cidr_netmask=24 --group web_group
node1# pcs resource create web_srv ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group web_group --wait
node1# restorecon -Rv /var/www/html; sync
node1# pcs constraint colocation add web_group with ha_httpd score=-INFINITY
