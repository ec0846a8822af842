nodes: [node1, node2, node3, node4]
faults: [exam standby, power-off node4]
show: ["su - cluster-monitor -c 'crm_resource --locate -r web; crm_attribute -n maintenance-mode -v false || echo refused'"]
wrong:
  not-enabled:
    attempt: {without: acl enable}
    faults: [exam standby]
    fails: refused
    says: until then every member of haclient may change anything
    seen:
      1-exam-standby: ['node4: Node node1.example.com: standby', 'node4: web .*Stopped \(disabled\)']
    unseen:
      solved: [refused]
