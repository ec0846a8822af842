nodes: [node1, node2, node3, node4]
faults: ['split node3,node4', repair, exam wrong-half]
wrong:
  votes:
    faults: ['split node3,node4']
    fails: option
    says: after an even split neither has
    seen:
      1-split-node3-node4: ['node1: Quorate: No', 'node3: Quorate: No']
