# The fixed delay of 15 seconds outlasts the new one.
node1# lab answer predict node1
node1# pcs resource meta db priority=10
node1# pcs property set priority-fencing-delay=10s
