# The exercise on page 170 of the 2025 edition.
id: booth-2025
title:
  ko: 클러스터 세 개로 구성하는 Booth
  en: Booth with three clusters
duration: 45
subject: cluster
difficulty: advanced
tools: course
world: ready
topology:
  networks:
    - {name: internal, subnet: 192.168.90.0/24}
    - {name: service, subnet: 192.168.10.0/24}
  machines:
    - {name: node1, number: 110}
    - {name: node2, number: 120}
    - {name: node3, number: 130}
    - {name: node4, number: 140}
    - {name: node5, number: 150}
    - {name: node6, number: 160}
machines: [node1, node3, node5, node2, node4, node6, host]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # The slides run these sites without fencing.
  - fencing-disabled
  - {weakness: no-fence-device, on: [node5, node6]}
  - {weakness: not-fenceable, on: [node5, node6]}
  # Page 160's arbitrator is a service, which stops Pacemaker on its node.
  - {weakness: node-offline, on: [node5, node6]}
  # No site has the ticket after a power cut at all of them. The promise checks the rest.
  - lost-at-boot

goals:
  - id: clusters
    text:
      ko: 2노드 클러스터가 세 개 있습니다.
      en: There are three clusters of two nodes.
    settling: '!idle'
    checks:
      - holds: >-
          [['node1', 'node2'], ['node3', 'node4'], ['node5', 'node6']].all(pair,
          size(machines[pair[0]].cluster.nodes) == 2 && machines[pair[0]].cluster.nodes.exists(name, name.startsWith(pair[1])))
        otherwise:
          ko: node1과 node2, node3과 node4, node5와 node6이 각각 클러스터를 이루어야 합니다.
          en: The pairs must be node1 and node2, node3 and node4, and node5 and node6.
      - each: &sites [node1, node3]
        holds: size(machines.$node.cluster.online) == 2
        otherwise:
          ko: $node의 클러스터에 온라인이 아닌 노드가 있습니다.
          en: A node of $node's cluster is not online.
      - each: [node1, node2, node3, node4, node5, node6]
        holds: machines.$node.units.pacemaker.enabled
        otherwise:
          ko: $node에서 부팅할 때 클러스터가 시작되지 않습니다.
          en: $node doesn't start the cluster at boot.

  - id: booth
    text:
      ko: 세 클러스터 모두 같은 설정으로 Booth를 실행합니다.
      en: All three clusters run Booth with the same configuration.
    settling: '!idle'
    checks:
      - holds: machines.node1.site.booth + machines.node2.site.booth != ''
        otherwise:
          ko: node1과 node2의 사이트에서 Booth가 실행되고 있지 않습니다.
          en: Booth doesn't run at the site of node1 and node2.
      - holds: machines.node3.site.booth + machines.node4.site.booth != ''
        otherwise:
          ko: node3과 node4의 사이트에서 Booth가 실행되고 있지 않습니다.
          en: Booth doesn't run at the site of node3 and node4.
      - holds: machines.node5.site.booth + machines.node6.site.booth != ''
        otherwise:
          ko: node5와 node6 어디에서도 중재자가 실행되고 있지 않습니다.
          en: The arbitrator runs on neither node5 nor node6.
      - each: [node2, node3, node4]
        holds: machines.$node.site.boothFiles == machines.node1.site.boothFiles
        otherwise:
          ko: $node의 Booth 설정이나 키가 node1과 다릅니다.
          en: Booth's configuration or key on $node differs from node1's.
      - each: [node5, node6]
        holds: >-
          machines.$node.site.boothFiles == machines.node1.site.boothFiles
          || machines.$node.site.booth == '' && !cib('$node', "//primitive[@type='booth-site']")
        otherwise:
          ko: $node의 Booth 설정이나 키가 node1과 다릅니다.
          en: $node's Booth configuration or key differs from node1's.

  - id: service
    text:
      ko: 티켓을 가진 사이트만 192.168.10.250에서 웹 페이지를 제공합니다.
      en: Only the site with the ticket serves a web page at 192.168.10.250.
    settling: '!idle'
    checks:
      - each: *sites
        holds: cib('$node', '//rsc_ticket')
        otherwise:
          ko: $node의 클러스터에 티켓 제약 조건이 없습니다.
          en: $node's cluster has no ticket constraint.
      - state:
          node1-4: {package httpd: true}
      - each: [node1, node2, node3, node4]
        holds: allows('$node', '192.168.10.1', 80)
        otherwise:
          ko: $node의 방화벽이 지금 또는 재부팅 후에 80 포트를 막습니다.
          en: $node's firewall blocks port 80, now or after a reboot.
      - holds: size(machines.node1.site.tickets + machines.node3.site.tickets) > 0
        otherwise:
          ko: 티켓을 받은 사이트가 없습니다.
          en: Neither site holds a ticket.
      - holds: machines.exists_one(m, machines[m].addresses.exists(card, '192.168.10.250' in machines[m].addresses[card]))
        otherwise:
          ko: 192.168.10.250은 정확히 한 노드에만 있어야 합니다.
          en: Exactly one node must hold 192.168.10.250.
      - probe: &page {machine: host, run: curl -fsSm 3 192.168.10.250}
        otherwise:
          ko: host에서 192.168.10.250의 페이지를 받을 수 없습니다.
          en: host gets no page from 192.168.10.250.
      - reviewed: [failure-ignored, stop-not-fenced, no-monitor, unmanaged, unit-enabled]
      - each: [node1, node3]
        holds: >-
          ['IPaddr2|IPaddr ip=192.168.10.250', 'heartbeat:apache|systemd:httpd|service:httpd|httpd.service'].all(part,
          lossPolicy('$node', part, cibValue('$node', '//rsc_ticket', 'ticket')) in ['stop', 'fence', 'demote'])
        otherwise:
          ko: $node의 사이트가 티켓을 잃어도 가상 IP나 웹 서버가 중지되지 않습니다.
          en: If $node's site loses the ticket, the cluster doesn't stop both the virtual IP and the web server.
      # The trials reach only one node of the site that has no ticket.
      - each: [node1, node2, node3, node4]
        holds: >-
          httpd('$node', cibValue('$node', "//nvpair[@name='configfile']", 'value'))
          .documentRoots.exists(root, files('$node', root) != '')
        otherwise:
          ko: $node의 문서 루트에 페이지가 없습니다.
          en: $node's document root has no page.

  - id: once
    guard: true
    text:
      ko: 티켓이 부여된 동안에는 두 사이트가 동시에 가상 IP를 갖지 않습니다.
      en: While the ticket is granted, the two sites never hold the virtual IP at once.
    checks:
      # While the slides create the resources, both sites run them.
      - always: >-
          machines.all(m, size(machines[m].site.tickets) == 0) ||
          ![['node1', 'node2'], ['node3', 'node4']].all(site, site.exists(m, machines[m].running
          && machines[m].addresses.exists(card, '192.168.10.250' in machines[m].addresses[card])))
        otherwise:
          ko: 두 사이트가 모두 192.168.10.250 주소를 가졌습니다. 티켓을 부여하기 전에 두 사이트에서 서비스를 티켓에 묶어야 합니다.
          en: Both sites held 192.168.10.250. Tie the service to the ticket at both sites before you grant it.

exam:
  # The waits allow for Booth's default lease of ten minutes. The ticket may be at either site.
  - id: first-site
    title:
      ko: node1과 node2의 전원이 꺼집니다.
      en: node1 and node2 lose power.
    weight: 1
    do: [{powerOff: node1}, {powerOff: node2}]
    expect: &served
      - within: 720
        probe: *page
        text:
          ko: 남은 사이트가 페이지를 제공합니다.
          en: The remaining site serves the page.
  - id: second-site
    title:
      ko: node3과 node4의 전원이 꺼집니다.
      en: node3 and node4 lose power.
    weight: 1
    do: [{powerOff: node3}, {powerOff: node4}]
    expect: *served
  - id: first-nodes
    title:
      ko: node1과 node3을 스탠바이로 전환합니다.
      en: node1 and node3 are put in standby.
    weight: 1
    do: [{run: {machine: node1, command: pcs node standby}}, {run: {machine: node3, command: pcs node standby}}]
    expect: &moved
      - within: 60
        probe: *page
        text:
          ko: 페이지가 제공됩니다.
          en: The page is served.
  - id: second-nodes
    title:
      ko: node2와 node4를 스탠바이로 전환합니다.
      en: node2 and node4 are put in standby.
    weight: 1
    do: [{run: {machine: node2, command: pcs node standby}}, {run: {machine: node4, command: pcs node standby}}]
    expect: *moved

promises:
  - id: restart
    keepsGoals: [clusters, booth]
    under: [restart]
