node1# dnf install -y httpd
node1# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1# firewall-cmd --permanent --add-service=http
node1# firewall-cmd --reload
node1# vgcreate --setautoactivation n vg_web /dev/sdd
node1# lvcreate -l 100%FREE -n lv_web vg_web
node1# mkfs.xfs /dev/vg_web/lv_web
node1# mount /dev/vg_web/lv_web /mnt
node1# echo "Hello ApACHE" > /mnt/index.html
# Precaution: a mount that the cluster doesn't know of can keep the volume from moving.
node1# umount /mnt
# Precaution: from here on, only the cluster may activate the volume.
node1# vgchange -an vg_web
node1# pcs resource create web_lvm ocf:heartbeat:LVM-activate vgname=vg_web vg_access_mode=system_id --group web_group
node1# pcs constraint colocation add web_group with ha_httpd score=-INFINITY
node1# pcs constraint location web_group prefers node1.example.com=100
node1# pcs resource create web_fs ocf:heartbeat:Filesystem device=/dev/vg_web/lv_web directory=/var/www/html fstype=xfs --group web_group
node1# pcs resource create web_vip ocf:heartbeat:IPaddr2 ip=192.168.90.254 cidr_netmask=24 --group web_group
node1# pcs resource create web_srv ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group web_group
node1# crm_resource --wait
node1# restorecon -R /var/www/html
# Precaution: until the labels are on the disk, a power cut loses them.
node1# sync
