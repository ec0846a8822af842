nodes: [node1, node2]
uncounted: true
faults: [exam node1]
show:
  - grep -o 'A processor failed' /var/log/cluster/membership.log | sort -u
  - grep -o 'state is now lost' /var/log/pacemaker/$(hostname -s).log | sort -u
differedAtFirst: true
caveat: A rolling restart races with the sharing of the fencing history, so the lab waits between the nodes. Without that wait, simulated nodes lost the history, and real ones kept it unless they stopped sooner.
