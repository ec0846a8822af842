# The attribute has its own name and is used as the score.
node1# pcs resource create uplink ocf:pacemaker:ping name=gw host_list=192.168.90.1 multiplier=5000 dampen=15s op monitor interval=10s clone
node1# pcs constraint location web rule score-attribute=gw defined gw
