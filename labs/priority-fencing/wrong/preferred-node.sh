# The database returns to node2 whenever it is moved.
node1# lab answer predict node1
node1# pcs resource meta db priority=10
node1# pcs property set priority-fencing-delay=15s
node1# pcs stonith update fence pcmk_delay_base=
node1# pcs constraint location database prefers node2
