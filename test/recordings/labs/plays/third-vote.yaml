nodes: [node1, node2]
faults: [split node1, repair, power-off node1]
wrong:
  quorum-ignored:
    attempt: {append: node1# pcs property set no-quorum-policy=ignore}
    faults: [split node1]
    fails: safe
    says: both sides carry on as the cluster
    seen:
      1-split-node1: ['node1: 192.168.90.200', 'node2: 192.168.90.200']
