# This also starts the service, and the next split brain too.
node2# lab answer predict both
host# virsh destroy node1
node2# pcs property set stonith-enabled=false; sleep 10
node2# reboot
node2# pcs quorum unblock --force; sleep 5
