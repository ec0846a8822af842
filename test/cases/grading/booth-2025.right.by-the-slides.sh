# The arbitrator is a service on node5, and the ticket has the times of the slide.
node1# pcs host auth -u hacluster -p centos node{1..6}.example.com
node1# for i in 1 3 5; do pcs cluster setup site$i node{$i,$((i+1))}.example.com --start --enable --wait; done
node1-4# pcs property set stonith-enabled=false; dnf --enablerepo=highavailability install -y booth-site pcs httpd
node1-4# echo "Welcome on $(hostname)" > /var/www/html/index.html; firewall-cmd --add-service=http; firewall-cmd --runtime-to-permanent
node5# pcs property set stonith-enabled=false; dnf --enablerepo=highavailability install -y booth-core booth-arbitrator
node1# pcs booth setup sites 192.168.90.101 192.168.90.102 arbitrators 192.168.90.150
node1# pcs booth ticket add service-ticket expire=120 acquire-after=60 timeout=5; pcs booth sync; pcs booth create ip 192.168.90.101
node3-5# pcs host auth -u hacluster -p centos node1.example.com; pcs booth pull node1.example.com
node3# pcs booth create ip 192.168.90.102
node5# pcs booth enable; pcs booth start
node2-3# pcs resource create web-vip IPaddr2 ip=192.168.10.250 cidr_netmask=24; pcs resource create web-service systemd:httpd
node2-3# pcs resource group add web-group web-vip web-service; pcs constraint ticket add service-ticket web-group; crm_resource --wait
node1# pcs booth ticket grant service-ticket
