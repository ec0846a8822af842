# The device's delay is hidden in the agent's own parameter.
node1# pcs resource meta db priority=100; pcs property set priority-fencing-delay=20
node1# pcs stonith update fence pcmk_delay_base= delay=9
