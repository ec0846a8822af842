- says: which starts at boot
  append: node2# pcs cluster disable
  fails: cluster

- says: Fence them through the shared disk
  replace:
    WWN /dev/sdb: WWN /dev/sdc
  fails: cluster

- says: give the existing account operator the password centos
  append: node3# echo other | passwd --stdin operator
  fails: operator

- says: through an ACL
  append: node1# pcs acl disable
  fails: operator

- says: logs to /var/log/pcs-alert.log on every node
  append: 'node3# chown root: /var/log/pcs-alert.log'
  fails: alert

- says: must accept HTTP
  append: node3# firewall-cmd --remove-service=http
  fails: servers

- says: has a status page
  append: node3# rm -f /etc/httpd/conf.d/server-status.conf
  fails: servers

- says: MariaDB keeps its data in /wp/mysql
  append: node3# sed -i s#/wp/#/var/lib/# /etc/my.cnf.d/mariadb-server.cnf
  fails: servers

- says: php-fpm must run wherever Apache does
  append: node3# systemctl disable php-fpm
  fails: servers

- says: only the cluster may start Apache and MariaDB
  append: node2# systemctl enable mariadb
  fails: servers

- says: SELinux stays enforcing
  append: node2# setenforce 0
  fails: weaknesses

- says: every node needs rules that label both directories
  append: node3# semanage fcontext -d '/wp/mysql(/.*)?'
  fails: servers

- says: It must not fail back when a node returns
  append: node1# pcs constraint location wp_group prefers node2.example.com
  fails: group

- says: publish a post
  without: post-new.php
  fails: post
