nodes: [node1, node2, node3, node4]
faults: [power-off node3]
show: ["grep -E 'name|nodeid' /etc/corosync/corosync.conf | tr -d '\\n'; echo"]
wrong:
  only-stopped:
    attempt: {without: node3.example.com, append: node1# pcs cluster stop node3.example.com}
    faults: [power-off node4]
    fails: node3-removed
    says: its vote is still expected, which leaves the cluster less to spare for a failure
    seen:
      1-power-off-node4: ['node1: Expected votes: 4', 'node1: Quorate: No']
