nodes: [node1, node2]
checkAfter: [wait# 40]
wrong:
  still-long:
    faults:
      - 'fault# {kind: power, machine: node1, action: reboot}'
      - wait# 8
      - 'fault# {kind: power, machine: node1, action: off}'
      - wait# 120
      - look
    fails: search
    says: web stays down
    seen:
      look-5: ['node2: Quorate: Yes', 'website .*Stopped']
