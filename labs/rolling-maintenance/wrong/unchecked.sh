# With node2 banned and node3 in standby, web has nowhere to go.
node1# lab answer predict none
node1# dnf -y update kernel && pcs node standby --wait && reboot
node1# pcs resource clear web; pcs node unstandby node3
node1# pcs cluster start --wait=120 && pcs node unstandby --wait
