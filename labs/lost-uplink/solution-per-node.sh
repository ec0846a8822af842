# One ping resource for each node instead of a clone.
node1# for n in 1 2; do pcs resource create p$n ocf:pacemaker:ping host_list=192.168.90.1 multiplier=1000 dampen=15s op monitor interval=10s --disabled --force; done
# Precaution: each resource must keep measuring on its own node.
node1# for n in 1 2; do pcs constraint location p$n avoids node$((3-n)); done
node1# for n in 1 2; do pcs resource enable p$n; done
node1# sleep 30
node1# pcs constraint location web rule score-attribute=pingd defined pingd
node1# sleep 10
node1# lab answer predict none
