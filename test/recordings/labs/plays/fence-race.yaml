nodes: [node1, node2]
faults: [exam race, repair]
wrong:
  delay-for-node2:
    attempt: {from: wrong/no-delay.sh, append: node1# pcs stonith update kill-node2 pcmk_delay_base=5s}
    faults: [exam race]
    fails: head-start
    says: node1 has to wait, and node2 strikes first
    seen:
      1-exam-race: ['node1: fenced once', 'node2: up']
