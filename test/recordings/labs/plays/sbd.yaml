kernels: true
rigCorrected: At first the watchdog had `nowayout` set, and reset the nodes when the cluster stopped.
nodes: [node1, node2]
checkAfter: [node1# sleep 5]
recovery: 90
# The trial `crash`.
faults: ['fault# {kind: power, machine: node1, action: off}', wait# 10, repair]
show: [systemctl is-active sbd, curl -sm 5 192.168.90.200]
wrong:
  default-sync-timeout:
    fails: diskless
    says: sbd refuses to start
