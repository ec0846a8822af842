node1# pcs host auth -u hacluster -p centos node{1,2}.example.com
node1# pcs cluster setup pair node{1,2}.example.com --enable --start --wait=90
node1# pcs property set stonith-enabled=false
node1-2# dnf -y install httpd mariadb-server; echo hi > /var/www/html/index.html; firewall-cmd --permanent --add-service={http,mysql}; firewall-cmd --reload
node1# pcs resource create ip IPaddr2 ip=192.168.90.250
node1# pcs resource create maria systemd:mariadb
node1# pcs resource create www systemd:httpd
node1# pcs constraint order set ip maria www
wait# 30
node2# pcs resource group add shop ip
wait# 20
node2# pcs resource group add shop www
wait# 20
node2# pcs resource group add shop maria --before www
wait# 20
