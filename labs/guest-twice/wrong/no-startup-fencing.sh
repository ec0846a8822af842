# A node that starts alone assumes that the other doesn't run the guest.
node1# iptables -I INPUT -s 192.168.90.120 -j DROP; iptables -I OUTPUT -d 192.168.90.120 -j DROP; sleep 60
node1# iptables -F; sleep 20
node1# pcs resource disable shop; crm_resource --wait; qemu-img convert -O raw /root/shop-backup.qcow2 /dev/sdb; pcs resource enable shop; sleep 30
node1# pcs property set stonith-enabled=true
node1# pcs resource meta shop requires=fencing
node1# pcs property set startup-fencing=false
