# The exercise on page 195 of the 2025 edition.
id: dr-2025
title:
  ko: 재해 복구 사이트로 전환하기
  en: Switching to the recovery site
duration: 30
subject: cluster
difficulty: intermediate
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
  # Page 177 doesn't start the clusters at boot, and a power cut would bring the lost site back.
  - manual-start
  - lost-at-boot

goals:
  - id: clusters
    text:
      ko: 주 사이트 first-cluster-nodes와 복구 사이트 recovery-cluster-nodes가 동작합니다.
      en: The primary site first-cluster-nodes and the recovery site recovery-cluster-nodes run.
    latched: true
    checks:
      - each: &primary [node1, node2]
        holds: machines.$node.cluster.name == 'first-cluster-nodes' && machines.$node.cluster.quorate
        otherwise:
          ko: $node에서 클러스터 first-cluster-nodes가 쿼럼을 갖고 동작하지 않습니다.
          en: $node is not in a cluster first-cluster-nodes with quorum.
      - each: &recovery [node3, node4]
        holds: machines.$node.cluster.name == 'recovery-cluster-nodes' && machines.$node.cluster.quorate
        otherwise:
          ko: $node에서 클러스터 recovery-cluster-nodes가 쿼럼을 갖고 동작하지 않습니다.
          en: $node is not in a cluster recovery-cluster-nodes with quorum.

  - id: roles
    text:
      ko: node3과 node4가 복구 사이트로 등록되어 있습니다.
      en: node3 and node4 are registered as the recovery site.
    checks:
      - each: *recovery
        holds: machines.$node.site.role == 'RECOVERY'
        otherwise:
          ko: $node의 역할이 Recovery가 아닙니다.
          en: $node doesn't have the role Recovery.

  - id: normal
    text:
      ko: 평소에는 주 사이트만 192.168.10.250에서 페이지를 제공합니다.
      en: Normally, only the primary site serves the page at 192.168.10.250.
    latched: true
    checks:
      - holds: cib('node3', "//nvpair[@value='192.168.10.250']")
        otherwise:
          ko: 복구 사이트에 가상 IP가 준비되어 있지 않습니다.
          en: The recovery site has no such virtual IP ready.
      - holds: >-
          machines.filter(m, machines[m].addresses.exists(card, '192.168.10.250' in machines[m].addresses[card]))
          .map(m, machines[m].site.role) == ['PRIMARY']
        otherwise:
          ko: 주소가 주 사이트의 한 노드에만 있어야 합니다.
          en: The address must be on one node, at the primary site.
      - each: [node1, node3]
        holds: cib('$node', "//primitive[@type='apache' or starts-with(@type, 'httpd') or starts-with(@type, 'nginx')]")
        otherwise:
          ko: $node의 클러스터에 웹 서버 리소스가 없습니다.
          en: $node's cluster has no resource for a web server.
      - probe: &page {machine: host, run: curl -fsSm 3 192.168.10.250}
        otherwise:
          ko: host에서 주 사이트의 페이지를 받을 수 없습니다.
          en: host gets no page from the primary site.
      # Resources that were just created at the recovery site may be about to start.
      - holds: idle
        otherwise:
          ko: 클러스터가 아직 변경 사항을 적용하고 있습니다.
          en: A cluster is still applying a change.

  - id: takeover
    text:
      ko: 주 사이트가 멈추었고 복구 사이트가 웹 페이지를 제공합니다.
      en: The primary site is down, and the recovery site serves the web page.
    settling: '!idle'
    checks:
      - each: *primary
        holds: '!machines.$node.running || !machines.$node.cluster.running'
        otherwise:
          ko: $node에서 아직 클러스터가 동작합니다.
          en: The cluster still runs on $node.
      - running: IPaddr2 ip=192.168.10.250
      - probe: *page
        otherwise:
          ko: host에서 192.168.10.250의 페이지를 받을 수 없습니다.
          en: host gets no page from 192.168.10.250.

  - id: order
    guard: true
    text:
      ko: 2단계를 마친 뒤에는 주 사이트가 멈추어 있을 때만 복구 사이트가 서비스를 실행합니다.
      en: After step 2, the recovery site serves only while the primary site is down.
    checks:
      # While the slides create the resources, both sites run them.
      - always: >-
          !reached('normal') ||
          [machines.filter(m, machines[m].running
          && machines[m].addresses.exists(card, '192.168.10.250' in machines[m].addresses[card]))
          .map(m, machines[m].site.role)].all(holders, !('RECOVERY' in holders)
          || !('PRIMARY' in holders) && !['node1', 'node2'].exists(m, machines[m].running && machines[m].cluster.running))
        otherwise:
          ko: 주 사이트가 동작하는 동안 복구 사이트가 192.168.10.250 주소를 가졌습니다. 주 사이트가 먼저 멈추어야 합니다.
          en: The recovery site held 192.168.10.250 while the primary site was up. The primary site must stop first.

exam:
  # A promise would restart all machines, and with them the site that was lost.
  - id: node-lost
    title:
      ko: 복구 사이트에서 서비스를 실행하는 노드의 전원이 꺼집니다.
      en: The node that serves at the recovery site loses power.
    weight: 1
    do: [{powerOff: runs(IPaddr2 ip=192.168.10.250)}]
    expect:
      - within: 120
        probe: *page
        text:
          ko: 복구 사이트의 다른 노드가 페이지를 제공합니다.
          en: Another node of the recovery site serves the page.
