nodes: [node1, node2, node3, node4]
checkAfter: [node2# sleep 10]
faults: [kill node1 haproxy, power-off node1]
show: ["curl -sm 3 192.168.90.200 | sed 's/node[34]/served/'"]
