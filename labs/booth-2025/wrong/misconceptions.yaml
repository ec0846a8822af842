- common: no-ticket-constraint
  when: >-
    ['node1', 'node3'].exists(n, !cib(n, '//rsc_ticket') && [machines[n].cluster.resources].exists(byId,
    byId.exists(id, byId[id].agent.matches('httpd|apache') && size(byId[id].running) > 0)))
    && size(machines.node1.site.tickets + machines.node3.site.tickets) > 0
  explains: [service, once]
  attempts:
    - without: node3# pcs constraint ticket

- common: ticket-frozen
  when: >-
    ['node1', 'node3'].exists(n,
    lossPolicy(n, 'IPaddr2|IPaddr ip=192.168.10.250', cibValue(n, '//rsc_ticket', 'ticket')) == 'freeze')
  explains: [service]
  attempts:
    - replace:
        service-ticket web-group: service-ticket web-group loss-policy=freeze
