# The replication port is closed, and node1 takes two orders alone.
node1-2# firewall-cmd --permanent --remove-port=7788/tcp; firewall-cmd --reload
# Open connections outlast that. Without --force, DRBD 9 would outdate node2's disk.
node1# drbdadm disconnect --force r0; drbdadm connect r0
node1# cd /var/www/html/orders; echo '1 sofa for Kim, paid, ref 58213' > 1002; echo '6 stools for Lee, paid, ref 90477' > 1003; sync
