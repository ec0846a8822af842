# node1's orders are saved beforehand, so its copy can be the victim. The policy goes into the common section.
host# lab answer predict 1
node1# sshpass -p centos scp -o StrictHostKeyChecking=no /var/www/html/orders/100[23] node2:/root/
node1# pcs node standby --wait
node1# pcs node unstandby --wait
node2# echo '1 lamp for Park' > /var/www/html/orders/1004
node2# cp /root/100[23] /var/www/html/orders/
node1# drbdadm disconnect r0
node1# drbdadm connect --discard-my-data r0
node1-2# firewall-cmd --permanent --add-port=7788/tcp
node1-2# firewall-cmd --reload
node1-2# sleep 3
node1-2# echo 'common { net { fencing resource-and-stonith; } handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh"; } }' > /etc/drbd.d/global_common.conf
node1-2# drbdadm adjust all
