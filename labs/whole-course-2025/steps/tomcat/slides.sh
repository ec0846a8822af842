# The application.
node1-3# dnf -y install zip
node1-3# echo '<h1>Cluster blog</h1>' > index.html
node1-3# zip ROOT.war index.html
node1-3# firewall-cmd --permanent --add-port=8080/tcp
node1-3# firewall-cmd --reload
# Snapshots.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-create-as $n before-tomcat; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
# The resources.
node1-3# dnf -y install tomcat java-11-openjdk
node1-3# cp /root/ROOT.war /var/lib/tomcat/webapps/
node1# pcs resource create tomcat_vip IPaddr2 ip=192.168.90.220 cidr_netmask=24 --group tomcat
node1# pcs resource create tomcat_service systemd:tomcat --group tomcat --wait
node4# curl http://192.168.90.220:8080
# Roll back.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-revert $n before-tomcat --running; virsh snapshot-delete $n before-tomcat; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
