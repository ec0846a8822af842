# The sender stops waiting before a hung node's watchdog has fired.
node1# pcs stonith sbd device setup device=/dev/vdc watchdog-timeout=10 msgwait-timeout=3 --force
node1# pcs stonith sbd enable device=/dev/vdc SBD_DELAY_START=yes
node1# pcs cluster stop --all; pcs cluster start --all --wait=120
node1# pcs stonith create disk fence_sbd devices=/dev/vdc pcmk_delay_base='node1:5s;node2:0s'; sleep 5
