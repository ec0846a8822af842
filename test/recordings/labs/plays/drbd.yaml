kernels: true
solutionFailed: true
corrected: The lab made the clone in a second step. The real agent's probe failed before that, and the resource never started. The lab and the simulator were corrected.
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
