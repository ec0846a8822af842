node1-3# dnf -y install tomcat java-11-openjdk
node1-3# cp /root/ROOT.war /var/lib/tomcat/webapps/
node1-3# systemctl enable --now tomcat
node1# pcs resource create app_ip IPaddr2 ip=192.168.90.220 --group app
node1# pcs resource create app_srv systemd:tomcat --group app
wait# 40
