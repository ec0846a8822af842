# One node may start alone, the cluster starts at boot, and a firewall change cuts the nodes off from each other.
node1# pcs cluster stop --all; pcs quorum update wait_for_all=0; pcs cluster enable --all; pcs cluster start --all --wait=120
node1-2# firewall-cmd --permanent --remove-service=high-availability
node1-2# firewall-cmd --reload
