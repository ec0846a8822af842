nodes: [node1, node2, node3, node4]
faults: [power-off node3]
show: ["grep -E 'name|nodeid' /etc/corosync/corosync.conf | tr -d '\\n'; echo"]
