node1# pcs cluster stop --all
node1# pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=20
node1# pcs cluster start --all --wait=120
node1# pcs property set stonith-watchdog-timeout=10 --force
