node1-3# dnf install -y httpd
node1-3# echo Hello > /var/www/html/index.html
node1-3# firewall-cmd --permanent --add-service=http
node1-3# firewall-cmd --reload
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 --group web
node1# pcs resource create site systemd:httpd --group web
node1# pcs cluster enable --all
