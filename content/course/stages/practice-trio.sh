# Three nodes with fencing, and Apache behind a virtual IP on node1.
# world: after-trio
host# virsh destroy node4; virsh undefine node4
node1-3# dnf -y install httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload; hostname > /var/www/html/index.html
node1-3# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1# pcs cluster enable --all; pcs resource defaults update resource-stickiness=100
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group web
node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group web --wait
