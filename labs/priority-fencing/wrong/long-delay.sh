# A node that has really died is fenced ten minutes late too.
node1# lab answer predict node1
node1# pcs resource meta db priority=10
node1# pcs property set priority-fencing-delay=10min
node1# pcs stonith update fence pcmk_delay_base=
