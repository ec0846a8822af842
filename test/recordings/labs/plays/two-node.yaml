nodes: [node1, node2]
faults: [power-off node1]
