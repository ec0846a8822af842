kernels: true
nodes: [node1, node2, node3]
faults: [split node3, repair]
show: [systemctl is-active sbd]
