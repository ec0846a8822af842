nodes: [node1, node2, node3, node4, node5, node6]
faults: [exam first-site]
show:
  - crm_ticket -t service-ticket -G granted
  - curl -fsSm 3 192.168.10.250
wrong:
  no-constraint:
    attempt: {without: node3# pcs constraint ticket}
    show: [crm_ticket -t service-ticket -G granted]
    fails: service
    says: a ticket binds only the resources that a constraint ties to it
    seen:
      solved: ['node[12]: 192.168.10.250', 'node[34]: 192.168.10.250']
