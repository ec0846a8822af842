# From now on, a node that boots alone has quorum.
node2# lab answer predict both
host# virsh destroy node1
node2# pcs stonith confirm node1 --force
node2# sleep 10
node2# sed -i 's/two_node: 1/&\n    wait_for_all: 0/' /etc/corosync/corosync.conf
node2# reboot
node2# pcs stonith confirm node1 --force; sleep 10
