nodes: [node1, node2]
uncounted: true
faults: [exam node1]
show:
  - grep -o 'A processor failed' /var/log/cluster/membership.log | sort -u
  - grep -o 'state is now lost' /var/log/pacemaker/$(hostname -s).log | sort -u
differs:
  reason: It is a race. Nodes share their fencing history about 5 s after a join, and the rolling restart stops the second node at about that time. Real nodes kept the history in both recordings, and lost it in the same restart of a cluster that stops sooner, as the simulated ones do.
  lines:
    - 'solved: real node1: fenced "node2"'
    - 'solved: real node2: fenced "node2"'
