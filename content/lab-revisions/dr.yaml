# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 8f002adfe06d80c7
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: dr
    format: 12
    enforcesLabels: false
    title:
      ko: "DR: 복구 사이트"
      en: "DR: a recovery site"
    world: ready
    machines:
      - node1
      - node2
      - node3
      - node4
      - host
    tolerated:
      - no-fence-device
      - not-fenceable
      - fencing-disabled
      - fence-race
      - manual-start
    goals:
      - id: clusters
        text:
          ko: node1과 node2, node3과 node4가 각각 하나의 클러스터로 동작합니다.
          en: node1 and node2 run as one cluster, and node3 and node4 as another.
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
          - holds: machines.node1.cluster.name == 'PRsite' && machines.node3.cluster.name == 'DRsite'
            otherwise:
              ko: node1의 클러스터 이름은 PRsite, node3의 클러스터 이름은 DRsite여야 합니다.
              en: The cluster of node1 must be named PRsite, and that of node3 DRsite.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.running && machines.$node.cluster.quorate && machines.$node.cluster.online.exists(name, name.startsWith('$node'))
            otherwise:
              ko: $node 노드가 온라인이 아닙니다.
              en: $node is not online.
      - id: roles
        text:
          ko: 네 노드 모두에 역할이 설정되어 있습니다. node1과 node2는 Primary, node3과 node4는 Recovery입니다.
          en: "All four nodes know their role: node1 and node2 are Primary, and node3 and node4 are Recovery."
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.site.role != ''
            otherwise:
              ko: $node에 재해 복구 설정이 없습니다.
              en: $node has no disaster recovery configuration.
          - each:
              - node1
              - node2
            holds: machines.$node.site.role == 'PRIMARY'
            otherwise:
              ko: $node의 역할이 Primary가 아닙니다. 명령을 실행한 사이트가 Primary가 됩니다.
              en: $node is not Primary. The site where you run the command becomes Primary.
          - each:
              - node3
              - node4
            holds: machines.$node.site.role == 'RECOVERY'
            otherwise:
              ko: $node의 역할이 Recovery가 아닙니다.
              en: $node is not Recovery.
          - probe:
              machine: node4
              run: pcs dr config
              shows: Primary\s+Nodes:\s+node[12]\S*\s+node[12]
            otherwise:
              ko: 복구 사이트에 주 사이트의 노드가 등록되어 있지 않습니다.
              en: The recovery site does not list the nodes of the primary site.
    exam:
      - id: site-lost
        title:
          ko: 주 사이트 전체의 전원이 꺼집니다.
          en: The whole primary site loses power.
        weight: 1
        do:
          - powerOff: node1
          - powerOff: node2
          - wait: 60
        expect:
          - within: 10
            holds: machines.node3.cluster.quorate && size(machines.node3.cluster.online) == 2
            text:
              ko: 복구 클러스터는 온라인 상태를 유지합니다.
              en: The recovery cluster stays online.
          - within: 10
            holds: machines.node3.site.role == 'RECOVERY'
            text:
              ko: 역할은 자동으로 바뀌지 않습니다.
              en: Its role does not change automatically.
  files: {}
- revision: 9315ea79e18a2b50
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: d087d50e489e7154
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 0ec1f5edd8387381
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
- revision: c8ae7f2ec006b083
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: 7beaaf285848ffdb
  releases:
    - 0.3.0
    - 0.4.0
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 2
    lab/enforcesLabels: null
    lab/tolerated: null
    lab/goals/clusters/checks/2..3: []
- revision: fbb21e328fc62d49
  releases:
    - 0.1.0
    - 0.2.0
  print: 7d7bc8bb5f5803d7
  changes:
    lab/format: null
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
    lab/goals/roles/text/ko: 네 노드 모두 역할을 압니다. node1과 node2는 Primary, node3과 node4는 Recovery입니다.
    lab/goals/roles/text/en: "All four nodes know the roles: node1 and node2 are Primary, node3 and node4 Recovery."
    lab/goals/roles/checks/0..4:
      - holds: machines.node1.site.role != 'RECOVERY'
        otherwise:
          ko: 역할이 뒤바뀌었습니다. 명령을 입력한 사이트가 Primary가 됩니다.
          en: "The roles are swapped: the site on which the command is typed becomes Primary."
      - holds: "['node1', 'node2', 'node3', 'node4'].map(n, machines[n].site.role) == ['PRIMARY', 'PRIMARY', 'RECOVERY', 'RECOVERY']"
        otherwise:
          ko: DR 구성이 없는 노드가 있습니다.
          en: A node has no disaster-recovery configuration.
      - probe:
          machine: node4
          run: pcs dr config
          shows: Primary\s+Nodes:\s+node1\S+\s+node2
        otherwise:
          ko: 복구 사이트가 주 사이트의 노드를 모릅니다.
          en: The recovery site doesn't know the nodes of the primary one.
    lab/goals/roles/level: required
    lab/exam/site-lost/title/ko: 주 사이트의 전원이 모두 꺼집니다.
    lab/exam/site-lost/title/en: The primary site loses its power.
    lab/exam/site-lost/weight: null
    lab/exam/site-lost/expect/0/text/ko: 복구 클러스터는 그대로 Online입니다.
    lab/exam/site-lost/expect/1/text/ko: 역할은 저절로 바뀌지 않습니다.
    lab/exam/site-lost/expect/1/text/en: Its role doesn't change by itself.
