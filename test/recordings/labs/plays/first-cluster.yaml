nodes: [node1, node2, node3]
checkAfter: [host# ping -c 20 192.168.90.200]
faults: [exam failover]
references: {runs(ocf ip=192.168.90.200): node2}
