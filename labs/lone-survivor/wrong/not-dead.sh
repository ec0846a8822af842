# node1 still has the disk mounted when node2 mounts it.
node2# lab answer predict both
node2# pcs stonith confirm node1 --force; crm_resource --wait
host# virsh destroy node1
node2# reboot
node2# pcs quorum unblock --force; sleep 5
