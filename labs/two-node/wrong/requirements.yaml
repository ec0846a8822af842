- says: that starts at boot
  append: node2# pcs cluster disable
  fails: cluster

- says: Either node must be able to go on when the other fails
  replace:
    ' --enable --start': ' quorum auto_tie_breaker=1 --enable --start'
  fails: web-failover

- says: a web server with a home page
  without: index.html
  fails: web

- says: and a database
  without: create db
  append: node1-2# systemctl enable --now mariadb
  fails: database

- says: Other machines must reach both
  replace:
    '{http,mysql}': http
  fails: database

- says: Other machines must reach both
  replace:
    '{http,mysql}': mysql
  fails: web

- says: Other machines must reach both
  append: |
    node1# pcs resource move shop node1.example.com
    node2# firewall-cmd --remove-service=mysql
    node2# firewall-cmd --runtime-to-permanent
  fails: database-failover

- says: at a virtual IP
  replace:
    mariadb --group shop: mariadb
  fails: database
