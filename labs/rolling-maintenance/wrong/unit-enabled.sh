# Apache isn't running after the reboot, so the student enables its unit on each node. The next reboot starts a second copy.
node1# pcs resource clear web; pcs node unstandby node3
node3# dnf -y update kernel && pcs node standby --wait && reboot
node3# systemctl enable httpd; pcs cluster start --wait=120 && pcs node unstandby --wait
node2# dnf -y update kernel && pcs node standby --wait && reboot
node2# systemctl enable httpd; pcs cluster start --wait=120 && pcs node unstandby --wait
node1# dnf -y update kernel && pcs node standby --wait && reboot
node1# systemctl enable httpd; pcs cluster start --wait=120 && pcs node unstandby --wait
