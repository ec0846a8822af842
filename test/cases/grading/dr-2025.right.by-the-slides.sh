# The primary site is switched off while it serves.
# witness: node3# pcs dr config
node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs cluster setup first-cluster-nodes node{1,2}.example.com --start --wait
node1# pcs cluster setup recovery-cluster-nodes node{3,4}.example.com --start --wait
node1# pcs dr set-recovery-site node3.example.com; pcs dr status
node1-4# pcs property set stonith-enabled=false; dnf -y install pcs httpd
node1-4# echo "Welcome on $(hostname)" > /var/www/html/index.html; firewall-cmd --add-service=http; firewall-cmd --runtime-to-permanent
node2-3# pcs resource create web-vip IPaddr2 ip=192.168.10.250 cidr_netmask=24; pcs resource create web-service systemd:httpd
node2-3# pcs resource group add web-group web-vip web-service
node3# pcs resource disable web-group --wait
host# virsh shutdown node1; virsh shutdown node2; sleep 60
node3# pcs resource enable web-group
