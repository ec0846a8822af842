# This limits how long fencing may take, and makes it wait no longer.
fault# {kind: process, machine: node2, name: corosync, action: kill}
wait# 2
fault# {kind: link, from: node2, to: node4, cut: true}
wait# 25
fault# {kind: heal}
wait# 90
node1# pcs property set stonith-timeout=120
