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
    differedAtFirst: true
    caveat: The outcome depends on which node is elected DC, and real elections went both ways. If the DC is at the lost site, the survivors take the other lost node for offline. In the simulator they take both for unclean.
