# node3 has rebooted but not rejoined when node2 goes down.
node1# lab answer predict none
node1# pcs resource clear web; pcs node unstandby node3
node3# dnf -y update kernel && pcs node standby --wait && reboot
node2# dnf -y update kernel && pcs node standby --wait && reboot
node3# pcs cluster start --wait=120 && pcs node unstandby --wait
node2# pcs cluster start --wait=120 && pcs node unstandby --wait
