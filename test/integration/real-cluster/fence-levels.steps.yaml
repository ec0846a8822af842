- checkpoint: power-loss-without-levels
  from: start
  do:
    - powerOff: node1
    - wait: 75
- checkpoint: solved
  from: solution.sh
  do:
    - wait: 5
    - run: {machine: node1, command: pcs stonith level}
- checkpoint: power-loss
  do:
    - powerOff: node1
    - wait: 75
- checkpoint: fenced-with-silent-bmc
  from: solution.sh
  do:
    - wait: 5
    - fault: {kind: fence, machine: node2, state: fails}
    - run: {machine: node1, command: pcs stonith fence node2}
    - wait: 60
- checkpoint: split-with-a-level-for-each-pdu
  from: wrong/level-for-each-pdu.sh
  do:
    - fault: {kind: fence, machine: node1, state: fails}
    - fault: {kind: fence, machine: node2, state: fails}
    - fault: {kind: link, network: internal, from: node1, to: node2, cut: true}
    - wait: 75
