# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 70594b8305111f02
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: tie-breaker
    format: 12
    enforcesLabels: false
    title:
      ko: 타이브레이커
      en: The tie breaker
    world: ready
    machines:
      - node1
      - node2
      - node3
      - node4
      - host
    tolerated:
      - fencing-disabled
    goals:
      - id: option
        text:
          ko: 표가 절반씩 나뉘면 노드 ID가 가장 낮은 노드가 속한 쪽이 쿼럼을 유지하도록 설정되어 있습니다.
          en: In an even split, the side with the lowest node ID is configured to keep quorum.
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*quorum\s*\{[^}]*\n\s*auto_tie_breaker:\s*1')
            otherwise:
              ko: $node의 corosync.conf에서 quorum 섹션에 auto_tie_breaker가 설정되어 있지 않습니다.
              en: auto_tie_breaker is not set in the quorum section of corosync.conf on $node.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: "!file('$node', '/etc/corosync/corosync.conf').matches(r'\\n\\s*auto_tie_breaker_node:\\s*(highest|[2-9]|1\\d)')"
            otherwise:
              ko: $node의 corosync.conf에서는 node1이 아닌 노드가 동률을 해소합니다.
              en: In corosync.conf on $node, a node other than node1 breaks the tie.
      - id: running
        text:
          ko: 네 노드가 모두 새 설정으로 동작하고, 실행 중인 web을 어느 노드든 넘겨받을 수 있습니다.
          en: All four nodes use the new setting, web is running, and any node can take it over.
        settling: "!idle || ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].cluster.running) && size(machines.node1.cluster.online) < 4"
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.cluster.running && '$node.example.com' in machines.node1.cluster.online
            otherwise:
              ko: $node 노드가 온라인이 아닙니다.
              en: $node is not online.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: "'auto_tie_breaker' in machines.$node.cluster.quorumOptions"
            otherwise:
              ko: $node의 corosync가 auto_tie_breaker 없이 실행 중입니다.
              en: corosync on $node is running without auto_tie_breaker.
          - running: web
          - each:
              - node1
              - node2
              - node3
              - node4
            takesOver:
              resource: web
              on: $node
      - id: safe
        guard: true
        text:
          ko: 쿼럼이 없는 파티션은 리소스를 중지합니다.
          en: A partition without quorum stops its resources.
        checks:
          - holds: "!property('no-quorum-policy').matches('(?i)ignore|freeze')"
            otherwise:
              ko: 현재 no-quorum-policy로는 web이 양쪽에서 동시에 실행될 수 있습니다.
              en: With this no-quorum-policy, web could run on both sides at once.
          - holds: resources('web').all(r, r.managed && !('requires' in r.meta && r.meta.requires == 'nothing'))
            otherwise:
              ko: 리소스가 관리 대상이 아니거나 쿼럼을 요구하지 않습니다.
              en: The resource is unmanaged, or does not require quorum.
    exam:
      - id: wrong-half
        title:
          ko: node1과 node2의 전원이 꺼집니다.
          en: node1 and node2 lose power.
        weight: 1
        do:
          - powerOff: node1
          - powerOff: node2
        expect:
          - within: 60
            holds: "!machines.node3.cluster.quorate && runs('web') == ''"
            text:
              ko: 남은 절반에는 node1이 없으므로 쿼럼이 없고 web도 실행되지 않습니다.
              en: The remaining half lacks node1, so it has no quorum and does not run web.
    promises:
      - id: splits
        served: web
        keepsQuorum: true
        under:
          - split
        within: 60
  files:
    before.sh: |
      # Four nodes and a service. This lab fences nothing.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com
      node1# pcs cluster setup quartet node1.example.com node2.example.com node3.example.com node4.example.com --enable --start --wait=120
      node1# pcs property set stonith-enabled=false
      node1# pcs resource create web ocf:pacemaker:Dummy --wait=30
- revision: 24b153a12d6c55f9
  releases:
    - 1.0.0
  changes:
    lab/format: 11
    lab/goals/option/checks/0..1:
      - each:
          - node1
          - node2
          - node3
          - node4
        holds: file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker:\s*1')
        otherwise:
          ko: $node의 corosync.conf에 auto_tie_breaker가 설정되어 있지 않습니다.
          en: auto_tie_breaker is not set in corosync.conf on $node.
- revision: 7c977da09cf04a45
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 4594bded4e20cbd3
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/exam/0..0:
      - id: halves
        title:
          ko: web이 node3에서 실행되는 동안 네트워크가 절반으로 나뉩니다.
          en: The network splits in half while web runs on node3.
        weight: 1
        do:
          - run:
              machine: node1
              command: pcs constraint location add exam-web web node3.example.com INFINITY
          - wait: 10
          - fault:
              kind: split
              network: internal
              island:
                - node1
                - node2
        expect:
          - within: 60
            holds: machines.node1.cluster.quorate && runs('web') in ['node1', 'node2']
            text:
              ko: node1과 node2가 쿼럼을 유지하고 web을 넘겨받습니다.
              en: node1 and node2 keep quorum and take over web.
          - within: 60
            holds: "['node3', 'node4'].all(n, !machines[n].cluster.quorate && size(machines[n].cluster.resources.web.running) == 0)"
            text:
              ko: node3과 node4는 쿼럼을 잃고 web을 중지합니다.
              en: node3 and node4 lose quorum and stop web.
    lab/promises: null
- revision: 9680bf82e8b91987
  releases:
    - 0.10.0
  changes:
    lab/goals/option/checks/1/holds: "!file('$node', '/etc/corosync/corosync.conf').matches(r'\\n\\s*auto_tie_breaker_node:\\s*(highest|[2-9])')"
- revision: 644b353663b6e376
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: 8a11a76b7c504572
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
    lab/goals/running/checks/3..4:
      - each:
          - node1
          - node2
          - node3
          - node4
        mayRun:
          resource: web
          on: $node
- revision: f425877256f7f44f
  releases:
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/safe/checks/1..2: []
- revision: 5db19d540796039a
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/option/checks/1..2: []
    lab/goals/running/text/ko: 네 노드가 모두 새 설정으로 동작하고, web이 실행 중입니다.
    lab/goals/running/text/en: All four nodes use the new setting, and web is running.
    lab/goals/running/checks/3..4: []
- revision: 9da2d74736e2c8aa
  releases:
    - 0.1.0
    - 0.2.0
  print: e5ab807458b69424
  changes:
    lab/format: null
    lab/title/ko: 동률을 가르는 노드
    lab/machines/4..5: []
    lab/goals/option/text/ko: 표가 절반씩 갈리면 가장 낮은 노드가 있는 쪽이 이깁니다.
    lab/goals/option/text/en: When the votes are split in half, the side with the lowest node wins.
    lab/goals/option/checks/0..1:
      - probe:
          machine: node1
          run: pcs quorum config
          shows: "auto_tie_breaker: 1"
        otherwise:
          ko: corosync.conf에 auto_tie_breaker가 없습니다. 클러스터가 멈춰 있을 때만 바꿀 수 있습니다.
          en: corosync.conf lacks auto_tie_breaker. It can be changed only while the cluster is stopped.
    lab/goals/option/level: required
    lab/goals/running/text/ko: 네 노드가 그 설정으로 실행됩니다.
    lab/goals/running/text/en: All four nodes run with it.
    lab/goals/running/settling: "!idle || ['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].cluster.running && size(machines[n].cluster.online) < 4)"
    lab/goals/running/checks/0..3:
      - holds: size(machines.node1.cluster.online) == 4
        otherwise:
          ko: 네 노드가 모두 온라인이 아닙니다.
          en: Not all four nodes are online.
      - probe:
          machine: node1
          run: corosync-quorumtool
          shows: Flags:.*AutoTieBreaker
        otherwise:
          ko: 실행 중인 corosync가 아직 이 옵션을 모릅니다.
          en: The running corosync doesn't know the option yet.
    lab/goals/running/level: required
    lab/goals/2..3: []
    lab/exam/halves/title/ko: 네트워크가 반으로 나뉩니다.
    lab/exam/halves/title/en: The network falls into halves.
    lab/exam/halves/weight: null
    lab/exam/halves/do/0..2: []
    lab/exam/halves/expect/0..2:
      - within: 60
        holds: machines.node1.cluster.quorate && machines.node1.cluster.resources.web.running != []
        text:
          ko: node1과 node2가 서비스를 계속합니다.
          en: node1 and node2 go on with the service.
      - within: 60
        holds: "!machines.node3.cluster.quorate && !machines.node4.cluster.quorate"
        text:
          ko: node3과 node4는 정족수가 없습니다.
          en: node3 and node4 have no quorum.
    lab/exam/wrong-half/title/ko: node1과 node2가 꺼집니다.
    lab/exam/wrong-half/title/en: node1 and node2 lose their power.
    lab/exam/wrong-half/weight: null
    lab/exam/wrong-half/expect/0..1:
      - within: 60
        holds: "!machines.node3.cluster.quorate"
        text:
          ko: 남은 절반은 node1이 없어 멈춥니다. 이것이 이 옵션의 값입니다.
          en: The half that is left lacks node1 and stops. That is the price of this option.
