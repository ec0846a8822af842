nodes: [node1, node2, node3, node4]
faults: [exam site-lost]
show: [pcs dr config]
wrong:
  one-cluster:
    faults: [exam site-lost]
    fails: clusters
    says: when a site is lost, the other has only half of the votes, and no quorum
    seen:
      1-exam-site-lost: ['node3: Expected votes: 4', 'node3: Total votes: 2', 'node3: Quorate: No']
    differs:
      reason: By chance, the DC was a node of the lost site in the real run only. The survivors then take the other lost node, which is idle, for cleanly offline.
      lines:
        - '1-exam-site-lost: real node3: OFFLINE: [ node1.example.com ]'
        - '1-exam-site-lost: real node4: OFFLINE: [ node1.example.com ]'
        - '1-exam-site-lost: simulated node3: Node node1.example.com: UNCLEAN (offline)'
        - '1-exam-site-lost: simulated node4: Node node1.example.com: UNCLEAN (offline)'
