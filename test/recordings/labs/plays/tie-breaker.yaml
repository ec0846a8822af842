nodes: [node1, node2, node3, node4]
faults: ['split node3,node4', repair, exam wrong-half]
