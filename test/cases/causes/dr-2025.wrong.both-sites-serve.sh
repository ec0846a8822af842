node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs cluster setup first-cluster-nodes node{1,2}.example.com --enable --start --wait=90
node1# pcs cluster setup recovery-cluster-nodes node{3,4}.example.com --enable --start --wait=90
node1# for n in node1 node3; do ssh $n pcs property set stonith-enabled=false; done
node1# pcs dr set-recovery-site node3.example.com
node1-4# dnf -y install httpd; hostname > /var/www/html/index.html; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node1# pcs resource create ip IPaddr2 ip=192.168.10.250 --group site --disabled; pcs resource create www systemd:httpd --group site
node3# pcs resource create ip IPaddr2 ip=192.168.10.250 --group site --disabled; pcs resource create www systemd:httpd --group site
node1# pcs resource enable ip --wait
wait# 20
node3# pcs resource enable ip --wait
