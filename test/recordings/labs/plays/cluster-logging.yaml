nodes: [node1, node2]
faults: [exam node1]
show:
  - grep -o 'A processor failed' /var/log/cluster/membership.log | sort -u
  - grep -o 'state is now lost' /var/log/pacemaker/$(hostname -s).log | sort -u
differs:
  reason: After the rolling restart, only the real nodes still list the earlier fencing. Simulated nodes share their history 5 s after a join, and the solution's commands take less time here.
  lines:
    - 'solved: real node1: fenced "node2"'
    - 'solved: real node2: fenced "node2"'
