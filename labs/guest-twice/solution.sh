# Optional: either rule alone splits the cluster.
node1# iptables -I INPUT -s 192.168.90.120 -j DROP
# Optional: with both, it is like a cut cable.
node1# iptables -I OUTPUT -d 192.168.90.120 -j DROP
node1# sleep 60
node1# iptables -F
node1# sleep 20
node1# pcs resource disable shop
node1# crm_resource --wait
node1# qemu-img convert -O raw /root/shop-backup.qcow2 /dev/sdb
node1# pcs resource enable shop
node1# sleep 30
node1# pcs property set stonith-enabled=true
node1# pcs resource meta shop requires=fencing
