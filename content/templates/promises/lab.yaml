id: promises
title: A website that fails over
world: after-trio
machines: [node1, node2, node3, host]

# Goals tick while students work. A goal is met when its commands succeed.
goals:
  - id: page
    text: The site at 192.168.90.200 says Hello.
    succeeds: host# curl -fsSm 3 http://192.168.90.200/ | grep Hello

# "Test my cluster" tries each promise on every node, and again after a recovery and a restart.
promises:
  - served: 192.168.90.200
    oneHolder: 192.168.90.200
    succeeds: host# curl -fsSm 3 http://192.168.90.200/ | grep Hello
    under: [power-off, kill]
  - keepsGoals: all
    under: [restart]
