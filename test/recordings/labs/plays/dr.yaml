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
    corrected: The election went both ways, and nothing was changed. In the first recording the DC was a node of the lost site, and the survivors took the other lost node for offline. In the second they took both for unclean, as in the simulator.
