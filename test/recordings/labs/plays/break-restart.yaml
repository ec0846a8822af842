nodes: [node1, node2]
checkAfter: [wait# 40]
wrong:
  cleanup-only:
    faults:
      - 'fault# {kind: process, machine: node2, resource: website, action: kill}'
      - wait# 20
      - 'fault# {kind: process, machine: node1, resource: website, action: kill}'
      - wait# 60
      - look
    fails: search
    says: web stays down
    seen:
      solved: ['website .*Started']
      look-5: ['node1: Online: \[ node1 node2 \]', 'website .*Stopped']
