# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: f095e245ed64bb38
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: priority-fencing
    format: 12
    grading: 13
    title:
      ko: 데이터베이스가 있는 노드가 이기게 하기
      en: The node with the database must win
    world: after-practice-pair
    machines:
      - node1
      - node2
    goals:
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: 처음 설정 그대로 두 노드 사이의 링크가 끊어집니다. 어느 노드가 살아남습니까? (none: 둘 다 꺼짐)"
          en: "Predict: with the initial settings, the link between the nodes is cut. Which node survives?"
        choices:
          - node1
          - node2
          - none
        checks:
          - answer: "'node1'"
            otherwise:
              ko: 지연은 펜싱을 당하는 쪽을 보호합니다.
              en: A delay protects the node that is to be fenced.
      - id: priority
        text:
          ko: 데이터베이스의 우선순위가 다른 모든 리소스의 합보다 높습니다.
          en: The database has a higher priority than all other resources together.
        checks:
          - holds: "sum(resources('database').map(r, score(meta(r.id, 'priority')))) > sum(machines[machines.node1.cluster.quorate ? 'node1' : 'node2'].cluster.resources.filter(id, !resources('database').exists(r, r.id == id)) .map(id, score(meta(id, 'priority'))))"
            otherwise:
              ko: database 그룹의 우선순위 합이 나머지 리소스의 합보다 크지 않습니다.
              en: The priorities in the group database do not add up to more than those of the other resources.
      - id: delay
        text:
          ko: 우선순위가 높은 노드의 펜싱이 10~30초 지연됩니다.
          en: Fencing the node with the higher priority is delayed by 10 to 30 seconds.
        checks:
          - holds: seconds(option('priority-fencing-delay')) >= 10
            otherwise:
              ko: 우선순위에 따른 지연이 없거나 10초보다 짧습니다.
              en: There is no delay by priority, or it is shorter than 10 seconds.
          - holds: seconds(option('priority-fencing-delay')) <= 30
            otherwise:
              ko: 지연이 30초보다 깁니다. 그 노드가 정말 죽었을 때의 복구도 그만큼 늦어집니다.
              en: The delay is over 30 seconds. It also holds up recovery when that node has really died.
      - id: neutral
        text:
          ko: 펜스 장치 자체의 지연은 어느 노드에 대해서도 5초를 넘지 않습니다.
          en: The fence device's own delay is at most 5 seconds for either node.
        checks:
          - holds: "resources('stonith').all(d, !has(d.parameters.pcmk_delay_max) || seconds(d.parameters.pcmk_delay_max) + seconds(has(d.parameters.delay) ? d.parameters.delay : '0') <= 5)"
            otherwise:
              ko: 무작위 지연이 5초를 넘을 수 있습니다.
              en: A random delay can exceed 5 seconds.
          - fenceable:
              node: all
              within: 6
      - id: safe
        guard: true
        text:
          ko: 두 서비스가 모두 실행되고 있습니다.
          en: Both services are running.
        settling: "!idle"
        checks:
          - running: database
          - running: web
    exam:
      - id: free
        title:
          ko: 두 서비스를 서로 다른 노드로 옮깁니다.
          en: The services are moved to different nodes.
        weight: 1
        expect:
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: other=$(printf 'node1\nnode2\n' | grep -vx $node); pcs resource move database $node; pcs resource move web $other; crm_resource --wait; test "$(crm_resource -r database --locate -Q) $(crm_resource -r web --locate -Q)" = "$node $other"
              limit: 180
            text:
              ko: database는 $node에, web은 다른 노드에 머뭅니다. 되돌리거나 막는 제약 조건이 없습니다.
              en: database stays on $node and web on the other node. No constraint prevents or reverses that.
      - id: race
        title:
          ko: 서비스가 서로 다른 노드에 있을 때 링크가 끊어집니다.
          en: The link is cut, with one service on each node.
        weight: 1
        do:
          - run:
              machine: spare(database)
              command: pcs resource move web $(crm_node -n); crm_resource --wait
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
        expect:
          - within: 45
            holds: machines.node1.cluster.quorate != machines.node2.cluster.quorate
            text:
              ko: 한 노드가 펜싱됩니다.
              en: One node is fenced.
          - within: 45
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 웹 사이트가 남은 노드로 페일오버됩니다.
              en: The website fails over to the survivor.
        always:
          holds: "['node1', 'node2'].exists_one(n, '192.168.90.201' in machines[n].addresses.eth1)"
          text:
            ko: 데이터베이스는 중단 없이 한 노드에서만 실행됩니다.
            en: The database runs without interruption, on one node only.
      - id: swapped
        title:
          ko: 두 서비스의 자리를 바꾼 뒤 링크가 끊어집니다.
          en: The services change places, and then the link is cut.
        weight: 1
        do:
          - run:
              machine: spare(database)
              command: pcs resource move database $(crm_node -n)
          - run:
              machine: runs(database)
              command: pcs resource move web $(crm_node -n); crm_resource --wait
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
        expect:
          - within: 45
            holds: machines.node1.cluster.quorate != machines.node2.cluster.quorate
            text:
              ko: 한 노드가 펜싱됩니다.
              en: One node is fenced.
          - within: 45
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 웹 사이트가 남은 노드로 페일오버됩니다.
              en: The website fails over to the survivor.
        always:
          holds: "['node1', 'node2'].exists_one(n, '192.168.90.201' in machines[n].addresses.eth1)"
          text:
            ko: 데이터베이스는 중단 없이 한 노드에서만 실행됩니다.
            en: The database runs without interruption, on one node only.
    promises:
      - id: power
        served: database
        oneHolder: database
        under:
          - power-off
        within: 60
  files:
    before.sh: |
      # The fence device favours node1, from the time when the database ran there.
      node1# pcs cluster enable --all; pcs stonith update fence pcmk_delay_base='node1:15s;node2:0s'
      node1# pcs resource create db-ip IPaddr2 ip=192.168.90.201 cidr_netmask=24 --group database
      node1# pcs resource create db ocf:pacemaker:Dummy --group database --wait
      node1# for pair in 'web node1' 'database node2'; do set -- $pair; crm_resource -r $1 --locate -Q | grep -qx $2 || pcs resource move $1 $2; done
- revision: 4cdf3af276a31ca0
  releases:
    - 1.1.0
  changes:
    lab/grading: null
- revision: 5ad0bf25c6c1bbd0
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 63d94dde8cba100e
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 7dc46791793cb3e8
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/exam/3..3:
      - id: power
        title:
          ko: 데이터베이스를 실행하는 노드의 전원이 꺼집니다.
          en: The node that runs the database loses power.
        weight: 1
        do:
          - powerOff: runs(database)
        expect:
          - within: 60
            running: database
            text:
              ko: 지연이 지난 뒤 데이터베이스가 복구됩니다.
              en: The database is recovered after the delay.
    lab/promises: null
- revision: 1848d2aced525527
  releases:
    - 0.10.0
  changes:
    lab/goals/priority/checks/0/holds: "[['db', 'db-ip', 'vip', 'website', 'stonith'].map(r, score(meta(r, 'priority')))] .all(p, p[0] + p[1] > p[2] + p[3] + p[4])"
    lab/exam/free/expect/0/probe/run: other=$(printf 'node1\nnode2\n' | grep -vx $node); pcs resource move database $node; pcs resource move web $other; crm_resource --wait; test "$(crm_resource -r db --locate -Q) $(crm_resource -r vip --locate -Q)" = "$node $other"
    lab/exam/race/do/0/run/machine: spare(db)
    lab/exam/swapped/do/0/run/machine: spare(db)
    lab/exam/swapped/do/1/run/machine: runs(db)
    lab/exam/power/do/0..1:
      - powerOff: runs(db)
- revision: 17b9d5d7e9bf913d
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: f58d7811963e63f0
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/goals/priority/checks/0/holds: "[['db', 'db-ip', 'vip', 'website', 'stonith'].map(r, !has(resource(r).meta.priority) ? 0 : resource(r).meta.priority.endsWith('INFINITY') ? 1000000 : int(resource(r).meta.priority))] .all(p, p[0] + p[1] > p[2] + p[3] + p[4])"
    lab/goals/delay/checks/0/holds: seconds(property('priority-fencing-delay')) >= 10
    lab/goals/delay/checks/1/holds: seconds(property('priority-fencing-delay')) <= 30
    lab/goals/safe/text/ko: 두 서비스가 실행 중이고, 모니터가 있으며, 어느 노드에서도 금지되지 않습니다.
    lab/goals/safe/text/en: Both services are running and monitored, and neither is banned from a node.
    lab/goals/safe/checks/2..2:
      - reviewed:
          - fencing-disabled
          - startup-fencing-off
          - fencing-not-required
          - fence-device-pretends
          - no-monitor
          - failure-ignored
          - no-failover
          - unmanaged
- revision: 513e9842986bd237
  releases:
    - 0.6.0
  changes:
    lab/goals/neutral/checks/0/holds: resources('stonith').all(d, !has(d.parameters.pcmk_delay_max) || seconds(d.parameters.pcmk_delay_max) <= 5)
    lab/goals/neutral/checks/1/fenceable/within: 7
    lab/goals/safe/text/ko: 두 서비스가 실행 중이고, 모니터가 있으며, 어느 노드로든 옮길 수 있습니다.
    lab/goals/safe/text/en: Both services are running and monitored, and may move to either node.
    lab/exam/0..1: []
