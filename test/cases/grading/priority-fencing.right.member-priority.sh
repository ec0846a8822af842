# Only db has a priority, and the device keeps a short random delay.
node1# pcs resource meta db priority=100; crm_attribute -n priority-fencing-delay -v 20000ms
node1# pcs stonith update fence pcmk_delay_base= pcmk_delay_max=3
