kernels: true
nodes: [node1, node2]
checkAfter: [node2# sleep 10]
faults: [exam alone, exam reunited]
show: [findmnt -no TARGET /srv/orders, cat /srv/orders/1001.txt]
differs:
  reason: Ten seconds after the confirmation, the slower real node was still starting Apache. It ran at the next checkpoint.
  lines:
    - 'step-4: real node2: website (ocf:heartbeat:apache): Starting node2'
    - 'step-4: simulated node2: website (ocf:heartbeat:apache): Started node2'
wrong:
  not-dead:
    checkAfter: [node2# pcs stonith confirm node1 --force; sleep 10]
    fails: once
    says: node1 still had the disk mounted when the cluster, taking your word, mounted it on node2 too
