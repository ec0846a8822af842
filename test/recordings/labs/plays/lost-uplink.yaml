nodes: [node1, node2]
faults: [exam upstream, exam gateway]
references: {runs(vip): node1, spare(vip): node1}
show: [attrd_updater -Q -n pingd]
wrong:
  ban:
    faults: [exam gateway]
    fails: gateway
    says: both nodes are banned, and a working website stops
    seen:
      solved: ['website .*Started']
      1-exam-gateway: ['website .*Stopped']
