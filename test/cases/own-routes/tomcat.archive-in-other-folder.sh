node1-3# yum install -y tomcat
node1-3# cd /var/lib/tomcat; cp ~/ROOT.war .
node2# pcs resource create ip IPaddr2 ip=192.168.90.220 cidr_netmask=24 --group cat
node2# pcs resource create tc systemd:tomcat --group cat
