# Tomcat gets the address of the web site.
node1# for n in node{1..3}; do ssh $n 'dnf -y install tomcat java-11-openjdk; cp /root/ROOT.war /var/lib/tomcat/webapps/'; done
node1# pcs resource delete httpd_vip
node1# pcs resource create tomcat_vip IPaddr2 ip=192.168.90.254 --group tomcat_group
node1# pcs resource create tomcat_service systemd:tomcat --group tomcat_group --wait
