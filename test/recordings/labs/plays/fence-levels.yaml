nodes: [node1, node2]
faults: [power-off node1]
show: [pcs stonith level]
wrong:
  level-for-each-pdu:
    faults: [exam hang]
    references: {runs(web): node1}
    fails: hang
    says: the server runs on through its other supply, while the level reports success
    seen:
      1-exam-hang: ['node1: frozen', 'node1: fenced once', 'node2: 192.168.90.200']
