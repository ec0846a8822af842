nodes: [node1, node2, node3]
# Each attempt with the old password hangs for a minute.
patience: 180
faults: [freeze node3]
wrong:
  confirm:
    faults: [repair, freeze node3]
    fails: device
    says: the next failure will block recovery in the same way
    seen:
      2-freeze-node3: ['node1: Node node3.example.com: UNCLEAN', 'node1: web .*Started node3']
