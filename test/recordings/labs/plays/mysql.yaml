nodes: [node1, node2, node3, node4]
faults: [power-off node3, exam nowhere]
show: ["ss -ltn | grep -o '[0-9.*]*:3306 '"]
wrong:
  address-last:
    attempt:
      replace: {order mysql_vip then mysql_srv: order mysql_srv then mysql_vip}
    fails: address
    says: MySQL binds to that address, and can't start without it
    seen:
      solved: ['mysql_srv .*(Stopped|FAILED)']
    unseen:
      solved: [':3306']
