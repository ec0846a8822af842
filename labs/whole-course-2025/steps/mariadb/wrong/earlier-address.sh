# As on the slides: MariaDB is bound to 192.168.90.220, which Tomcat has to give up.
node1-3# dnf -y install mariadb-server
node1-3# printf '[mysqld]\nbind-address=192.168.90.220\n' > /etc/my.cnf.d/cluster.cnf
node1# pcs resource delete tomcat_vip
node1# pcs resource create db_vip IPaddr2 ip=192.168.90.220 --group mariadb
node1# pcs resource create db_server systemd:mariadb --group mariadb --wait
