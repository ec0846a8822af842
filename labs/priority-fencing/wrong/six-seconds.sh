# The fixed delay is a second over the limit.
node1# lab answer predict node1
node1# pcs resource meta db priority=10
node1# pcs property set priority-fencing-delay=15s
node1# pcs stonith update fence pcmk_delay_base=6s
