# This address answers over eth0, which the clients do not use.
node1# lab answer predict none
node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.122.1 multiplier=1000 op monitor interval=10s clone
node1# pcs constraint location web rule score-attribute=pingd defined pingd
