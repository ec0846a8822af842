node1-3# dnf install -y httpd; echo Hello > /var/www/html/index.html
node1-3# firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 --group web
node1# pcs resource create site systemd:httpd --group web
node1# pcs cluster enable --all
