# Fencing doesn't stop an administrator from starting a second copy.
node1# pcs property set stonith-enabled=true
node1# pcs resource meta shop requires=
node2# virsh create /etc/pacemaker/shop.xml
node2# sleep 30
node2# virsh destroy shop
node1# pcs resource disable shop
node1# crm_resource --wait
node1# qemu-img convert -O raw /root/shop-backup.qcow2 /dev/sdb
node1# pcs resource enable shop
node1# sleep 30
