nodes: [node1, node2, node3, node4]
faults: [exam back]
