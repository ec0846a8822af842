nodes: [node1, node2]
faults: [exam race, repair]
