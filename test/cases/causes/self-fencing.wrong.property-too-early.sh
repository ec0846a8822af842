# The property is refused before sbd runs, and isn't set again.
node1# pcs property set stonith-watchdog-timeout=10
node1# pcs cluster stop --all
node1# pcs stonith sbd enable
node1# pcs cluster start --all --wait=120
