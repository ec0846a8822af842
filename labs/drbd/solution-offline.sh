# One push of a prepared CIB, with the file system outside the group.
node1# lab answer predict 1
node1-2# systemctl disable drbd
node1# pcs cluster cib new.xml
node1# pcs -f new.xml resource create mirror ocf:linbit:drbd drbd_resource=r0 op monitor interval=10s role=Promoted monitor interval=20s role=Unpromoted promotable notify=true
node1# pcs -f new.xml resource create pages Filesystem device=/dev/drbd/by-res/r0/0 directory=/var/www/html fstype=xfs
node1# pcs -f new.xml constraint colocation add pages with Promoted mirror-clone
node1# pcs -f new.xml constraint order promote mirror-clone then start pages
node1# pcs -f new.xml constraint colocation add web with pages
node1# pcs -f new.xml constraint order pages then web
node1# pcs -f new.xml resource enable web
node1# pcs cluster cib-push new.xml --config
