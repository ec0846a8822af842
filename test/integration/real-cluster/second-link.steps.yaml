- checkpoint: cut-with-one-link
  from: start
  do:
    - fault: {kind: link, network: internal, from: node1, to: node2, cut: true}
    - wait: 45
- checkpoint: solved
  from: solution.sh
  do:
    - wait: 10
- checkpoint: first-link-cut
  do:
    - fault: {kind: link, network: internal, from: node1, to: node2, cut: true}
    - wait: 20
- checkpoint: client-cable-pulled
  do:
    - fault: {kind: heal}
    - wait: 10
    - unplug: node1 eth1
    - wait: 30
- checkpoint: second-link-cut
  do:
    - fault: {kind: heal}
    - wait: 10
    - fault: {kind: link, network: heartbeat, from: node1, to: node2, cut: true}
    - wait: 20
- checkpoint: both-links-cut
  do:
    - fault: {kind: link, network: internal, from: node1, to: node2, cut: true}
    - wait: 45
