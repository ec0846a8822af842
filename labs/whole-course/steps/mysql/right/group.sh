# A group takes the place of the two constraints, and the web site moves to the database's node.
node1# pcs resource move-with-constraint ha_httpd node3.example.com --wait
node1# pcs resource clear ha_httpd
node2-3# dnf install -y mysql-server
node2-3# echo bind-address=192.168.90.220 >> /etc/my.cnf.d/mysql-server.cnf
node2-3# firewall-cmd --permanent --add-port=3306/tcp
node2-3# firewall-cmd --reload
node1# pcs resource create mysql_vip IPaddr2 ip=192.168.90.220 cidr_netmask=24 --group database
node1# pcs constraint location database prefers node3.example.com=200 node2.example.com=10
node1# pcs constraint location database avoids node1.example.com node4.example.com
node1# pcs resource create mysql_srv systemd:mysqld --group database --wait
