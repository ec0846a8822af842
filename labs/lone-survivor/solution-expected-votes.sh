# Lowering the expected votes ends the wait too. The missing node must then be confirmed separately.
node2# lab answer predict both
host# virsh destroy node1
node2# stonith_admin --confirm node1
node2# crm_resource --wait
node2# reboot
node2# pcs quorum expected-votes 1
node2# stonith_admin --confirm node1
node2# sleep 5
