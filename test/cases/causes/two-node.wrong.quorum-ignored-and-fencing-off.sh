node1# pcs host auth -u hacluster -p centos node{1,2}.example.com
node1# pcs cluster setup twins node{1,2}.example.com --enable --start --wait=90
node1# pcs property set stonith-enabled=false no-quorum-policy=ignore
node1-2# dnf -y install httpd mariadb-server; echo 'Mine' > /var/www/html/index.html
node1-2# firewall-cmd --permanent --add-service={http,mysql}; firewall-cmd --reload
node1# pcs resource create ip IPaddr2 ip=192.168.90.240 --group stack
node1# pcs resource create maria systemd:mariadb --group stack
node1# pcs resource create www systemd:httpd --group stack --wait
node1# dnf -y --enablerepo=highavailability install fence-agents-virsh
node2# dnf -y --enablerepo=highavailability install fence-agents-virsh
node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2' pcmk_delay_base='node1.example.com:5s;node2.example.com:0s'
