# sbd's own command writes the header, and the quorum device keeps its default timeouts.
node1# sbd -d /dev/vdc -1 10 -4 20 create
node1# pcs stonith sbd enable device=/dev/vdc
# Precaution: pcs asks for a restart, so that Pacemaker starts with sbd already running.
node1# pcs cluster stop --all
node1# pcs cluster start --all --wait=120
node1# for n in node1:5 node2:0; do pcs stonith create sbd-${n%:*} fence_sbd devices=/dev/vdc pcmk_host_list=${n%:*} pcmk_delay_base=${n#*:}; done
node1# sleep 5
host# lab answer predict none
node1# pcs stonith delete sbd-node1
node1# pcs stonith delete sbd-node2
node1# pcs quorum device add model net host=qdevice algorithm=lms
node1# pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=35 SBD_DELAY_START=80
node1# pcs cluster stop --all
node1# pcs cluster start --all --wait=180
node1# pcs property set stonith-watchdog-timeout=70 stonith-timeout=90
