# Apache behind an address; each node serves its own name.
# world: after-trio
node1-3# dnf -y install httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload; hostname > /var/www/html/index.html
node1-3# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1# pcs resource create vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group shop
node1# pcs constraint location shop prefers node1=100 node2=50
node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group shop --wait
