# The gateway's score is too small to move anything. Only a pulled cable does.
node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 op monitor interval=10s clone
node1# lab answer predict none
node1# pcs constraint location web rule score-attribute=pingd defined pingd
node1# pcs resource create link ocf:heartbeat:ethmonitor interface=eth1 op monitor interval=10s clone
node1# sleep 30; pcs constraint location web rule score=-INFINITY ethmonitor-eth1 ne 1
