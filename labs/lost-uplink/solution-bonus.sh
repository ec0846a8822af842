# A fixed bonus for a node that reaches the gateway, under an attribute name of its own.
node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 name=uplink op monitor interval=10s clone
node1# lab answer predict none
node1# pcs constraint location web rule score=1000 uplink gt 0
