# A small LUN with a partition, other ids, and a group that stays off node4.
node4# targetcli backstores/fileio create pages /var/lib/iscsi_disks/pages.img 500M
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/pages
node4# targetcli saveconfig
node1-4# iscsiadm -m session --rescan
node3# pcs stonith update-scsi-devices iscsi-shooter add /dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdf)
node3# parted --script /dev/sdf mklabel msdos mkpart primary 0% 100%
node3# vgcreate --setautoactivation n vg_web /dev/sdf1
node3# lvcreate -l 100%FREE -n pages vg_web
node3# mkfs.xfs /dev/vg_web/pages
node3# vgchange -an vg_web
node1-4# partprobe /dev/sdf
node1-4# vgimportdevices --foreign vg_web
node3# pcs resource create volume LVM-activate vgname=vg_web vg_access_mode=system_id --group web_group --disabled
node3# pcs constraint location web_group prefers node1.example.com
node3# pcs constraint location web_group avoids node4.example.com
node3# pcs constraint colocation add web_group with ha_httpd score=-INFINITY
node3# pcs resource create pages Filesystem device=/dev/vg_web/pages directory=/var/www/html fstype=xfs --group web_group
node3# pcs resource enable volume --wait
node1# echo Hello ApACHE > /var/www/html/index.html
node1# restorecon -R /var/www/html
node1# sync
node3# pcs resource create web_srv apache statusurl=http://localhost/server-status --group web_group
node3# pcs resource create address IPaddr2 ip=192.168.90.254 cidr_netmask=24 --group web_group --wait
