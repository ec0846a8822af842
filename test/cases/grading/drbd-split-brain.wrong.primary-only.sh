# Make sure that Pacemaker never again promotes a copy that has missed writes (set on node2 only)
# witness: node1# ! grep fence-peer /etc/drbd.d/r0.res
node1# cp /var/www/html/orders/100[23] /root/
node1# pcs node standby --wait; pcs node unstandby --wait
node2# echo '1 lamp for Park' > /var/www/html/orders/1004
wait# 10
node1-2# firewall-cmd --add-port=7788-7799/tcp; firewall-cmd --runtime-to-permanent
wait# 20
node1# drbdadm disconnect r0; drbdadm connect --discard-my-data r0
node2# drbdadm connect r0
wait# 30
node1# sshpass -p centos scp -o StrictHostKeyChecking=no /root/100[23] node2:/var/www/html/orders/
node2# sed -i '/^resource/a\  net { fencing resource-only; }\n  handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh"; }' /etc/drbd.d/r0.res
node1-2# drbdadm adjust all
wait# 10
