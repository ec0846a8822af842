nodes: [node1, node2, node3, node4]
faults: [exam standby, power-off node4]
show: ["su - cluster-monitor -c 'crm_resource --locate -r web; crm_attribute -n maintenance-mode -v false || echo refused'"]
