# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 3f60ee4b09bcf7c0
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: last-man
    format: 12
    enforcesLabels: false
    title:
      ko: 마지막 노드까지
      en: Last man standing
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
      - id: follow
        text:
          ko: 노드를 하나씩 잃을 때마다 예상 투표 수(expected votes)가 줄어듭니다.
          en: The expected votes decrease as nodes fail one at a time.
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*last_man_standing:\s*1')
            otherwise:
              ko: $node의 corosync.conf에 last_man_standing이 설정되어 있지 않습니다.
              en: last_man_standing is not set in corosync.conf on $node.
      - id: last
        text:
          ko: 노드가 두 대에서 node1 한 대로 줄어도 쿼럼을 유지합니다.
          en: The cluster can shrink from two nodes to node1 alone.
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker:\s*1')
            otherwise:
              ko: 2표 중 1표는 동률인데, $node의 corosync.conf에는 동률을 해소하는 옵션이 없습니다.
              en: One vote of two is a tie, and no option in corosync.conf on $node breaks it.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: "!file('$node', '/etc/corosync/corosync.conf').matches(r'\\n\\s*auto_tie_breaker_node:\\s*(highest|[2-9])')"
            otherwise:
              ko: $node의 corosync.conf에서는 node1이 아닌 노드가 동률을 해소합니다.
              en: In corosync.conf on $node, a node other than node1 breaks the tie.
      - id: running
        text:
          ko: 네 노드가 모두 새 설정으로 동작하고, 실행 중인 web을 어느 노드든 넘겨받을 수 있습니다.
          en: All four nodes use the new settings, web is running, and any node can take it over.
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
            holds: "['last_man_standing', 'auto_tie_breaker'].all(option, option in machines.$node.cluster.quorumOptions)"
            otherwise:
              ko: $node에서 실행 중인 corosync에 두 옵션이 모두 적용되어 있지는 않습니다.
              en: corosync on $node is not running with both options.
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
      - id: one-by-one
        title:
          ko: node4, node3, node2의 전원이 차례로 꺼집니다.
          en: node4, node3 and node2 lose power, one at a time.
        weight: 1
        do:
          - powerOff: node4
          - wait: 30
          - powerOff: node3
          - wait: 30
          - powerOff: node2
        expect:
          - within: 60
            holds: machines.node1.cluster.quorate && runs('web') == 'node1'
            text:
              ko: node1 혼자 쿼럼을 유지하고 web을 실행합니다.
              en: node1 alone keeps quorum and runs web.
      - id: at-once
        title:
          ko: 세 노드의 전원이 동시에 꺼집니다.
          en: Three nodes lose power at once.
        weight: 1
        do:
          - powerOff: node4
          - powerOff: node3
          - powerOff: node2
        expect:
          - within: 60
            holds: "!machines.node1.cluster.quorate && runs('web') == ''"
            text:
              ko: node1은 4표 중 1표뿐이므로 쿼럼을 잃고 web을 중지합니다.
              en: With one vote of four, node1 loses quorum and stops web.
    promises:
      - id: any-node
        weight: 0
        served: web
        keepsQuorum: true
        under:
          - power-off
        within: 60
  files:
    before.sh: |
      # Four nodes and a service. This lab fences nothing.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com
      node1# pcs cluster setup quartet node1.example.com node2.example.com node3.example.com node4.example.com --enable --start --wait=120
      node1# pcs property set stonith-enabled=false
      node1# pcs resource create web ocf:pacemaker:Dummy --wait=30
- revision: 3c6e0c4da7224e34
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 34656a00fd836603
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: cace101972fbfb06
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
- revision: bfc079c8dc9fbf87
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: 970994753d44826e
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
- revision: 647deb2eebacad8c
  releases:
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/safe/checks/1..2: []
- revision: 07bde8e658c07de0
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/last/checks/1..2: []
    lab/goals/running/text/ko: 네 노드가 모두 새 설정으로 동작하고, web이 실행 중입니다.
    lab/goals/running/text/en: All four nodes use the new settings, and web is running.
    lab/goals/running/checks/3..4: []
- revision: f0afbe15e226d7b6
  releases:
    - 0.1.0
    - 0.2.0
  print: 63e4060fe9b1b25a
  changes:
    lab/format: null
    lab/machines/4..5: []
    lab/goals/follow/text/ko: 노드를 하나씩 잃을 때마다 기대 표가 줄어듭니다.
    lab/goals/follow/text/en: The expected votes follow, as one node after the other is lost.
    lab/goals/follow/checks/0..1:
      - probe:
          machine: node1
          run: pcs quorum config
          shows: "last_man_standing: 1"
        otherwise:
          ko: corosync.conf에 last_man_standing이 없습니다. 클러스터가 멈춰 있을 때만 바꿀 수 있습니다.
          en: corosync.conf lacks last_man_standing. It can be changed only while the cluster is stopped.
    lab/goals/follow/level: required
    lab/goals/last/text/ko: 두 대가 남은 뒤에도 node1 혼자 계속할 수 있습니다.
    lab/goals/last/text/en: From two nodes it can go down to one, node1.
    lab/goals/last/checks/0..1:
      - probe:
          machine: node1
          run: pcs quorum config
          shows: "auto_tie_breaker: 1"
        otherwise:
          ko: 두 대 중 한 대는 동률입니다. 동률을 가르는 옵션이 없습니다.
          en: One of two is a tie, and no option breaks it.
    lab/goals/last/level: required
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
          shows: Flags:.*LastManStanding
        otherwise:
          ko: 실행 중인 corosync가 아직 이 옵션을 모릅니다.
          en: The running corosync doesn't know the option yet.
    lab/goals/running/level: required
    lab/goals/3..4: []
    lab/exam/one-by-one/title/ko: node4, node3, node2의 전원이 차례로 끊깁니다.
    lab/exam/one-by-one/title/en: node4, node3 and node2 lose their power, one after the other.
    lab/exam/one-by-one/weight: null
    lab/exam/one-by-one/expect/0..1:
      - within: 60
        holds: machines.node1.cluster.quorate && machines.node1.cluster.resources.web.running == ['node1.example.com']
        text:
          ko: node1 혼자 서비스를 계속합니다.
          en: node1 alone goes on with the service.
    lab/exam/at-once/title/ko: 세 대의 전원이 한꺼번에 끊깁니다.
    lab/exam/at-once/title/en: Three lose their power at once.
    lab/exam/at-once/weight: null
    lab/exam/at-once/expect/0..1:
      - within: 60
        holds: "!machines.node1.cluster.quorate"
        text:
          ko: 4표 중 1표이므로 node1은 멈춥니다.
          en: "One vote of four: node1 stops."
