node1# pcs resource clear web; pcs node unstandby node3
node3# dnf -y update kernel && pcs node standby --wait && pcs cluster stop && pcs cluster start --wait=120 && pcs node unstandby --wait
node2# dnf -y update kernel && pcs node standby --wait && pcs cluster stop && pcs cluster start --wait=120 && pcs node unstandby --wait
node1# dnf -y update kernel && pcs node standby --wait && pcs cluster stop && pcs cluster start --wait=120 && pcs node unstandby --wait
node3# reboot
node3# pcs cluster start --wait=120
wait# 20
node2# reboot
node2# pcs cluster start --wait=120
wait# 20
node1# pcs resource move web node1
wait# 20
