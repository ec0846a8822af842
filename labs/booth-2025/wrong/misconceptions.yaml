- common: no-ticket-constraint
  when: >-
    ['node1', 'node3'].exists(n, !cib(n, '//rsc_ticket') && [machines[n].cluster.resources].exists(byId,
    byId.exists(id, byId[id].agent.matches('httpd|apache') && size(byId[id].running) > 0)))
    && size(machines.node1.site.tickets + machines.node3.site.tickets) > 0
  explains: [service, once]
  attempts:
    - without: node3# pcs constraint ticket

- when: >-
    ['node1', 'node3'].exists(n,
    lossPolicy(n, 'IPaddr2|IPaddr ip=192.168.10.250', cibValue(n, '//rsc_ticket', 'ticket')) == 'freeze')
  ko: >-
    `loss-policy=freeze`는 티켓을 잃어도 서비스를 끊지 않는 안전한 방법처럼 보입니다.
    그러나 티켓을 잃은 사이트가 서비스를 계속 실행하는 동안, 티켓을 받은 사이트도 서비스를 시작합니다.
    티켓을 잃은 사이트는 서비스를 중지해야 합니다.
  en: >-
    `loss-policy=freeze` looks like a safe way to keep the service up when the ticket is lost.
    But that site then goes on running it, while the site that gets the ticket starts it too.
    A site that loses the ticket must stop the service.
  explains: [service]
  attempts:
    - replace:
        service-ticket web-group: service-ticket web-group loss-policy=freeze
