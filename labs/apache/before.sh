# Three nodes with fencing and LVM's system IDs. node4 has the disks, and is the client.
node1# ssh-keygen -q -N '' -f ~/.ssh/id_rsa; for n in node1 node2 node3; do ssh-keyscan $n >> ~/.ssh/known_hosts; sshpass -p centos ssh-copy-id $n; done
node1# for n in node1 node2 node3; do ssh $n 'dnf install -y fence-agents-virsh; sed -i "s/^.*system_id_source = .*/system_id_source = \"uname\"/" /etc/lvm/lvm.conf'; done
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
node1# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com --enable --start --wait=120
node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3' --wait=30
# The web service that is there already.
node2# dnf install -y httpd; printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf; firewall-cmd --permanent --add-service=http; firewall-cmd --reload; echo Hello Pacemaker > /var/www/html/index.html
node3# dnf install -y httpd; printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf; firewall-cmd --permanent --add-service=http; firewall-cmd --reload; echo Hello Pacemaker > /var/www/html/index.html
node1# pcs resource create httpd_vip ocf:heartbeat:IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group ha_httpd
node1# pcs constraint location ha_httpd avoids node1.example.com
node1# pcs resource create website ocf:heartbeat:apache configfile=/etc/httpd/conf/httpd.conf statusurl=http://127.0.0.1/server-status --group ha_httpd --wait=60
