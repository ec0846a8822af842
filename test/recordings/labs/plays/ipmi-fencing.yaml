nodes: [node1, node2]
faults: [freeze node1, split node1]
