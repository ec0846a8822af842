nodes: [node1, node2, node3]
faults: [power-off node2, repair, isolate node1]
differs:
  reason: By chance, the isolated node was the DC in the real run only. A node that is not the DC takes an idle node for cleanly offline when it loses it together with the DC.
  lines:
    - '3-isolate-node1: real node1: Node node2.example.com: UNCLEAN (offline)'
    - '3-isolate-node1: simulated node1: OFFLINE: [ node2.example.com ]'
wrong:
  not-enabled:
    attempt:
      replace: {' --enable --start': ' --start'}
    faults: [power-off node2, repair]
    fails: boot
    says: a node stays out after a reboot
    seen:
      2-repair: ['node2: rebooted', 'node1: Nodes: 2']
