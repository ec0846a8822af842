nodes: [node1, node2]
faults: [power-off node1]
wrong:
  tie-breaker:
    faults: [power-off node1]
    fails: web-failover
    says: the other node loses quorum when the favoured one dies
    seen:
      1-power-off-node1: ['node2: Quorate: No']
    unseen:
      1-power-off-node1: ['node2: 192.168.90.250']
