node1# pcs host auth -u hacluster -p centos node{1..6}.example.com
node1# pcs cluster setup seoul node{1,2}.example.com --enable --start --wait=90
node1# pcs cluster setup busan node{3,4}.example.com --enable --start --wait=90
node1# pcs cluster setup judge node{5,6}.example.com --enable --start --wait=90
node1# for n in node1 node3 node5; do ssh $n pcs property set stonith-enabled=false; done
node1# for n in node{1..6}; do ssh $n dnf -y --enablerepo=highavailability install booth-site; done
node1# pcs booth setup sites 192.168.90.221 192.168.90.222 arbitrators 192.168.90.223; pcs booth ticket add tk expire=120; pcs booth sync; pcs booth create ip 192.168.90.221
node3# pcs host auth -u hacluster -p centos node1.example.com; pcs booth pull node1.example.com; pcs booth sync; pcs booth create ip 192.168.90.222
node5# pcs host auth -u hacluster -p centos node1.example.com; pcs booth pull node1.example.com; pcs booth sync; pcs booth create ip 192.168.90.223
node1-4# dnf -y install httpd; hostname > /var/www/html/index.html; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node1# pcs resource create ip IPaddr2 ip=192.168.10.250 --group site --disabled; pcs resource create www systemd:httpd --group site; pcs constraint ticket add tk site; pcs resource enable ip; crm_resource --wait
node3# pcs resource create ip IPaddr2 ip=192.168.10.250 --group site --disabled; pcs resource create www systemd:httpd --group site; pcs constraint ticket add tk site; crm_resource --wait
node1# pcs booth ticket grant tk
wait# 20
