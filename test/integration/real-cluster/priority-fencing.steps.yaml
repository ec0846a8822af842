- checkpoint: cut-with-static-delay
  from: start
  do:
    - fault: {kind: link, network: internal, from: node1, to: node2, cut: true}
    - wait: 50
- checkpoint: cut-with-both-delays
  from: wrong/both-delays.sh
  # The same node was fenced. The real one had booted later, and still listed itself as UNCLEAN while it waited for a DC.
  differs:
    node2: rebooted members=1 quorate=No disconnected=1 unclean=node1
  do:
    - fault: {kind: link, network: internal, from: node1, to: node2, cut: true}
    - wait: 50
- checkpoint: solved
  from: solution.sh
  do:
    - wait: 5
- checkpoint: cut
  do:
    - fault: {kind: link, network: internal, from: node1, to: node2, cut: true}
    - wait: 50
- checkpoint: cut-after-move
  from: solution.sh
  do:
    - run: {machine: node1, command: pcs resource move database node1; pcs resource move web node2}
    - fault: {kind: link, network: internal, from: node1, to: node2, cut: true}
    - wait: 50
- checkpoint: power-loss-still-waiting
  from: solution.sh
  do:
    - run: {machine: node1, command: pcs resource move database node1; pcs resource move web node2}
    - powerOff: node1
    - wait: 14
- checkpoint: power-loss
  do:
    - wait: 60
