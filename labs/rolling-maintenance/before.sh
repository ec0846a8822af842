# The last maintenance left a ban and a standby behind, and the cluster is started by hand.
node1# pcs cluster disable --all; pcs resource ban web node2; pcs node standby node3 --wait
