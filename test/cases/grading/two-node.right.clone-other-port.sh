# The web server is a clone on port 8080, and the database has its OCF agent.
node1# pcs host auth -u hacluster -p centos node{1,2}.example.com
node1# pcs cluster setup two-node node{1,2}.example.com --enable --start --wait=90
node1# for n in node1 node2; do ssh $n dnf -y --enablerepo=highavailability install fence-agents-virsh; done
node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2' pcmk_delay_base='node1.example.com:5s;node2.example.com:0s'
node1-2# dnf -y install httpd mariadb-server
node1-2# echo 'Two nodes' > /var/www/html/index.html
node1-2# firewall-cmd --permanent --add-port={8080,3306}/tcp
node1-2# sed -i 's/^Listen 80/Listen 8080/' /etc/httpd/conf/httpd.conf
node1-2# firewall-cmd --reload
node1-2# mariadb-install-db --user=mysql
node1# pcs resource create address IPaddr2 ip=192.168.90.250 --group shop
node1# pcs resource create db ocf:heartbeat:mysql --group shop
node1# pcs resource create website systemd:httpd clone --wait
node1# pcs constraint colocation add shop with website-clone
