kernels: true
differedAtFirst: true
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
    seen:
      solved: ['failed: .*pcs cluster start', 'node1: activating', 'node2: activating']
    unseen:
      solved: [Online]
    differs:
      reason: >-
        The real sbd logged that it distrusts the quorum device, and was still starting after 80 s, without Pacemaker. The simulated one had already failed.
        And the real cluster, which had no fence device left, didn't stop the website when it was stopped. The simulated website was gone.
      lines:
        - 'solved: real node1: 192.168.90.200/24'
        - 'solved: real node1: activating'
        - 'solved: real node1: node1.example.com'
        - 'solved: real node2: activating'
        - 'solved: real node2: node1.example.com'
        - 'solved: simulated node1: failed'
        - 'solved: simulated node2: failed'
