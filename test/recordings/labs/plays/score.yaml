nodes: [node1, node2, node3, node4]
faults: [exam back]
wrong:
  order-only:
    attempt:
      replace: {colocation add B with A: order A then B}
    fails: together
    says: an order says only when, not where
    seen:
      solved: ['node1: A .*Started node1', 'node1: B .*Started node2']
