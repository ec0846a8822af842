# The priority goes to the web server, not to the database.
node1# pcs resource meta database-db priority=10
node1# pcs resource meta web priority=10
node1# pcs property set priority-fencing-delay=15
node1# pcs stonith update fence pcmk_delay_base=
