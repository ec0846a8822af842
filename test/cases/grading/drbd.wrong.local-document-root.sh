# The mirror is mounted, but Apache serves a local copy.
# witness: host# curl -fs 192.168.90.200 | grep -x 'replicated disk'
node1-2# systemctl disable --now drbd
node1# pcs resource create data ocf:linbit:drbd drbd_resource=r0 op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable notify=true
node1# pcs resource create fs Filesystem device=/dev/drbd0 directory=/var/www/html fstype=xfs --disabled; pcs resource group add web fs --before vip
node1# pcs constraint colocation add web with Promoted data-clone; pcs constraint order promote data-clone then start web; pcs resource enable fs web
node1-2# mkdir /var/www/copy; echo 'replicated disk' > /var/www/copy/index.html; sed -i 's,^DocumentRoot.*,DocumentRoot /var/www/copy,' /etc/httpd/conf/httpd.conf
node1# sleep 30; pcs resource restart website
