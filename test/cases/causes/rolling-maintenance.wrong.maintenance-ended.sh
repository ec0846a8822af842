# The idea: node maintenance mode is what you use for maintenance.
node1# pcs status
node1# pcs constraint
node1# pcs resource clear web
node1# pcs node unstandby node3
node3# dnf -y update kernel && pcs node maintenance && reboot
node1# pcs status
node3# uname -r
node3# pcs cluster start --wait=120 && pcs node unmaintenance
node2# dnf -y update kernel && pcs node maintenance && reboot
node2# pcs cluster start --wait=120 && pcs node unmaintenance
node1# dnf -y update kernel && pcs node maintenance && reboot
node1# pcs cluster start --wait=120 && pcs node unmaintenance
node1# pcs status
wait# 20
