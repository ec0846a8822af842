# Two nodes without fencing, and Apache behind a virtual IP. A cut link causes a split brain.
# world: after-auth
host# for n in node3 node4; do virsh destroy $n; virsh undefine $n; done
node1-2# dnf -y install httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload; hostname > /var/www/html/index.html
node1-2# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1# pcs cluster setup pair node1 node2 --enable --start --wait=120
node1# pcs property set stonith-enabled=false; pcs resource defaults update resource-stickiness=100
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group web
node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group web --wait
