node2# lab answer predict both
host# virsh destroy node1
node2# pcs stonith confirm node1 --force
node2# crm_resource --wait
node2# reboot
node2# pcs quorum unblock --force
node2# sleep 5
