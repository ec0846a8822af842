# The old resource keeps the same address.
node3# dnf install -y mysql-server
node3# printf '[mysqld]\nbind-address=192.168.90.210\n' > /etc/my.cnf.d/cluster.cnf
node3# firewall-cmd --permanent --add-service=mysql
node3# firewall-cmd --reload
node2# dnf install -y mysql-server
node2# printf '[mysqld]\nbind-address=192.168.90.210\n' > /etc/my.cnf.d/cluster.cnf
node2# firewall-cmd --permanent --add-service=mysql
node2# firewall-cmd --reload
node3# pcs resource create mysql_vip ocf:heartbeat:IPaddr2 ip=192.168.90.210 cidr_netmask=24 nic=eth1 --force; pcs constraint location mysql_vip prefers node3.example.com=100 node2.example.com=50; pcs constraint location mysql_vip avoids node1.example.com node4.example.com
node3# pcs resource create mysql_srv systemd:mysqld op monitor interval=30s --disabled; pcs constraint colocation add mysql_srv with mysql_vip INFINITY; pcs constraint order mysql_vip then mysql_srv; pcs resource enable mysql_srv; crm_resource --wait
