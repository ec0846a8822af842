node1# lab answer predict 1
node1-2# systemctl disable --now drbd
node1# pcs resource create data ocf:linbit:drbd drbd_resource=r0 op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable notify=true
node1# pcs resource create fs Filesystem device=/dev/drbd0 directory=/var/www/html fstype=xfs --disabled
node1# pcs resource group add web fs --before vip
node1# pcs constraint colocation add web with Promoted data-clone
node1# pcs constraint order promote data-clone then start web
node1# pcs resource enable fs web
