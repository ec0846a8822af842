kernels: true
differedAtFirst: true
caveat: The set-up writes on both nodes at once. If node2 writes 70 s after node1, real XFS refuses that write, and other orders are lost than the lab says.
nodes: [node1, node2, node4]
faults: [power-off node1]
show:
  - grep -rsa . /srv/orders | sort
  - tar -tf /root/backup.tar
wrong:
  whole-backup:
    attempt: {replace: {tar -xf: rm /srv/orders/*; tar -xf, /srv/orders 1002.txt: /srv/orders}}
    fails: found
    says: this one lacks the orders that node2 took, and now they are lost too
    seen:
      start: [order 1003, order 1005]
      solved: [order 1002]
    unseen:
      solved: [order 1003, order 1005]
