# Four nodes without fencing, so that votes alone decide, and a machine that could give one more.
# world: qdevice
node1# pcs host auth -u hacluster -p centos node1 node2 node3 node4
node1# pcs cluster setup quartet node1 node2 node3 node4 --start --wait=120
node1# pcs property set stonith-enabled=false
