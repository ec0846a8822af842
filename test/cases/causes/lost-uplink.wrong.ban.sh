# The ban stops the site when the gateway ignores pings. With `lt 0` that trial passes, but only because the rule never applies.
node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 multiplier=1000 dampen=15s op monitor interval=10s clone
node1# pcs constraint location web rule score=-INFINITY not_defined pingd or pingd lt 1
