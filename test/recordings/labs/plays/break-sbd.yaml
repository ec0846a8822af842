kernels: true
nodes: [node1, node2, node3, node4]
checkAfter: [wait# 25]
faults:
  - &kill 'fault# {kind: process, machine: node2, name: corosync, action: kill}'
  - wait# 2
  - &cut 'fault# {kind: link, from: node2, to: node4, cut: true}'
  - wait# 60
  - look
wrong:
  stonith-timeout:
    faults: [*kill, wait# 2, *cut, wait# 25, look]
    fails: search
    says: SBD reports success as soon as `msgwait` has passed
