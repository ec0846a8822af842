# A group replaces the constraints, and a rule the bans.
node3# dnf install -y mysql-server
node3# printf '[mysqld]\nbind-address=192.168.90.210\n' > /etc/my.cnf.d/cluster.cnf
node3# firewall-cmd --permanent --add-service=mysql
node3# firewall-cmd --reload
node2# dnf install -y mysql-server
node2# printf '[mysqld]\nbind-address=192.168.90.210\n' > /etc/my.cnf.d/cluster.cnf
node2# firewall-cmd --permanent --add-service=mysql
node2# firewall-cmd --reload
node3# pcs resource delete httpd_vip
node3# pcs resource create mysql_vip ocf:heartbeat:IPaddr2 ip=192.168.90.210 cidr_netmask=24 nic=eth1
node3# pcs constraint location mysql_vip prefers node3.example.com=100 node2.example.com=50
node3# pcs constraint location mysql_vip rule score=-INFINITY '#uname' ne node2.example.com and '#uname' ne node3.example.com
node3# pcs resource create mysql_srv systemd:mysqld op monitor interval=30s --disabled
node3# pcs resource group add db mysql_vip mysql_srv
node3# pcs resource enable mysql_srv
node3# crm_resource --wait
