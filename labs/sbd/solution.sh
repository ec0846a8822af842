node1# pcs stonith sbd device setup device=/dev/vdc --force
node1# pcs stonith sbd enable device=/dev/vdc SBD_DELAY_START=yes
# Precaution: pcs asks for a restart, so that Pacemaker starts with sbd already running.
node1# pcs cluster stop --all
node1# pcs cluster start --all --wait=120
node1# pcs stonith create disk fence_sbd devices=/dev/vdc pcmk_delay_base='node1:5s;node2:0s'
node1# sleep 5
host# lab answer predict none
node1# pcs stonith delete disk
node1# pcs cluster stop --all
node1# pcs quorum device add timeout=4000 sync_timeout=12000 model net host=qdevice algorithm=ffsplit
node1# pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=15 SBD_DELAY_START=45
node1# pcs cluster start --all --wait=180
node1# pcs property set stonith-watchdog-timeout=30
