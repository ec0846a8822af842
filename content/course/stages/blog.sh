# WordPress with its files and its database on the volume.
# world: after-volume
node1-3# dnf -y install httpd php php-fpm php-mysqlnd mariadb-server tar policycoreutils-python-utils; systemctl enable --now php-fpm
node1-3# firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node1-3# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1-3# sed -i s#/var/www#/srv# /etc/httpd/conf/httpd.conf; printf '[mysqld]\ndatadir=/srv/mysql\n' > /etc/my.cnf.d/shop.cnf
node1-3# semanage fcontext -a -t httpd_sys_rw_content_t '/srv/html(/.*)?'; semanage fcontext -a -t mysqld_db_t '/srv/mysql(/.*)?'
node1# mkdir /srv/html /srv/mysql; chown mysql:mysql /srv/mysql; curl -sL https://wordpress.org/latest.tar.gz | tar xz --strip-components=1 -C /srv/html
node1# sed 's/database_name_here/wordpress/; s/username_here/wp/; s/password_here/centos/' /srv/html/wp-config-sample.php > /srv/html/wp-config.php; restorecon -R /srv
node1# pcs resource create vip IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group shop
node1# pcs resource create db systemd:mariadb --group shop
node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group shop --wait
node1# mysql -e "create database wordpress; create user wp@localhost identified by 'centos'; grant all on wordpress.* to wp@localhost"
node1# curl -fsS -d 'weblog_title=Quorate&user_name=admin&admin_password=centos&admin_email=admin@example.com' 'http://192.168.90.250/wp-admin/install.php?step=2'; sync
