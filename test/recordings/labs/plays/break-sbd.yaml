kernels: true
differedAtFirst: true
nodes: [node1, node2, node3, node4]
checkAfter: [wait# 25]
faults:
  - &kill 'fault# {kind: process, machine: node2, name: corosync, action: kill}'
  - wait# 2
  - &cut 'fault# {kind: link, from: node2, to: node4, cut: true}'
  - wait# 150
  - look
standIns:
  - setup: systemctl enable pcsd
wrong:
  stonith-timeout:
    faults: [*kill, wait# 2, *cut, wait# 25, look]
    fails: search
    says: SBD reports success as soon as `msgwait` has passed
    seen:
      # The second fencing has succeeded, but node2 hasn't been reset again.
      look-5: ['node2: fenced 2 times', 'node1: OFFLINE: \[ node2', 'node2: up$']
