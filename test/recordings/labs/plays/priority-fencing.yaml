nodes: [node1, node2]
faults: [exam race]
references: {spare(database): node1}
wrong:
  other-favourite:
    faults: [exam swapped]
    references: {spare(database): node1, runs(database): node2}
    fails: swapped
    says: that delay stays with node2 when the database moves
    seen:
      1-exam-swapped: ['node1: fenced once', 'node2: up']
