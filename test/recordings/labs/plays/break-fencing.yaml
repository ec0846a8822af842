nodes: [node1, node2]
checkAfter: [wait# 40, wait# 90]
