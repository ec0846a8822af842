kernels: true
nodes: [node1, node2, node3]
faults: [split node3, repair]
show: [systemctl is-active sbd]
wrong:
  not-trusted:
    attempt: {without: stonith-watchdog}
    faults: ['fault# {kind: split, island: [node3]}', wait# 120, look]
    fails: trust
    says: the others get no word of that, and wait for ever
    seen:
      look-3: ['node3: rebooted', 'node1: Node node3.*: UNCLEAN', 'node1: web .*Started node3']
