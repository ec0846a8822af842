# A cluster with fencing beside a mirror that it doesn't manage yet. The group web is disabled. Nodes are named like their hosts, as DRBD's fence-peer handler requires.
# world: after-mirror
host# for n in node3 node4; do virsh destroy $n; virsh undefine $n; done
node1-2# dnf -y --enablerepo=highavailability install fence-agents-virsh httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node1-2# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1# mount /dev/drbd0 /var/www/html; cd /var/www/html; echo 'Shop on the replicated disk' > index.html; mkdir orders; echo '2 chairs for Han' > orders/1001; restorecon -R .; cd; umount /var/www/html
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
node1# pcs cluster setup mirror node1.example.com node2.example.com --enable --start --wait=120; pcs resource defaults update resource-stickiness=100
node1# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2' pcmk_delay_base='node1.example.com:5s;node2.example.com:0s'
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --disabled; pcs resource create website apache statusurl=http://127.0.0.1/server-status --disabled
node1# pcs resource group add web vip website; pcs resource disable web; pcs resource meta vip target-role=; pcs resource meta website target-role=; crm_resource --wait
