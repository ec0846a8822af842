kernels: true
solutionFailed: true
differedAtFirst: true
nodes: [node1, node2]
faults:
  - node1# echo '1 lamp' > /var/www/html/orders/1002; sync
  - power-off node1
show:
  - drbdadm role r0 | cut -d/ -f1
  - drbdadm cstate r0
  - drbdadm dstate r0
  - grep -rs . /var/www/html/orders | sort
  - curl -sm 20 192.168.90.200/orders/1001
wrong:
  after-start:
    faults: [power-off node1]
    show:
      - drbdadm role r0 | cut -d/ -f1
      - crm_failcount -q -G -r fs | grep -x INFINITY
    fails: site
    says: it starts as a Secondary, and promotion is a separate, later action
    seen:
      1-power-off-node1: ['node2: Primary', 'node2: INFINITY', 'fs .*Stopped']
    differs:
      reason: The real mount came before the promotion, and failed. The lab's DRBD 9 promotes a device that is opened, and DRBD 8.4 doesn't.
      lines:
        - '1-power-off-node1: real node1: fs (ocf:heartbeat:Filesystem): Stopped'
        - '1-power-off-node1: real node1: vip (ocf:heartbeat:IPaddr2): Stopped'
        - '1-power-off-node1: real node1: website (ocf:heartbeat:apache): Stopped'
        - '1-power-off-node1: real node1: INFINITY'
        - '1-power-off-node1: real node2: fs (ocf:heartbeat:Filesystem): Stopped'
        - '1-power-off-node1: real node2: vip (ocf:heartbeat:IPaddr2): Stopped'
        - '1-power-off-node1: real node2: website (ocf:heartbeat:apache): Stopped'
        - '1-power-off-node1: real node2: INFINITY'
        - '1-power-off-node1: simulated node1: fs (ocf:heartbeat:Filesystem): Started node2.example.com'
        - '1-power-off-node1: simulated node1: vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
        - '1-power-off-node1: simulated node1: website (ocf:heartbeat:apache): Started node2.example.com'
        - '1-power-off-node1: simulated node2: fs (ocf:heartbeat:Filesystem): Started node2.example.com'
        - '1-power-off-node1: simulated node2: vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
        - '1-power-off-node1: simulated node2: website (ocf:heartbeat:apache): Started node2.example.com'
        - '1-power-off-node1: simulated node2: 192.168.90.200/24'
