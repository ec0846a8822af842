# One point does not outweigh the group's stickiness.
node1# lab answer predict none
node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 op monitor interval=10s clone
node1# pcs constraint location web rule score-attribute=pingd defined pingd
