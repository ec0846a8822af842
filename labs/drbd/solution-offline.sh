# One push of a prepared CIB, with the file system outside the group.
node1# lab answer predict 1
node1-2# systemctl disable drbd
node1# pcs cluster cib new.xml; p='pcs -f new.xml'; \
  $p resource create mirror ocf:linbit:drbd drbd_resource=r0 op monitor interval=10s role=Promoted monitor interval=20s role=Unpromoted promotable notify=true; \
  $p resource create pages Filesystem device=/dev/drbd/by-res/r0/0 directory=/var/www/html fstype=xfs; \
  $p constraint colocation add pages with Promoted mirror-clone; $p constraint order promote mirror-clone then start pages; \
  $p constraint colocation add web with pages; $p constraint order pages then web; \
  $p resource enable web; pcs cluster cib-push new.xml --config
