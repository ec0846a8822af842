kernels: true
solutionFailed: true
differedAtFirst: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults: [power-off node1]
show: [curl -sm 5 192.168.90.254 | grep 'Hello Apache']
wrong:
  local-page:
    faults: [power-off node1]
    fails: page
    says: Apache reads them from its document root, which isn't on that volume
    seen:
      solved: ['node4: Hello Apache']
      1-power-off-node1: ['website .*Started node3']
    unseen:
      1-power-off-node1: [Hello Apache]
