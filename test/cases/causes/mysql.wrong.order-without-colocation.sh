node2-3# dnf install -y mysql-server
node2-3# printf '[mysqld]\nbind-address=192.168.90.210\n' > /etc/my.cnf.d/cluster.cnf
node2-3# firewall-cmd --permanent --add-service=mysql; firewall-cmd --reload
node3# pcs resource delete httpd_vip
node3# pcs resource create mysql_vip ocf:heartbeat:IPaddr2 ip=192.168.90.210 cidr_netmask=24 nic=eth1
node3# pcs constraint location mysql_vip prefers node3.example.com=100 node2.example.com=50
node3# pcs constraint location mysql_vip avoids node1.example.com node4.example.com
node3# pcs resource create mysql_srv systemd:mysqld op monitor interval=30s --disabled
node3# pcs constraint order mysql_vip then mysql_srv
node3# pcs resource enable mysql_srv
wait# 40
