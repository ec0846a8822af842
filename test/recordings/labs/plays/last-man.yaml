nodes: [node1, node2, node3, node4]
faults: [exam one-by-one, repair, exam at-once]
wrong:
  no-tie-breaker:
    faults: [exam one-by-one]
    fails: one-by-one
    says: it stops at two, because one vote of two is a tie and no majority
    seen:
      1-exam-one-by-one: ['node1: Expected votes: 2', 'node1: Quorate: No']
