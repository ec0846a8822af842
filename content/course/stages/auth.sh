# Four nodes that node1 may set up, and no cluster.
# world: ready
node1-4# dnf -y --enablerepo=highavailability install fence-agents-virsh
node1# pcs host auth -u hacluster -p centos node1 node2 node3 node4
