# The watchdog timeout was raised for a slow SAN, and msgwait was not.
node1-3# dnf -y --enablerepo=highavailability install sbd fence-agents-sbd
node1# pcs cluster enable --all; pcs stonith delete kvm
node1# pcs stonith sbd device setup device=/dev/sdb watchdog-timeout=30 msgwait-timeout=10 --force
node1# pcs stonith sbd enable device=/dev/sdb SBD_WATCHDOG_TIMEOUT=30 SBD_DELAY_START=yes
node1# pcs cluster stop --all; pcs cluster start --all --wait=200
node1# pcs stonith create disk fence_sbd devices=/dev/sdb --wait; pcs resource defaults update resource-stickiness=100
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --wait
