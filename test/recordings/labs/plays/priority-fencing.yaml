nodes: [node1, node2]
faults: [exam race]
references: {spare(database): node1}
