# The rule holds only for node1.
node1# pcs resource create uplink ocf:pacemaker:ping host_list=192.168.90.1 clone
node1# pcs constraint location web rule score=-5000 pingd lt integer 1 and '#uname' eq node1
