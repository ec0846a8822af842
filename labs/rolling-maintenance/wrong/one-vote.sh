# Lowering the expected votes keeps node1 quorate, with no second node behind it.
node1# lab answer predict none
node1# pcs resource clear web; pcs node unstandby node3
node3# dnf -y update kernel && pcs node standby --wait && reboot
node1# sleep 3; pcs quorum expected-votes 2
node2# dnf -y update kernel && pcs node standby --wait && reboot
node1# sleep 3; pcs quorum expected-votes 1
