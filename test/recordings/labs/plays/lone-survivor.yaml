kernels: true
nodes: [node1, node2]
checkAfter: [node2# sleep 10]
faults: [exam alone, exam reunited]
show: [findmnt -no TARGET /srv/orders, cat /srv/orders/1001.txt]
wrong:
  not-dead:
    checkAfter: [node2# pcs stonith confirm node1 --force; sleep 10]
    fails: once
    says: node1 still had the disk mounted when the cluster, taking your word, mounted it on node2 too
