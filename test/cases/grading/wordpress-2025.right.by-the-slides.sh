# Four nodes with SCSI fencing, ACLs and no firewall.
node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs cluster setup wordpress-srv node{1..4}.example.com --enable --start --wait
node1-4# dnf -y --enablerepo=highavailability install fence-agents-all httpd mariadb-server; systemctl disable --now firewalld
node1# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..4}.example.com)" devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdb) meta provides=unfencing --wait
node1# usermod -aG haclient operator; pcs acl enable; pcs acl role create admin write xpath /cib; pcs acl user create operator admin
node1-4# install --mode=0755 /usr/share/pacemaker/alerts/alert_file.sh.sample /usr/local/sbin/alert.sh
node1# pcs alert create id=pcs-alert path=/usr/local/sbin/alert.sh; pcs alert recipient add pcs-alert value=/var/lib/pacemaker/pcs-alert.log
node1-4# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node1# vgcreate --setautoactivation n wp-vg-db /dev/sdb; lvcreate -l 100%FREE -n wp-lv-db wp-vg-db; mkfs.xfs /dev/wp-vg-db/wp-lv-db
node1# mount /dev/wp-vg-db/wp-lv-db /mnt; chown mysql: /mnt; chcon --reference=/var/lib/mysql /mnt; umount /mnt; vgchange -an wp-vg-db
node2-4# lvmdevices --adddev /dev/sdb
node1# pcs resource create db_lvm LVM-activate vgname=wp-vg-db vg_access_mode=system_id --group db
node1# pcs resource create db_fs Filesystem device=/dev/wp-vg-db/wp-lv-db directory=/var/lib/mysql fstype=xfs --group db
node1# pcs resource create db_vip IPaddr2 ip=192.168.90.250 --group db; pcs resource create db_server service:mariadb --group db
node1# vgcreate --setautoactivation n wp-vg-www /dev/sdc; lvcreate -l 100%FREE -n wp-lv-www wp-vg-www; mkfs.xfs /dev/wp-vg-www/wp-lv-www
node1# mount /dev/wp-vg-www/wp-lv-www /mnt; echo Hello > /mnt/index.html; umount /mnt; vgchange -an wp-vg-www
node2-4# lvmdevices --adddev /dev/sdc
node1# pcs resource create www_lvm LVM-activate vgname=wp-vg-www vg_access_mode=system_id --group www
node1# pcs resource create www_fs Filesystem device=/dev/wp-vg-www/wp-lv-www directory=/var/www/html/ fstype=xfs options=context=system_u:object_r:httpd_sys_content_t:s0 --group www
node1# pcs resource create www_vip IPaddr2 ip=192.168.90.210 --group www; pcs resource create www_server apache --group www
node1# pcs constraint order db then www
