nodes: [node1, node2, node3, node4]
faults: [power-off node3, exam nowhere]
show: ["ss -ltn | grep -o '[0-9.*]*:3306 '"]
wrong:
  address-twice:
    fails: address
    says: two resources now manage one address, and may put it on two nodes
    seen:
      solved: ['node3: 192.168.90.210/24', 'node[124]: 192.168.90.210/24']
  address-last:
    attempt:
      replace: {order mysql_vip then mysql_srv: order mysql_srv then mysql_vip}
    fails: address
    says: MySQL binds to that address, and can't start without it
    obstacle: The rig has MariaDB in place of MySQL, and that starts without its address. MySQL 8.0.33, started by hand, refuses as the card says.
