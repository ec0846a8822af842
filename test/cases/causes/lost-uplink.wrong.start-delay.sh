# The ping monitor gets a start delay of an hour, so after a restart connectivity isn't measured.
# witness: node1# pcs resource config gateway | grep -q start-delay
node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 multiplier=1000 dampen=15s op monitor interval=10s clone; sleep 40; pcs constraint location web rule score-attribute=pingd defined pingd; pcs resource update gateway op monitor interval=10s timeout=60s start-delay=1h; sleep 20
