# A clean shutdown moves the service too, and an enabled cluster rejoins by itself.
node1# lab answer predict none
node1# pcs resource clear web
node1# pcs node unstandby node3
node1# pcs cluster enable --all
node1-3# dnf -y update kernel
node1-3# reboot
