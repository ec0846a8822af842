# The slide asks for a cluster of another name. Bridge: the old one and its leftovers go, and a new disk comes.
node1# pcs cluster stop --all; pcs cluster destroy --all
node1-4# sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 0/' /etc/lvm/lvm.conf
node2-3# dnf -y remove mysql-server mysql; rm -f /etc/my.cnf.d/cluster.cnf
node4# targetcli backstores/fileio create wp /var/lib/iscsi_disks/wp.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/wp; targetcli saveconfig
node1-3# iscsiadm -m session --rescan
node1# pcs host auth -u hacluster -p centos node{1..3}.example.com
node1# pcs cluster setup wordpress-srv node{1..3}.example.com --enable --start --wait=90
node1# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..3}.example.com)" pcmk_reboot_action=off devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdh) meta provides=unfencing --wait=60
node1-3# usermod -aG haclient operator; echo centos | passwd --stdin operator; touch /var/log/pcs-alert.log; chown hacluster:haclient /var/log/pcs-alert.log
node1# pcs acl role create operator-role write xpath /cib; pcs acl user create operator operator-role; pcs acl enable
node1# pcs alert create id=pcs-alert path=/var/lib/pacemaker/alert_file.sh; pcs alert recipient add pcs-alert value=/var/log/pcs-alert.log
node1-3# dnf -y install php php-fpm php-mysqlnd mariadb-server tar policycoreutils-python-utils && systemctl enable --now php-fpm
node1-3# sed -i s#/var/www#/wp# /etc/httpd/conf/httpd.conf; sed -i "s#^datadir=.*#datadir=/wp/mysql#" /etc/my.cnf.d/mariadb-server.cnf
node1-3# semanage fcontext -a -t httpd_sys_rw_content_t "/wp/html(/.*)?"; semanage fcontext -a -t mysqld_db_t "/wp/mysql(/.*)?"
node1# vgcreate --setautoactivation n wp-vg /dev/sdh; lvcreate -l 100%FREE -n wp-lv wp-vg; mkfs.xfs /dev/wp-vg/wp-lv
node2-3# lvmdevices --adddev /dev/sdh
node1# mkdir -p /wp; mount /dev/wp-vg/wp-lv /wp; mkdir -p /wp/html /wp/mysql
node1# curl -sL https://wordpress.org/latest.tar.gz | tar xz --strip-components=1 -C /wp/html
node1# sed 's/database_name_here/wordpress/; s/username_here/wp/; s/password_here/centos/' /wp/html/wp-config-sample.php > /wp/html/wp-config.php
node1# chown -R apache:apache /wp/html; chown mysql:mysql /wp/mysql; restorecon -R /wp; systemctl start mariadb
node1# mysql -e "create database if not exists wordpress; grant all on wordpress.* to wp@localhost identified by 'centos'"
node1# systemctl stop mariadb; umount /wp; vgchange -an wp-vg
node1# pcs resource defaults update resource-stickiness=100
node1# pcs resource create wp_lvm ocf:heartbeat:LVM-activate vgname=wp-vg vg_access_mode=system_id --group wp_group
node1# pcs resource create wp_fs ocf:heartbeat:Filesystem device=/dev/wp-vg/wp-lv directory=/wp fstype=xfs --group wp_group
node1# pcs resource create wp_vip ocf:heartbeat:IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group wp_group
node1# pcs resource create wp_db systemd:mariadb op monitor interval=20s --group wp_group
node1# pcs resource create wp_web ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group wp_group; crm_resource --wait
node4# curl -so /dev/null -d 'weblog_title=Blog&user_name=admin&admin_password=centos&admin_email=admin@example.com' 'http://192.168.90.250/wp-admin/install.php?step=2'
node4# curl -sc jar -d 'log=admin&pwd=centos' http://192.168.90.250/wp-login.php
node4# curl -sb jar -d 'post_title=Still+here&content=Written+before+the+failover' http://192.168.90.250/wp-admin/post-new.php
