node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 multiplier=1000 dampen=15s op monitor interval=10s clone
wait# 20
node1# pcs constraint location web rule score-attribute=ping defined pingd
wait# 20
