# No disk is left, so a new one, as the slide says.
node4# targetcli backstores/fileio create web /var/lib/iscsi_disks/web.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/web; targetcli saveconfig
node1-4# iscsiadm -m session --rescan
node1# vgcreate --setautoactivation n vg_web /dev/sdf; lvcreate -l 100%FREE -n lv_web vg_web; mkfs.xfs /dev/vg_web/lv_web
node1# mount /dev/vg_web/lv_web /mnt; echo "Hello ApACHE" > /mnt/index.html; umount /mnt; vgchange -an vg_web
node1-4# lvmdevices --adddev /dev/sdf
node1# pcs resource create web_lvm ocf:heartbeat:LVM-activate vgname=vg_web vg_access_mode=system_id --group web_group
node1# pcs constraint colocation add web_group with ha_httpd score=-INFINITY; pcs constraint location web_group prefers node1.example.com=100; crm_resource --wait
node1# pcs resource create web_fs ocf:heartbeat:Filesystem device=/dev/vg_web/lv_web directory=/var/www/html fstype=xfs --group web_group
node1# pcs resource create web_vip ocf:heartbeat:IPaddr2 ip=192.168.90.254 cidr_netmask=24 --group web_group
node1# pcs resource create web_srv ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group web_group; crm_resource --wait
node1# restorecon -R /var/www/html; sync; curl -f http://192.168.90.254/
