nodes: [node1, node2, node3, node4]
faults: [exam site-lost]
show: [crm_ticket -t webticket -G granted]
wrong:
  by-hand:
    attempt:
      replace: {pcs booth ticket grant webticket: crm_ticket -t webticket -g --force}
    faults: [exam site-lost]
    fails: ticket
    says: it never expires and never moves to the other site
    seen:
      solved: ['node1: app .*Started']
      1-exam-site-lost: ['node3: app .*Stopped']
