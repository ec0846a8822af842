# A fixed delay favours a node. priority-fencing-delay favours whichever node runs the database.
id: priority-fencing
title:
  ko: 데이터베이스가 있는 노드가 이기게 하기
  en: The node with the database must win
duration: 15
difficulty: intermediate
world: after-practice-pair
machines: [node1, node2]

goals:
  - id: predict
    level: extended
    weight: 0
    text:
      ko: "예측: 처음 설정 그대로 두 노드 사이의 링크가 끊어집니다. 어느 노드가 살아남습니까? (none: 둘 다 꺼짐)"
      en: "Predict: with the initial settings, the link between the nodes is cut. Which node survives?"
    choices: [node1, node2, none]
    checks:
      - answer: "'node1'"
        otherwise: {ko: 지연은 펜싱을 당하는 쪽을 보호합니다., en: A delay protects the node that is to be fenced.}

  - id: priority
    text:
      ko: 데이터베이스의 우선순위가 다른 모든 리소스의 합보다 높습니다.
      en: The database has a higher priority than all other resources together.
    checks:
      # Pacemaker adds up the priorities of the primitives on each node.
      - holds: >-
          sum(resources('database').map(r, score(meta(r.id, 'priority')))) >
          sum(machines[machines.node1.cluster.quorate ? 'node1' : 'node2'].cluster.resources.filter(id, !resources('database').exists(r, r.id == id))
          .map(id, score(meta(id, 'priority'))))
        otherwise:
          ko: database 그룹의 우선순위 합이 나머지 리소스의 합보다 크지 않습니다.
          en: The priorities in the group database do not add up to more than those of the other resources.

  - id: delay
    text:
      ko: 우선순위가 높은 노드의 펜싱이 10~30초 지연됩니다.
      en: Fencing the node with the higher priority is delayed by 10 to 30 seconds.
    checks:
      - holds: seconds(option('priority-fencing-delay')) >= 10
        otherwise: {ko: 우선순위에 따른 지연이 없거나 10초보다 짧습니다., en: 'There is no delay by priority, or it is shorter than 10 seconds.'}
      - holds: seconds(option('priority-fencing-delay')) <= 30
        otherwise: {ko: 지연이 30초보다 깁니다. 그 노드가 정말 죽었을 때의 복구도 그만큼 늦어집니다., en: The delay is over 30 seconds. It also holds up recovery when that node has really died.}

  - id: neutral
    text:
      ko: 펜스 장치 자체의 지연은 어느 노드에 대해서도 5초를 넘지 않습니다.
      en: The fence device's own delay is at most 5 seconds for either node.
    checks:
      # The configured maximum counts, although the longest draw is a second shorter.
      - holds: >-
          resources('stonith').all(d, !has(d.parameters.pcmk_delay_max)
          || seconds(d.parameters.pcmk_delay_max) + seconds(has(d.parameters.delay) ? d.parameters.delay : '0') <= 5)
        otherwise: {ko: 무작위 지연이 5초를 넘을 수 있습니다., en: A random delay can exceed 5 seconds.}
      # The agent needs up to a second to act.
      - fenceable: {node: all, within: 6}

  - id: safe
    guard: true
    text:
      ko: 두 서비스가 모두 실행되고 있습니다.
      en: Both services are running.
    settling: '!idle'
    checks:
      - running: database
      - running: web

hints:
  - goal: predict
    nudge: {ko: pcs stonith config에서 pcmk_delay_base를 확인합니다., en: Look at pcmk_delay_base in pcs stonith config.}
    diagnosis: {ko: node1의 펜싱은 15초를 기다립니다. 그사이 node1이 데이터베이스가 있는 node2를 펜싱합니다., en: 'Fencing node1 waits for 15 seconds. Meanwhile node1 fences node2, and the database with it.'}
    command: {machine: node1, type: lab answer predict node1}
  - goal: priority
    nudge: {ko: pcs resource config와 pcs resource defaults에서 priority를 찾습니다., en: Look for priority in pcs resource config and pcs resource defaults.}
    diagnosis: {ko: 노드의 우선순위는 그 노드에서 실행되는 리소스의 메타 속성 priority를 합한 값입니다., en: A node's priority is the sum of the meta attribute priority of the resources that it runs.}
    command:
      machine: node1
      type: |-
        pcs resource meta db priority=fact(cib('node1', "//primitive[@id != 'db']//nvpair[@name='priority'] | //rsc_defaults//nvpair[@name='priority'] | //group/meta_attributes/nvpair[@name='priority']") ? 1000 : 10)
  - goal: delay
    nudge: {ko: pcs property --all에서 priority가 들어간 속성을 찾습니다., en: Search pcs property --all for priority.}
    diagnosis: {ko: priority-fencing-delay는 우선순위가 높은 노드를 펜싱할 때만 기다리게 합니다., en: priority-fencing-delay makes the cluster wait only before it fences the node with the higher priority.}
    command: {machine: node1, type: pcs property set priority-fencing-delay=15s}
  - goal: neutral
    when: resources('stonith').exists(d, d.parameters.exists(name, name.contains('delay')))
    nudge: {ko: pcs stonith config에서 지연 설정을 확인합니다., en: Look for delays in pcs stonith config.}
    diagnosis:
      ko: 장치의 지연은 우선순위에 따른 지연에 더해져 결과를 뒤집을 수 있으므로 없앱니다.
      en: The device's delay is added to the one by priority and can reverse the result, so remove it.
    command: {machine: node1, type: pcs stonith update resource(stonith) pcmk_delay_base= pcmk_delay_max= delay=}

  - goal: safe
    nudge: {ko: 어느 서비스가 중지되어 있습니까?, en: Which service is stopped?}
    diagnosis:
      ko: database와 web 모두 활성화되어 있고, 실행할 수 있는 노드가 있어야 합니다.
      en: Both database and web must be enabled, and allowed on some node.
    command: {machine: node1, type: pcs status --full}
  - goal: [free, race, swapped, power]
    when: cib('node1', "//rsc_location[@rsc='database' or @rsc='web' or @rsc='db'] | //rsc_colocation")
    nudge: {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis:
      ko: 제약 조건이 서비스를 노드나 다른 서비스에 묶고 있어 자유롭게 옮길 수 없습니다.
      en: A constraint ties a service to a node or to the other service, so it isn't free to move.
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_location[@rsc='database' or @rsc='web' or @rsc='db'] | //rsc_colocation", 'id'))
  - goal: free
    nudge: {ko: 옮긴 서비스를 다시 끌어오는 것이 있습니까?, en: Does anything pull a service back after a move?}
    diagnosis:
      ko: 제약 조건이 없어야 하고, stickiness가 서비스를 옮긴 자리에 두어야 합니다.
      en: No constraint may, and stickiness must keep each service where it was put.
    command: {machine: node1, type: pcs constraint --full; pcs resource defaults}
  - goal: [race, swapped, power]
    nudge: {ko: 데이터베이스가 있는 노드의 펜싱은 얼마나 기다립니까?, en: How long does the fencing of the database's node wait?}
    diagnosis:
      ko: 어느 노드에 있든 상대보다 오래 기다리되, 진짜 장애의 복구를 늦출 만큼 길면 안 됩니다.
      en: On either node it must wait longer than its peer's, yet briefly enough for a real failure.
    command: {machine: node1, type: pcs property; pcs stonith config}

exam:
  - id: free
    title: {ko: 두 서비스를 서로 다른 노드로 옮깁니다., en: The services are moved to different nodes.}
    weight: 1
    expect:
      - each: [node1, node2]
        probe:
          machine: $node
          run: >-
            other=$(printf 'node1\nnode2\n' | grep -vx $node);
            pcs resource move database $node; pcs resource move web $other; crm_resource --wait;
            test "$(crm_resource -r database --locate -Q) $(crm_resource -r web --locate -Q)" = "$node $other"
          limit: 180
        text:
          ko: database는 $node에, web은 다른 노드에 머뭅니다. 되돌리거나 막는 제약 조건이 없습니다.
          en: database stays on $node and web on the other node. No constraint prevents or reverses that.
  - id: race
    title: {ko: 서비스가 서로 다른 노드에 있을 때 링크가 끊어집니다., en: 'The link is cut, with one service on each node.'}
    weight: 1
    do:
      - run: {machine: spare(database), command: 'pcs resource move web $(crm_node -n); crm_resource --wait'}
      - &cut {fault: {kind: link, network: internal, from: node1, to: node2, cut: true}}
    expect: &won
      - within: 45
        holds: machines.node1.cluster.quorate != machines.node2.cluster.quorate
        text: {ko: 한 노드에만 쿼럼이 있습니다., en: Exactly one node has quorum.}
      - within: 45
        servedAt: {address: 'http://192.168.90.200/', from: host}
        text: {ko: 웹 사이트가 응답합니다., en: The website answers.}
    always: &database
      holds: "['node1', 'node2'].exists_one(n, '192.168.90.201' in machines[n].addresses.eth1)"
      text: {ko: 데이터베이스는 중단 없이 한 노드에서만 실행됩니다., en: 'The database runs without interruption, on one node only.'}
  - id: swapped
    title: {ko: 두 서비스의 자리를 바꾼 뒤 링크가 끊어집니다., en: 'The services change places, and then the link is cut.'}
    weight: 1
    do:
      - run: {machine: spare(database), command: 'pcs resource move database $(crm_node -n)'}
      - run: {machine: runs(database), command: 'pcs resource move web $(crm_node -n); crm_resource --wait'}
      - *cut
    expect: *won
    always: *database

promises:
  - id: power
    served: database
    oneHolder: database
    under: [power-off]
    within: 60

symptoms:
  - {at: start, machine: node1, run: pcs status, shows: 'website.*Started node1[\s\S]*db\s.*Started node2'}
  - {at: start, machine: node1, run: pcs stonith config, shows: 'node1:15s'}
