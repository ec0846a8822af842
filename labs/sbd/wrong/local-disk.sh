# Each node watches a disk of its own, so no message arrives.
node1-2# pcs stonith sbd device setup device=/dev/vdb --force
node1# pcs stonith sbd enable device=/dev/vdb SBD_DELAY_START=yes
node1# pcs stonith create disk fence_sbd devices=/dev/vdb pcmk_delay_base='node1:5s;node2:0s'; sleep 5
