node1# pcs resource clear web
# Precaution: begin with every node able to take over.
node1# pcs node unstandby node3
node3# dnf -y update kernel
# Precaution: the node reboots only once its resources have left.
node3# pcs node standby --wait && reboot
node1# lab answer predict none
node3# pcs cluster start --wait=120
node3# pcs node unstandby --wait
node2# dnf -y update kernel
# Precaution: the node reboots only once its resources have left.
node2# pcs node standby --wait && reboot
node2# pcs cluster start --wait=120
node2# pcs node unstandby --wait
node1# dnf -y update kernel
# Precaution: the node reboots only once its resources have left.
node1# pcs node standby --wait && reboot
node1# pcs cluster start --wait=120
node1# pcs node unstandby --wait
