# The ticket is granted before the second site's service is tied to it.
node1# pcs host auth -u hacluster -p centos node{1..6}.example.com
node1# pcs cluster setup site-a-cluster node{1,2}.example.com --enable --start --wait=90
node1# pcs cluster setup site-b-cluster node{3,4}.example.com --enable --start --wait=90
node1# pcs cluster setup site-c-cluster node{5,6}.example.com --enable --start --wait=90
node1# for n in node1 node3 node5; do ssh $n pcs property set stonith-enabled=false; done
node1# for n in node{1..6}; do ssh $n dnf -y --enablerepo=highavailability install booth-site; done
node1# pcs booth setup sites 192.168.90.221 192.168.90.222 arbitrators 192.168.90.223
node1# pcs booth ticket add service-ticket expire=120
node1# pcs booth sync
node1# pcs booth create ip 192.168.90.221
node3# pcs host auth -u hacluster -p centos node1.example.com
node3# pcs booth pull node1.example.com
node3# pcs booth sync
node3# pcs booth create ip 192.168.90.222
node5# pcs host auth -u hacluster -p centos node1.example.com
node5# pcs booth pull node1.example.com
node5# pcs booth sync
node5# pcs booth create ip 192.168.90.223
node1# for n in node{1..4}; do ssh $n 'dnf -y install httpd'; done
node1# for n in node{1..4}; do ssh $n 'hostname > /var/www/html/index.html'; done
node1# for n in node{1..4}; do ssh $n 'firewall-cmd --permanent --add-service=http'; done
node1# for n in node{1..4}; do ssh $n 'firewall-cmd --reload'; done
node1# pcs resource create web-vip IPaddr2 ip=192.168.10.250 --group web-group --disabled
node1# pcs resource create web-service systemd:httpd --group web-group
node1# pcs constraint ticket add service-ticket web-group
node1# pcs resource enable web-vip
node1# crm_resource --wait
node3# pcs resource create web-vip IPaddr2 ip=192.168.10.250 --group web-group --disabled
node3# pcs resource create web-service systemd:httpd --group web-group
node3# pcs resource enable web-vip
node3# crm_resource --wait
node1# pcs booth ticket grant service-ticket
wait# 30
node3# pcs constraint ticket add service-ticket web-group
wait# 30
