# Tomcat runs everywhere, and the address follows it.
node1# for n in node{1..3}; do ssh $n dnf -y install tomcat java-11-openjdk; done
node1# for n in node{1..3}; do ssh $n cp /root/ROOT.war /var/lib/tomcat/webapps/; done
node1# pcs resource create tomcat_vip IPaddr2 ip=192.168.90.220 --group tomcat_group
node1# pcs resource create tomcat_service systemd:tomcat clone --wait
node1# pcs constraint colocation add tomcat_group with tomcat_service-clone
