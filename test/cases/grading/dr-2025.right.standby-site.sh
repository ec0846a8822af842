# The recovery site waits in standby, and the primary one is stopped while it serves.
node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs cluster setup first-cluster-nodes node{1,2}.example.com --enable --start --wait=90
node1# pcs cluster setup recovery-cluster-nodes node{3,4}.example.com --enable --start --wait=90
node1# for n in node1 node3; do ssh $n pcs property set stonith-enabled=false; done
node3# pcs node standby --all
node1# pcs dr set-recovery-site node3.example.com
node1# for n in node{1..4}; do ssh $n 'dnf -y install httpd'; done
node1# for n in node{1..4}; do ssh $n 'hostname > /var/www/html/index.html'; done
node1# for n in node{1..4}; do ssh $n 'firewall-cmd --permanent --add-service=http'; done
node1# for n in node{1..4}; do ssh $n 'firewall-cmd --reload'; done
node1# pcs resource create web-vip IPaddr2 ip=192.168.10.250 --group web-group
node1# pcs resource create web-service systemd:httpd --group web-group
node3# pcs resource create web-vip IPaddr2 ip=192.168.10.250 --group web-group
node3# pcs resource create web-service systemd:httpd --group web-group
wait# 10
node1# pcs cluster stop --all
node3# pcs dr config
node3# pcs node unstandby --all
