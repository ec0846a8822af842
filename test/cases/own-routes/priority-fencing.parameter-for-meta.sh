node1# pcs resource update db priority=10
node1# pcs resource update db priority=10 --force
node1# pcs property set priority-fencing-delay=15
node1# pcs stonith update fence pcmk_delay_base=
