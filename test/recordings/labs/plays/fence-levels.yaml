nodes: [node1, node2]
faults: [power-off node1]
show: [pcs stonith level]
