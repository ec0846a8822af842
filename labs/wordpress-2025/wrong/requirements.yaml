- says: the cluster wordpress-srv
  without: pcs resource
  replace:
    wordpress-srv: blog
  fails: cluster

- says: let it start at boot
  append: node1# pcs cluster disable --all
  fails: weaknesses

- says: Let the account operator change
  append: node1# pcs acl enable
  fails: operator

- says: on each node
  append: node3# rm -f /var/lib/pacemaker/alert_file.sh
  fails: alert

- says: Prepare every node
  append: node3# firewall-cmd --permanent --remove-service=mysql
  fails: weaknesses

- says: serve MariaDB at 192.168.90.250
  append: node1-3# firewall-cmd --remove-service=mysql
  fails: database

- says: must start in that order
  append: node1# pcs resource group add db_group db_server --before db_fs
  fails: database

- says: serve a home page from it
  append: |
    node1-3# echo Local > /var/www/index.html
    node1-3# echo DocumentRoot /var/www > /etc/httpd/conf.d/root.conf
    node1# pcs resource restart www_server
  fails: web
