# In maintenance mode, nothing moves web away from a node that reboots.
node1# lab answer predict none
node1# pcs resource clear web; pcs node unstandby node3
node1# pcs property set maintenance-mode=true; dnf -y update kernel && reboot
