# "It must be back within two minutes."
# witness: node1# pcs property | grep watchdog-timeout
node1# sbd -d /dev/vdc create
node1# pcs stonith sbd enable device=/dev/vdc
node1# pcs cluster stop --all
node1# pcs cluster start --all --wait=180
node1# pcs stonith create pill fence_sbd devices=/dev/vdc pcmk_delay_base='node1:8s'
node1# sleep 20
node1# pcs stonith delete pill
node1# pcs cluster stop --all
node1# pcs quorum device add model net host=qdevice algorithm=ffsplit
node1# pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=35 SBD_DELAY_START=80
node1# pcs cluster start --all --wait=240
node1# pcs property set stonith-watchdog-timeout=50
