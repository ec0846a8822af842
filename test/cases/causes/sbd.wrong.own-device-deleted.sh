node1# pcs stonith sbd device setup device=/dev/vdb --force
node2# pcs stonith sbd device setup device=/dev/vdb --force
node1# pcs stonith sbd enable device=/dev/vdb SBD_DELAY_START=yes
node1# pcs cluster stop --all; pcs cluster start --all --wait=120
node1# pcs stonith create poison fence_sbd devices=/dev/vdb pcmk_delay_base='node1:5s;node2:0s'
node1# pcs stonith sbd device setup device=/dev/vdc --force; pcs stonith sbd enable device=/dev/vdc SBD_DELAY_START=yes; pcs cluster stop --all; pcs cluster start --all --wait=120; pcs stonith update poison devices=/dev/vdc
node1# pcs quorum device add timeout=4000 sync_timeout=12000 model net host=qdevice algorithm=ffsplit
node1# pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=15 SBD_DELAY_START=45
node1# pcs cluster stop --all
node1# pcs cluster start --all --wait=180
node1# pcs stonith delete poison
