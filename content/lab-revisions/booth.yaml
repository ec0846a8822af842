# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 7fb4895e311abdfe
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: booth
    format: 12
    enforcesLabels: false
    title:
      ko: "Booth: 두 사이트와 티켓 하나"
      en: "Booth: two sites, one ticket"
    world: sites
    machines:
      - node1
      - node3
      - arbitrator
      - node2
      - node4
      - host
    tolerated:
      - fence-race
    goals:
      - id: clusters
        text:
          ko: node1과 node2, node3과 node4가 각각 하나의 클러스터로 동작하고, 부팅할 때 시작됩니다.
          en: node1 and node2 run as one cluster, and node3 and node4 as another. Both start at boot.
        settling: "!idle"
        checks:
          - holds: size(machines.node1.cluster.nodes) == 2 && machines.node1.cluster.nodes[1].startsWith('node2')
            otherwise:
              ko: node1과 node2로만 구성된 클러스터가 없습니다.
              en: There is no cluster of just node1 and node2.
          - holds: size(machines.node3.cluster.nodes) == 2 && machines.node3.cluster.nodes[1].startsWith('node4')
            otherwise:
              ko: node3과 node4로만 구성된 클러스터가 없습니다.
              en: There is no cluster of just node3 and node4.
          - holds: machines.node1.cluster.name == 'siteA' && machines.node3.cluster.name == 'siteB'
            otherwise:
              ko: node1의 클러스터 이름은 siteA, node3의 클러스터 이름은 siteB여야 합니다.
              en: The cluster of node1 must be named siteA, and that of node3 siteB.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.running && machines.$node.cluster.quorate && machines.$node.cluster.online.exists(name, name.startsWith('$node'))
            otherwise:
              ko: $node 노드가 온라인이 아닙니다.
              en: $node is not online.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.units.pacemaker.enabled
            otherwise:
              ko: $node에서 부팅할 때 클러스터가 시작되지 않습니다.
              en: The cluster does not start at boot on $node.
      - id: fencing
        text:
          ko: 각 사이트에서 두 노드가 서로를 펜싱할 수 있습니다.
          en: At each site, the two nodes can fence each other.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node3
            holds: cib('$node', "//primitive[@class='stonith']")
            otherwise:
              ko: $node의 사이트에 펜스 장치가 없습니다.
              en: The site of $node has no fence device.
          - fenceable: all
      - id: config
        text:
          ko: 다섯 머신의 booth 설정이 같고, 두 사이트와 중재자, webticket 티켓이 정의되어 있습니다.
          en: All five machines share one booth configuration with two sites, an arbitrator and the ticket webticket.
        checks:
          - holds: "['site\\\\W+192.168.90.221\\\\b', 'site\\\\W+192.168.90.222\\\\b', 'arbitrator\\\\W+192.168.90.150\\\\b', 'ticket\\\\W+webticket\\\\b'] .all(line, machines.node1.site.boothConf.matches(line))"
            otherwise:
              ko: node1의 설정에 사이트 .221과 .222, 중재자 .150, webticket 중 빠진 것이 있습니다.
              en: The configuration on node1 lacks one of the sites .221 and .222, the arbitrator .150, or webticket.
          - each:
              - node2
              - node3
              - node4
              - arbitrator
            holds: machines.$node.site.boothFiles == machines.node1.site.boothFiles
            otherwise:
              ko: $node의 booth 설정 또는 키가 node1과 다릅니다.
              en: The booth configuration or key on $node differs from that on node1.
      - id: daemons
        text:
          ko: 각 사이트의 노드 하나와 중재자에서 booth가 실행됩니다.
          en: booth is running on one node of each site and on the arbitrator.
        settling: "!idle"
        checks:
          - holds: "'192.168.90.221' in [machines.node1.site.booth, machines.node2.site.booth]"
            otherwise:
              ko: node1의 사이트에 192.168.90.221에서 실행되는 booth가 없습니다.
              en: booth is not running at 192.168.90.221 on the site of node1.
          - holds: "'192.168.90.222' in [machines.node3.site.booth, machines.node4.site.booth]"
            otherwise:
              ko: node3의 사이트에 192.168.90.222에서 실행되는 booth가 없습니다.
              en: booth is not running at 192.168.90.222 on the site of node3.
          - holds: machines.arbitrator.site.booth != ''
            otherwise:
              ko: arbitrator에서 booth가 실행되고 있지 않습니다.
              en: booth is not running on the arbitrator.
          - each:
              - node1
              - node2
              - node3
              - node4
              - arbitrator
            holds: "!machines.$node.site.boothTickets.exists(t, t.name == 'webticket' && (t.expire != 120.0 || t.timeout != 5.0))"
            otherwise:
              ko: $node의 booth가 webticket에 만료 시간 120초와 타임아웃 5초를 적용하고 있지 않습니다.
              en: On $node, booth does not run webticket with an expiry of 120 seconds and a timeout of 5.
          - holds: machines.arbitrator.units['booth@booth'].enabled
            otherwise:
              ko: arbitrator가 부팅할 때 booth가 시작되지 않습니다.
              en: booth is not enabled on the arbitrator.
      - id: ticket
        text:
          ko: 한 사이트가 티켓을 보유하고, app은 그 사이트에서만 실행됩니다.
          en: One site holds the ticket, and app runs only there.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node3
            holds: lossPolicy('$node', 'app', 'webticket') != ''
            otherwise:
              ko: $node의 사이트에서 app이 webticket에 의존하지 않습니다.
              en: On the site of $node, app does not depend on webticket.
          - each:
              - node1
              - node3
            holds: lossPolicy('$node', 'app', 'webticket') != 'freeze'
            otherwise:
              ko: $node의 사이트는 티켓을 잃어도 app을 중지하지 않습니다.
              en: The site of $node would not stop app when it loses the ticket.
          - each:
              - node1
              - node3
            holds: "!cib('$node', \"//primitive[@id='app']//nvpair[@name='target-role' and @value='Stopped']\")"
            otherwise:
              ko: $node의 사이트에서 app이 비활성화되어 있습니다.
              en: app is disabled on the site of $node.
          - probe:
              machine: arbitrator
              run: booth list
              shows: "webticket, leader: 192"
            otherwise:
              ko: booth가 아직 어느 사이트에도 티켓을 부여하지 않았습니다.
              en: booth has not granted the ticket to a site yet.
          - holds: size(['node1', 'node2', 'node3', 'node4'].filter(n, 'app' in machines[n].cluster.resources && machines[n].cluster.resources.app.running.exists(name, name.startsWith(n)))) == 1
            otherwise:
              ko: app이 정확히 한 사이트에서 실행되고 있지 않습니다.
              en: app is not running on exactly one site.
          - each:
              - node1
              - node3
            holds: machines.$node.cluster.resources.app.agent.endsWith(':Dummy')
            otherwise:
              ko: $node의 사이트에서 app이 Dummy 리소스가 아닙니다.
              en: At $node's site, app is not a Dummy resource.
    exam:
      - id: site-lost
        title:
          ko: node1과 node2의 전원이 꺼집니다.
          en: node1 and node2 lose power.
        weight: 1
        do:
          - powerOff: node1
          - powerOff: node2
          - wait: 660
        expect:
          - within: 10
            holds: size(machines.node3.cluster.resources.app.running) == 1
            text:
              ko: app이 node3의 사이트에서 실행됩니다.
              en: app runs on the site of node3.
      - id: other-site-lost
        title:
          ko: node3과 node4의 전원이 꺼집니다.
          en: node3 and node4 lose power.
        weight: 1
        do:
          - powerOff: node3
          - powerOff: node4
          - wait: 660
        expect:
          - within: 10
            holds: size(machines.node1.cluster.resources.app.running) == 1
            text:
              ko: app이 node1의 사이트에서 실행됩니다.
              en: app runs on the site of node1.
      - id: site-cut-off
        title:
          ko: node1과 node2가 나머지 머신과 단절됩니다.
          en: node1 and node2 are cut off from the other machines.
        weight: 1
        do:
          - fault:
              kind: split
              island:
                - node1
                - node2
          - wait: 660
        expect:
          - within: 10
            holds: size(machines.node3.cluster.resources.app.running) == 1
            text:
              ko: app이 node3의 사이트에서 실행됩니다.
              en: app runs on the site of node3.
        always:
          holds: size(machines.node1.cluster.online) == 0 || size(machines.node1.cluster.resources.app.running + machines.node3.cluster.resources.app.running) <= 1
          text:
            ko: app이 두 사이트에서 동시에 실행되지 않습니다.
            en: app never runs on both sites at once.
      - id: arbitrator-lost
        title:
          ko: 중재자의 전원이 꺼집니다.
          en: The arbitrator loses power.
        weight: 1
        do:
          - powerOff: arbitrator
          - wait: 300
        expect:
          - within: 10
            holds: "'webticket' in machines.node1.site.tickets + machines.node3.site.tickets"
            text:
              ko: 두 사이트만으로 티켓을 갱신합니다.
              en: The two sites renew the ticket on their own.
        always:
          holds: size(['node1', 'node2', 'node3', 'node4'].filter(n, 'app' in machines[n].cluster.resources && machines[n].cluster.resources.app.running.exists(name, name.startsWith(n)))) == 1
          text:
            ko: app이 중단되지 않습니다.
            en: app keeps running.
      - id: first-nodes
        title:
          ko: node1과 node3을 스탠바이로 전환합니다.
          en: node1 and node3 are put in standby.
        weight: 1
        do:
          - run:
              machine: node1
              command: pcs node standby
          - run:
              machine: node3
              command: pcs node standby
        expect:
          - within: 60
            holds: "['node2', 'node4'].all(n, machines[n].site.booth != '') && ['node2', 'node4'].exists_one(n, size(machines[n].cluster.resources.app.running) == 1)"
            text:
              ko: booth와 app이 사이트의 다른 노드에서 실행됩니다.
              en: booth and app run on the other node of their site.
      - id: second-nodes
        title:
          ko: node2와 node4를 스탠바이로 전환합니다.
          en: node2 and node4 are put in standby.
        weight: 1
        do:
          - run:
              machine: node2
              command: pcs node standby
          - run:
              machine: node4
              command: pcs node standby
        expect:
          - within: 60
            holds: "['node1', 'node3'].all(n, machines[n].site.booth != '') && ['node1', 'node3'].exists_one(n, size(machines[n].cluster.resources.app.running) == 1)"
            text:
              ko: booth와 app이 사이트의 다른 노드에서 실행됩니다.
              en: booth and app run on the other node of their site.
    promises:
      - id: restart
        weight: 0
        keepsGoals:
          - clusters
          - fencing
          - config
          - daemons
        under:
          - restart
  files:
    before.sh: |
      # The packages are there.
      node1# dnf -y --enablerepo=highavailability install booth-site fence-agents-virsh
      node2# dnf -y --enablerepo=highavailability install booth-site fence-agents-virsh
      node3# dnf -y --enablerepo=highavailability install booth-site fence-agents-virsh
      node4# dnf -y --enablerepo=highavailability install booth-site fence-agents-virsh
      arbitrator# dnf -y --enablerepo=highavailability install booth-arbitrator
- revision: eaef96b387dad32b
  releases:
    - 1.1.0
  changes:
    lab/goals/ticket/checks/5..6: []
- revision: a110dabc282ec70b
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 5836565c90fc9607
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 23528348731353f9
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
- revision: 9e0740b6ebf3cb8e
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/exam/1..2: []
- revision: 559c2dc2b47a0ffd
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/tolerated: null
    lab/goals/clusters/checks/2..3: []
    lab/goals/daemons/checks/3..4: []
    lab/goals/ticket/checks/0/holds: cib('$node', "//rsc_ticket[@ticket='webticket'][@rsc='app' or .//resource_ref/@id='app']")
    lab/goals/ticket/checks/1/holds: "!cib('$node', \"//rsc_ticket[@loss-policy='freeze' or @loss-policy='demote']\")"
- revision: d5b895d582c5f35e
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/clusters/text/ko: node1과 node2, node3과 node4가 각각 하나의 클러스터로 동작합니다.
    lab/goals/clusters/text/en: node1 and node2 run as one cluster, and node3 and node4 as another.
    lab/goals/clusters/checks/3..4: []
    lab/exam/3..5: []
- revision: 3fe8ca59dd7b3925
  releases:
    - 0.1.0
    - 0.2.0
  print: ddc4c0e5f310ecfe
  changes:
    lab/format: null
    lab/title/ko: "BOOTH: 두 사이트와 티켓 하나"
    lab/goals/clusters/text/en: node1 and node2 run as one cluster, node3 and node4 as another.
    lab/goals/clusters/checks/0..3:
      - holds: machines.node1.cluster.nodes == ['node1.example.com', 'node2.example.com'] && size(machines.node1.cluster.online) == 2
        otherwise:
          ko: node1과 node2만으로 이루어진 클러스터가 동작하지 않습니다.
          en: No cluster of just node1 and node2 is online.
      - holds: machines.node3.cluster.nodes == ['node3.example.com', 'node4.example.com'] && size(machines.node3.cluster.online) == 2
        otherwise:
          ko: node3과 node4만으로 이루어진 클러스터가 동작하지 않습니다.
          en: No cluster of just node3 and node4 is online.
    lab/goals/clusters/level: required
    lab/goals/fencing/text/ko: 사이트마다 펜스 장치가 있습니다.
    lab/goals/fencing/text/en: Each site has a fence device.
    lab/goals/fencing/settling: null
    lab/goals/fencing/checks/0..2:
      - holds: machines.node1.cluster.resources.exists(id, machines.node1.cluster.resources[id].agent.startsWith('stonith:')) && machines.node3.cluster.resources.exists(id, machines.node3.cluster.resources[id].agent.startsWith('stonith:'))
        otherwise:
          ko: 펜스 장치가 없는 사이트가 있습니다.
          en: A site has no fence device.
    lab/goals/fencing/level: extended
    lab/goals/config/text/ko: 다섯 머신의 booth 구성이 같습니다. 사이트 둘, 중재자 하나, 티켓 webticket입니다.
    lab/goals/config/text/en: "All five machines have one booth configuration: two sites, an arbitrator, the ticket webticket."
    lab/goals/config/checks/0..2:
      - holds: "['site = 192.168.90.221', 'site = 192.168.90.222', 'arbitrator = 192.168.90.150', 'webticket'].all(line, machines.node1.site.boothConf.contains(line))"
        otherwise:
          ko: node1의 구성에 사이트 .221과 .222, 중재자 .150, webticket 가운데 빠진 것이 있습니다.
          en: node1's configuration lacks one of the sites .221 and .222, the arbitrator .150, or webticket.
      - holds: "['node1', 'node2', 'node3', 'node4', 'arbitrator'].all(n, machines[n].site.boothFiles == machines.node1.site.boothFiles)"
        otherwise:
          ko: 구성이나 키가 node1과 다른 머신이 있습니다.
          en: A machine's configuration or key differs from node1's.
    lab/goals/config/level: required
    lab/goals/daemons/text/ko: booth가 각 사이트의 한 노드와 중재자에서 실행됩니다.
    lab/goals/daemons/text/en: booth runs on one node of each site, and on the arbitrator.
    lab/goals/daemons/checks/0/otherwise/ko: node1의 사이트에서 booth가 192.168.90.221 주소로 실행되지 않습니다.
    lab/goals/daemons/checks/0/otherwise/en: On the site of node1 no booth runs at 192.168.90.221.
    lab/goals/daemons/checks/1/otherwise/ko: node3의 사이트에서 booth가 192.168.90.222 주소로 실행되지 않습니다.
    lab/goals/daemons/checks/1/otherwise/en: On the site of node3 no booth runs at 192.168.90.222.
    lab/goals/daemons/checks/2..4:
      - holds: machines.arbitrator.site.booth != ''
        otherwise:
          ko: 중재자에서 booth가 실행되지 않습니다.
          en: booth doesn't run on the arbitrator.
    lab/goals/daemons/level: required
    lab/goals/ticket/text/ko: 한 사이트만 티켓을 가지고, app은 그곳에서만 실행됩니다.
    lab/goals/ticket/text/en: One site has the ticket, and app runs only there.
    lab/goals/ticket/checks/0..3:
      - holds: "['node1', 'node3'].all(n, 'app' in machines[n].site.needs && machines[n].site.needs.app == 'webticket')"
        otherwise:
          ko: app이 webticket에 묶이지 않은 사이트가 있습니다.
          en: On some site app doesn't depend on webticket.
    lab/goals/ticket/checks/3/otherwise/ko: booth가 아직 어느 사이트에도 티켓을 주지 않았습니다.
    lab/goals/ticket/checks/3/otherwise/en: booth has granted the ticket to no site yet.
    lab/goals/ticket/checks/4..5:
      - holds: ('app' in machines.node1.cluster.resources && size(machines.node1.cluster.resources.app.running) > 0) != ('app' in machines.node3.cluster.resources && size(machines.node3.cluster.resources.app.running) > 0)
        otherwise:
          ko: app이 정확히 한 사이트에서 실행되고 있지 않습니다.
          en: app doesn't run on exactly one site.
    lab/goals/ticket/level: required
    lab/exam/site-lost/title/ko: siteA의 전원이 모두 꺼집니다.
    lab/exam/site-lost/title/en: siteA loses its power.
    lab/exam/site-lost/weight: null
    lab/exam/site-lost/do/2..3: []
    lab/exam/site-lost/expect/0..1:
      - within: 300
        holds: ('app' in machines.node3.cluster.resources && size(machines.node3.cluster.resources.app.running) > 0)
        text:
          ko: app이 siteB에서 실행됩니다.
          en: app runs on siteB.
    lab/exam/site-cut-off/title/ko: siteA가 나머지와 끊깁니다.
    lab/exam/site-cut-off/title/en: siteA is cut off from the others.
    lab/exam/site-cut-off/weight: null
    lab/exam/site-cut-off/do/1..2: []
    lab/exam/site-cut-off/expect/0..1:
      - within: 300
        holds: ('app' in machines.node3.cluster.resources && size(machines.node3.cluster.resources.app.running) > 0)
        text:
          ko: app이 siteB에서 실행됩니다.
          en: app runs on siteB.
    lab/exam/site-cut-off/always/holds: "!(('app' in machines.node1.cluster.resources && size(machines.node1.cluster.resources.app.running) > 0) && ('app' in machines.node3.cluster.resources && size(machines.node3.cluster.resources.app.running) > 0))"
    lab/exam/site-cut-off/always/text/ko: app이 두 사이트에서 함께 실행되는 일이 없습니다.
    lab/exam/site-cut-off/always/text/en: app never runs on both sites.
    lab/exam/arbitrator-lost/title/ko: 중재자의 전원이 뽑힙니다.
    lab/exam/arbitrator-lost/title/en: The arbitrator's plug is pulled.
    lab/exam/arbitrator-lost/weight: null
    lab/exam/arbitrator-lost/expect/0/text/en: The two sites renew the ticket by themselves.
    lab/exam/arbitrator-lost/always/holds: ('app' in machines.node1.cluster.resources && size(machines.node1.cluster.resources.app.running) > 0) != ('app' in machines.node3.cluster.resources && size(machines.node3.cluster.resources.app.running) > 0)
    lab/exam/arbitrator-lost/always/text/ko: app이 멈추지 않습니다.
    lab/exam/arbitrator-lost/always/text/en: app never stops.
