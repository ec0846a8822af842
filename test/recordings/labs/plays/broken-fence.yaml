nodes: [node1, node2, node3]
# Each attempt with the old password hangs for a minute.
patience: 180
faults: [freeze node3]
