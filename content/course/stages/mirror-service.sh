# The cluster manages the mirror, and node1 serves the site from it. DRBD has no fencing policy.
# world: after-mirror-cluster
node1-2# systemctl disable --now drbd
node1# pcs resource create data ocf:linbit:drbd drbd_resource=r0 op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable notify=true --disabled
node1# pcs resource create fs Filesystem device=/dev/drbd0 directory=/var/www/html fstype=xfs --disabled; pcs resource group add web fs --before vip
node1# pcs constraint colocation add web with Promoted data-clone; pcs constraint order promote data-clone then start web
node1# pcs constraint location add first web node1.example.com 50; pcs resource enable data-clone fs web; sleep 15; crm_resource --wait; pcs constraint delete first
