# As the slide says: MySQL gets 192.168.90.210, which the web site has to give up.
node2-3# dnf install -y mysql-server
node2-3# printf '[mysqld]\nbind-address=192.168.90.210\n' > /etc/my.cnf.d/cluster.cnf
node2-3# firewall-cmd --permanent --add-service=mysql
node2-3# firewall-cmd --reload
node3# pcs resource delete httpd_vip
node3# pcs resource create mysql_vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 nic=eth1 --group mysql_group
node3# pcs constraint location mysql_group prefers node3.example.com=100 node2.example.com=50
node3# pcs constraint location mysql_group avoids node1.example.com node4.example.com
node3# pcs resource create mysql_srv systemd:mysqld op monitor interval=30s --group mysql_group --wait
