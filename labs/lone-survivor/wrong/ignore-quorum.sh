# node2 runs the service without quorum, as any lone node will from now on.
node2# lab answer predict both
host# virsh destroy node1
node2# pcs stonith confirm node1 --force
node2# sleep 10
node2# reboot
node2# pcs property set no-quorum-policy=ignore
node2# pcs stonith confirm node1 --force; sleep 10
