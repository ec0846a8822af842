# The rule works today, and no longer in two days.
node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 multiplier=1000 dampen=15s op monitor interval=10s clone
node1# lab answer predict none
node1# pcs constraint location web rule score-attribute=pingd defined pingd and date lt $(date -d '+2 days' +%F)
