# The node that serves the site looks like the one to keep, but it lacks two orders.
host# lab answer predict 1
node1# pcs node standby --wait
node1# pcs node unstandby --wait
node2# echo '1 lamp for Park' > /var/www/html/orders/1004
node1-2# firewall-cmd --permanent --add-port=7788/tcp
node1-2# firewall-cmd --reload
node1# drbdadm disconnect r0; drbdadm connect --discard-my-data r0
node2# drbdadm connect r0; sleep 5; touch /var/www/html/orders/100{2,3}
node1-2# sed -i '/^resource/a\  net { fencing resource-only; }\n  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }' /etc/drbd.d/r0.res; drbdadm adjust r0
