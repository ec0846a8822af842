# Fencing doesn't stop an administrator from starting a second copy.
node1# pcs property set stonith-enabled=true; pcs resource meta shop requires=
node2# virsh create /etc/pacemaker/shop.xml; sleep 30
node2# virsh destroy shop
node1# pcs resource disable shop; crm_resource --wait; qemu-img convert -O raw /root/shop-backup.qcow2 /dev/sdb; pcs resource enable shop; sleep 30
