# The rule depends on an attribute that a reboot removes.
node1# pcs resource create uplink ocf:pacemaker:ping host_list=192.168.90.1 dampen=15s clone
node1-2# attrd_updater -n armed -U 1
node1# pcs constraint location web rule score=-5000 pingd lt integer 1 and defined armed
