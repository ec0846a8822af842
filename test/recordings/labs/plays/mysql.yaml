nodes: [node1, node2, node3, node4]
faults: [power-off node3, exam nowhere]
show: ["ss -ltn | grep -o '[0-9.*]*:3306 '"]
wrong:
  address-twice:
    fails: address
    says: two resources now manage one address, and may put it on two nodes
    seen:
      solved: ['node3: 192.168.90.210/24', 'node[124]: 192.168.90.210/24']
