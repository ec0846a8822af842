id: kdump-port
format: 9
title: The port of fence_kdump
world: after-practice-pair
machines: [node1, node2]
goals:
  - id: device
    text: A fence_kdump device runs.
    checks: [{running: fence_kdump}]
