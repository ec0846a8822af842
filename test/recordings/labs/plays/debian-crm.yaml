nodes: [node1, node2]
faults: [split node1]
