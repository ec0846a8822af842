# Other servers than the examples.
node1# pcs host auth -u hacluster -p centos node{1,2}.example.com
node1# pcs cluster setup two-node node{1,2}.example.com --enable --start --wait=90
node1# for n in node1 node2; do ssh $n dnf -y --enablerepo=highavailability install fence-agents-virsh; done
node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2' pcmk_delay_base='node1.example.com:5s;node2.example.com:0s'
node1-2# dnf -y install nginx postgresql-server
node1-2# echo 'Two nodes' > /usr/share/nginx/html/index.html
node1-2# postgresql-setup --initdb
node1-2# echo "listen_addresses = '*'" >> /var/lib/pgsql/data/postgresql.conf
node1-2# firewall-cmd --permanent --add-service={http,postgresql}
node1-2# firewall-cmd --reload
node1# pcs resource create address IPaddr2 ip=192.168.90.250 --group shop
node1# pcs resource create db systemd:postgresql --group shop
node1# pcs resource create website systemd:nginx --group shop --wait
