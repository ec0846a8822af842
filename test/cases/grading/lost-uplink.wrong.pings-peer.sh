# The nodes ping themselves too, so the attribute never falls to 0.
node1# pcs resource create uplink ocf:pacemaker:ping host_list='192.168.90.1 127.0.0.1' clone
node1# pcs constraint location web rule score=-5000 pingd lt integer 1
