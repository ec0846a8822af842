kernels: true
nodes: [node1, node2]
checkAfter: [node2# crm_resource --wait]
faults: [exam alone, exam reunited]
show: [findmnt -no TARGET /srv/orders, cat /srv/orders/1001.txt]
differedAtFirst: true
wrong:
  not-dead:
    checkAfter: [node2# pcs stonith confirm node1 --force; crm_resource --wait]
    fails: once
    says: node1 still had the disk mounted when the cluster, taking your word, mounted it on node2 too
    seen:
      step-2: ['node1: /srv/orders', 'node2: /srv/orders']
