nodes: [node1, node2]
checkAfter: [wait# 90]
solutionFailed: true
differedAtFirst: true
wrong:
  longer-wait:
    faults:
      - 'fault# {kind: process, machine: node2, name: corosync, action: kill}'
      - wait# 3
      - 'fault# {kind: power, machine: node1, action: reset}'
      - wait# 90
      - look
    fails: search
    says: a node whose corosync has died doesn't appear, and may still be running the service
    seen:
      look-5: ['node1: 192.168.90.200', 'node2: 192.168.90.200']
