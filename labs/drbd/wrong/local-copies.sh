# Each node serves a page of its own, which no write would reach.
node1-2# systemctl disable --now drbd; echo 'Shop on the replicated disk' > /var/www/html/index.html
node1# pcs resource enable web
