nodes: [node1, node2, node3]
faults: [power-off node2]
