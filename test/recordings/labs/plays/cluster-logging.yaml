nodes: [node1, node2]
uncounted: true
faults: [exam node1]
show:
  - grep -o 'A processor failed' /var/log/cluster/membership.log | sort -u
  - grep -o 'state is now lost' /var/log/pacemaker/$(hostname -s).log | sort -u
corrected: The rolling restart raced with the sharing of the fencing history, about 5 s after a join. Real nodes kept the history in two runs, and simulated ones lost it, as a real cluster that stops sooner did. The lab now waits between the nodes.
