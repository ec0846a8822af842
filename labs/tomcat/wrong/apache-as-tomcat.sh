# Tomcat runs on another port, and Apache serves the page.
node1-3# dnf -y install tomcat java-11-openjdk httpd; cp /root/ROOT.war /var/lib/tomcat/webapps/
node1-3# sed -i 's/port="8080"/port="8081"/' /etc/tomcat/server.xml
node1-3# sed -i 's/^Listen 80/Listen 8080/' /etc/httpd/conf/httpd.conf; echo 'Cluster blog' > /var/www/html/index.html
node1# pcs resource create tomcat_vip IPaddr2 ip=192.168.90.220 --group tomcat_group
node1# pcs resource create page systemd:httpd --group tomcat_group
node1# pcs resource create tomcat_service systemd:tomcat --group tomcat_group --wait
node1# pcs constraint colocation add tomcat_group with ha_lvm_group
