# The cluster
node1# pcs host auth -u hacluster -p centos node{1..3}.example.com
node1# pcs cluster setup wordpress-srv node{1..3}.example.com --enable --start --wait=90
node1# for n in node{1..3}; do ssh $n 'dnf -y --enablerepo=highavailability install fence-agents-scsi'; done
node1# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..3}.example.com)" pcmk_reboot_action=off devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdb) meta provides=unfencing --wait=60

# The operator and the alert
node1# for n in node{1..3}; do ssh $n 'usermod -aG haclient operator'; done
node1# for n in node{1..3}; do ssh $n 'echo centos | passwd --stdin operator'; done
node1# pcs acl role create operator-role write xpath /cib
node1# pcs acl user create operator operator-role
node1# pcs acl enable
node1# for n in node{1..3}; do ssh $n 'install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh'; done
node1# for n in node{1..3}; do ssh $n 'touch /var/log/pcs-alert.log'; done
node1# for n in node{1..3}; do ssh $n 'chown hacluster:haclient /var/log/pcs-alert.log'; done
node1# pcs alert create id=pcs-alert path=/var/lib/pacemaker/alert_file.sh
node1# pcs alert recipient add pcs-alert value=/var/log/pcs-alert.log

# The nodes
node1# for n in node{1..3}; do ssh $n 'dnf -y install httpd php php-fpm php-mysqlnd mariadb-server tar'; done
node1# for n in node{1..3}; do ssh $n 'systemctl enable --now php-fpm'; done
node1# for n in node{1..3}; do ssh $n 'firewall-cmd --permanent --add-service=http'; done
node1# for n in node{1..3}; do ssh $n 'firewall-cmd --reload'; done
node1# for n in node{1..3}; do ssh $n 'printf "<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n" > /etc/httpd/conf.d/server-status.conf'; done
node1# for n in node{1..3}; do ssh $n 'sed -i s#/var/www#/wp# /etc/httpd/conf/httpd.conf'; done
node1# for n in node{1..3}; do ssh $n 'sed -i "s#^datadir=.*#datadir=/wp/mysql#" /etc/my.cnf.d/mariadb-server.cnf'; done
node1# for n in node{1..3}; do ssh $n 'sed -i "s/^.*system_id_source = .*/system_id_source = \"uname\"/" /etc/lvm/lvm.conf'; done
node1# for n in node{1..3}; do ssh $n 'dnf -y install policycoreutils-python-utils'; done
node1# for n in node{1..3}; do ssh $n 'semanage fcontext -a -t httpd_sys_rw_content_t "/wp/html(/.*)?"'; done
node1# for n in node{1..3}; do ssh $n 'semanage fcontext -a -t mysqld_db_t "/wp/mysql(/.*)?"'; done

# The volume and its contents
node1# vgcreate --setautoactivation n wp-vg /dev/sdb
node1# lvcreate -l 100%FREE -n wp-lv wp-vg
node1# mkfs.xfs /dev/wp-vg/wp-lv
node1# mkdir -p /wp
node1# mount /dev/wp-vg/wp-lv /wp
node1# mkdir -p /wp/html /wp/mysql
node1# curl -sL https://wordpress.org/latest.tar.gz | tar xz --strip-components=1 -C /wp/html
node1# sed 's/database_name_here/wordpress/; s/username_here/wp/; s/password_here/centos/' /wp/html/wp-config-sample.php > /wp/html/wp-config.php
# Precaution: WordPress writes its uploads and updates there.
node1# chown -R apache:apache /wp/html
node1# chown mysql:mysql /wp/mysql
node1# restorecon -R /wp
node1# systemctl start mariadb
node1# mysql -e "create database if not exists wordpress; grant all on wordpress.* to wp@localhost identified by 'centos'"
# Precaution: from here on, only the cluster may start the database.
node1# systemctl stop mariadb
# Precaution: the cluster may choose another node for the mount.
node1# umount /wp
# Precaution: from here on, only the cluster may activate the volume.
node1# vgchange -an wp-vg

# The resources
# Precaution: this system's default of 1 is outweighed by almost any location score.
node1# pcs resource defaults update resource-stickiness=100
node1# pcs resource create wp_lvm ocf:heartbeat:LVM-activate vgname=wp-vg vg_access_mode=system_id --group wp_group
node1# pcs resource create wp_fs ocf:heartbeat:Filesystem device=/dev/wp-vg/wp-lv directory=/wp fstype=xfs --group wp_group
node1# pcs resource create wp_vip ocf:heartbeat:IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group wp_group
node1# pcs resource create wp_db systemd:mariadb op monitor interval=20s --group wp_group
node1# pcs resource create wp_web ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group wp_group
node1# crm_resource --wait

# The first post
node4# curl -so /dev/null -d 'weblog_title=Blog&user_name=admin&admin_password=centos&admin_email=admin@example.com' 'http://192.168.90.250/wp-admin/install.php?step=2'
node4# curl -sc jar -d 'log=admin&pwd=centos' http://192.168.90.250/wp-login.php
node4# curl -sb jar -d 'post_title=Still+here&content=Written+before+the+failover' http://192.168.90.250/wp-admin/post-new.php
