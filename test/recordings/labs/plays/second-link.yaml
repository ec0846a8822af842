nodes: [node1, node2]
faults: [link node1 internal, split node1]
