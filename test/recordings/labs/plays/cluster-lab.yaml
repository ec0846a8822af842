nodes: [node1, node2, node3]
faults: [power-off node2, repair, isolate node1]
differedAtFirst: true
caveat: The outcome depends on which node is elected DC, and real elections went both ways. An isolated DC takes both other nodes for unclean. In the simulator the isolated node is not the DC, and takes the idle one for offline.
wrong:
  not-enabled:
    attempt:
      replace: {' --enable --start': ' --start'}
    faults: [power-off node2, repair]
    fails: boot
    says: a node stays out after a reboot
    seen:
      2-repair: ['node2: rebooted', 'node1: Nodes: 2']
