nodes: [node1, node2, node3]
faults: [power-off node2, repair, isolate node1]
corrected: The election went both ways, and nothing was changed. In the first recording the isolated node was the DC, and took both others for unclean. In the second it was not, and took the idle one for offline, as in the simulator.
wrong:
  not-enabled:
    attempt:
      replace: {' --enable --start': ' --start'}
    faults: [power-off node2, repair]
    fails: boot
    says: a node stays out after a reboot
    seen:
      2-repair: ['node2: rebooted', 'node1: Nodes: 2']
