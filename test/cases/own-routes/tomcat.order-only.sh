node1-3# dnf -y install tomcat && cp ~/ROOT.war /var/lib/tomcat/webapps
node2# pcs resource create addr IPaddr2 ip=192.168.90.220 cidr_netmask=24
node2# pcs resource create app systemd:tomcat
node2# pcs constraint order addr then app
wait# 20
