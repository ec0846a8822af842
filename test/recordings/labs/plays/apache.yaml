kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults: [power-off node1, exam apart]
show: [curl -sm 5 192.168.90.254 192.168.90.210 | grep Hello]
wrong:
  finite-score:
    attempt: {replace: {score=-INFINITY: score=-1000}}
    faults: [exam apart]
    fails: apart
    says: a finite colocation score is only a preference
