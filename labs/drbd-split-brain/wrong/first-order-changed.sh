# Order 1001 is overwritten.
host# lab answer predict 1
node1# pcs node standby --wait
node1# pcs node unstandby --wait
node2# echo '1 lamp for Park' > /var/www/html/orders/1004
node1-2# firewall-cmd --permanent --add-port=7788/tcp
node1-2# firewall-cmd --reload
node2# cp /var/www/html/orders/1004 /root/
node2# pcs node standby --wait
node2# pcs node unstandby --wait
node2# drbdadm disconnect r0
node2# drbdadm connect --discard-my-data r0
node1# drbdadm connect r0
node1# sleep 5
node1# sshpass -p centos scp -o StrictHostKeyChecking=no node2:/root/1004 /var/www/html/orders/
node1-2# sed -i '/^resource/a\  net { fencing resource-only; }\n  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }' /etc/drbd.d/r0.res
node1-2# drbdadm adjust r0
node1# echo junk > /var/www/html/orders/1001
