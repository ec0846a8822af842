- common: no-ticket-constraint
  when: >-
    ['node1', 'node3'].exists(n, 'app' in machines[n].cluster.resources && !('app' in machines[n].site.needs)
    && !cib(n, '//rsc_ticket') && size(machines[n].cluster.resources.app.running) > 0)
  explains: [ticket]
  attempts:
    - without: node3# pcs constraint ticket

- when: "['node1', 'node3'].exists(n, cib(n, \"//ticket_state[@granted='true'][not(@owner)]\"))"
  ko: >-
    `crm_ticket`으로도 booth와 똑같이 서비스가 시작됩니다.
    그러나 booth는 그렇게 부여한 티켓을 모르므로, 티켓이 만료되지도 다른 사이트로 넘어가지도 않습니다.
    티켓은 booth로 부여하십시오.
  en: >-
    `crm_ticket` starts the service just as booth does.
    But booth knows nothing of such a grant, so it never expires and never moves to the other site.
    Grant the ticket through booth.
  explains: [ticket, site-lost, other-site-lost, site-cut-off]
  attempts:
    - replace:
        pcs booth ticket grant webticket: crm_ticket -t webticket -g --force

- common: fencing-off
  explains: [fencing]
  attempts:
    - append: node1# pcs property set stonith-enabled=false

- common: ticket-frozen
  when: >-
    ['node1', 'node3'].exists(n, lossPolicy(n, 'app', 'webticket') == 'freeze')
  explains: [ticket, site-cut-off]
  command: loss-policy=freeze
  attempts:
    - replace: {loss-policy=stop: loss-policy=freeze}

- common: not-enabled-at-boot
  explains: [clusters, restart]
  attempts:
    - append: node3# pcs cluster disable --all
