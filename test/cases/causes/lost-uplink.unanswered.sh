# All is right, but the question isn't answered.
node1# pcs resource create net ocf:pacemaker:ping host_list=192.168.90.1 multiplier=1000 dampen=15s op monitor interval=10s clone
node1# pcs constraint location web rule score=INFINITY pingd lt 1
node1# pcs constraint delete location-web; pcs constraint location web rule score-attribute=pingd defined pingd
