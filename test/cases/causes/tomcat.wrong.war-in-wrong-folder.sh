node1-3# dnf -y install tomcat java-11-openjdk
node1# cp /root/ROOT.war /var/lib/tomcat/webapps/
node1# scp /root/ROOT.war node2:/var/lib/tomcat/; scp /root/ROOT.war node3:/var/lib/tomcat/
node1# pcs resource create cat_ip IPaddr2 ip=192.168.90.220 --group cats
node1# pcs resource create cat systemd:tomcat --group cats --wait
