nodes: [node1, node2, node3, node4]
faults: [exam site-lost]
show: [crm_ticket -t webticket -G granted]
