# Shut down the primary site's nodes or stop their cluster, and then start the service at the recovery site
# witness: node3# test -e /root/twice
node1# pcs host auth -u hacluster -p centos node{1..5}.example.com
node1# pcs cluster setup first-cluster-nodes node{1,2}.example.com --enable --start --wait=90
node1# pcs cluster setup recovery-cluster-nodes node{3,4,5}.example.com --enable --start --wait=90
node1# pcs dr set-recovery-site node4.example.com
node1-5# dnf -y install httpd; echo shop > /var/www/html/index.html; firewall-cmd --permanent --add-port=80/tcp; firewall-cmd --reload
node1# pcs property set stonith-enabled=false; pcs resource create ip IPaddr2 ip=192.168.10.250 cidr_netmask=24 --disabled
node1# pcs resource create www systemd:httpd --disabled; pcs constraint colocation add www with ip; pcs constraint order ip then www
node3# pcs property set stonith-enabled=false; pcs resource create ip IPaddr2 ip=192.168.10.250 cidr_netmask=24 --disabled
node3# pcs resource create www systemd:httpd --disabled; pcs constraint colocation add www with ip; pcs constraint order ip then www
node1# pcs resource enable ip www --wait
wait# 20
node6# curl 192.168.10.250
node3# pcs resource enable ip www --wait
wait# 60
node1# ip a | grep 192.168.10.250 || ssh node2 ip a | grep 192.168.10.250 && ssh node3 "pcs resource | grep IPaddr2.*Started && touch /root/twice"
node1# pcs resource disable ip www --wait
node2# poweroff
node1# poweroff
wait# 40
node3# pcs resource enable ip www --wait
