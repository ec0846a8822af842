node1-2# dnf install -y nginx; mkdir -p /srv/pub; echo Welcome > /srv/pub/motd.txt; chcon -R -t httpd_sys_content_t /srv/pub
node1-2# echo 'server { listen 8080; root /srv/pub; }' > /etc/nginx/conf.d/pub.conf
node1-2# firewall-cmd --permanent --add-port=8080/tcp; firewall-cmd --reload
node1# pcs resource create vip IPaddr2 ip=192.168.90.210 --group pub
node1# pcs constraint location pub avoids node3
node1# pcs resource create files ocf:heartbeat:nginx httpd=/usr/sbin/nginx --group pub
node1# pcs constraint location pub prefers node2
node1# pcs cluster enable --all
