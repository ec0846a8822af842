id: notes
format: 11
title: Notes
world: bare
machines: [node1]
tolerated: all
goals:
  - {id: one, text: one, succeeds: node1# test -f /root/one}
  - {id: two, text: two, succeeds: node1# test -f /root/two}
