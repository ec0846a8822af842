# Scores decide where two colocated resources run when their preferences disagree.
id: score
exercise: ex08
title:
  ko: INFINITY와 점수
  en: INFINITY and scores
duration: 25
subject: cluster
difficulty: intermediate
world: ready
machines: [node4, node1, node2, node3]

# This cluster has no fence device.
tolerated: [fencing-disabled]

goals:
  - id: priorities
    text:
      ko: 리소스 A의 우선순위는 5, B의 우선순위는 50입니다.
      en: Resource A has priority 5, and B has priority 50.
    checks:
      - holds: "'A' in machines.node4.cluster.resources"
        otherwise: {ko: 리소스 A가 없습니다., en: There is no resource A.}
      - holds: "'B' in machines.node4.cluster.resources"
        otherwise: {ko: 리소스 B가 없습니다., en: There is no resource B.}
      - holds: >-
          ['A', 'B'].all(id, resource(id).agent.endsWith(':Dummy'))
        otherwise:
          ko: A와 B는 Dummy 리소스여야 합니다.
          en: A and B must be Dummy resources.
      - holds: score(meta('A', 'priority')) == 5
        otherwise: {ko: A의 메타 속성 priority가 5가 아닙니다., en: The meta attribute priority of A is not 5.}
      - holds: score(meta('B', 'priority')) == 50
        otherwise: {ko: B의 메타 속성 priority가 50이 아닙니다., en: The meta attribute priority of B is not 50.}

  - id: locations
    text:
      ko: A는 node1을 100점, node2를 10점만큼 선호하고, B는 node2를 1000점만큼 선호합니다.
      en: A prefers node1 with a score of 100 and node2 with 10. B prefers node2 with 1000.
    checks:
      - holds: preference('node1', 'A') == 100
        otherwise: {ko: node1.example.com에서 A의 위치 점수 합계가 100점이 아닙니다., en: The location scores of A on node1.example.com don't add up to 100.}
      - holds: preference('node2', 'A') == 10
        otherwise: {ko: node2.example.com에서 A의 위치 점수 합계가 10점이 아닙니다., en: The location scores of A on node2.example.com don't add up to 10.}
      - holds: preference('node2', 'B') == 1000
        otherwise: {ko: node2.example.com에서 B의 위치 점수 합계가 1000점이 아닙니다., en: The location scores of B on node2.example.com don't add up to 1000.}
      - holds: preference('node1', 'B') == 0 && ['node3', 'node4'].all(n, preference(n, 'A') == 0 && preference(n, 'B') == 0)
        otherwise: {ko: A 또는 B에 다른 위치 제약 조건이 더 있습니다., en: A or B has further location constraints.}

  - id: together
    text:
      ko: B는 항상 A와 같은 노드에서 실행됩니다.
      en: B always runs on the same node as A.
    checks:
      - holds: follows('B', 'A')
        otherwise:
          ko: B가 반드시 A를 따르게 하는 제약 조건이 없습니다. 점수와 방향을 확인합니다. "B with A"와 "A with B"는 다릅니다.
          en: 'No constraint forces B to follow A. Check the score and the direction: "B with A" is not "A with B".'

  - id: scores
    text:
      ko: 두 리소스가 모두 node2에서 실행되고, node2에서 A의 점수는 1010에 두 리소스의 스티키니스를 더한 값입니다.
      en: Both run on node2, where A scores 1010 plus the stickiness of both.
    settling: '!idle'
    checks:
      - running: {resource: A, on: node2}
      - running: {resource: B, on: node2}
      - probe: {machine: node4, run: crm_simulate -sL, shows: 'A allocation score on node2\.example\.com: (1010|1012|2010)$'}
        otherwise:
          ko: crm_simulate -sL에서 A의 node2 점수가 1012도, 2010(스티키니스가 500일 때)도 아닙니다.
          en: In crm_simulate -sL, the score of A on node2 is neither 1012 nor, with a stickiness of 500, 2010.

  - id: stickiness
    text:
      ko: 모든 리소스의 스티키니스가 500입니다.
      en: Every resource has a stickiness of 500.
    checks:
      - holds: "['A', 'B'].all(id, score(meta(id, 'resource-stickiness')) == 500)"
        otherwise: {ko: A와 B에 적용되는 resource-stickiness가 500이 아닙니다., en: The resource-stickiness in effect for A and B is not 500.}
      - holds: machines.node4.cluster.resources.all(id, score(meta(id, 'resource-stickiness')) == 500)
        otherwise: {ko: A와 B 외에 resource-stickiness가 500이 아닌 리소스가 있습니다., en: A resource other than A and B has a resource-stickiness that is not 500.}

hints:
  - goal: priorities
    when: "!('A' in machines.node4.cluster.resources)"
    nudge: {ko: 먼저 리소스를 만듭니다., en: Create the resources first.}
    diagnosis: {ko: 'ocf:pacemaker:Dummy는 아무 일도 하지 않는 연습용 리소스입니다.', en: 'ocf:pacemaker:Dummy is a practice resource that does nothing.'}
    command: {machine: node4, type: pcs resource create A ocf:pacemaker:Dummy meta priority=5}
  - goal: priorities
    when: "!('B' in machines.node4.cluster.resources)"
    nudge: {ko: B가 아직 없습니다., en: B does not exist yet.}
    diagnosis: {ko: B는 A와 같은 에이전트를 쓰고 우선순위만 다르게 지정합니다., en: B uses the same agent as A with a different priority.}
    command: {machine: node4, type: pcs resource create B ocf:pacemaker:Dummy meta priority=50}
  - goal: priorities
    nudge: {ko: pcs resource config A B를 확인합니다., en: Check pcs resource config A B.}
    diagnosis: {ko: 기존 리소스의 메타 속성은 pcs resource meta로 바꿉니다., en: pcs resource meta changes the meta attributes of an existing resource.}
    command: {machine: node4, type: pcs resource meta A priority=5 && pcs resource meta B priority=50}
  - goal: locations
    when: cib('node4', "//rsc_location[starts-with(@id, 'cli-')][@rsc='A' or @rsc='B']")
    nudge: &locations {ko: pcs constraint location --full을 확인합니다., en: Check pcs constraint location --full.}
    diagnosis: {ko: 'cli-로 시작하는 제약 조건은 move나 ban 명령이 남긴 것입니다.', en: A constraint whose id begins with cli- was left behind by a move or a ban.}
    command: {machine: node4, type: pcs resource clear A; pcs resource clear B}
  - goal: locations
    when: cib('node4', "/cib/configuration/constraints[count(rsc_location[@rsc='A' or @rsc='B']) > 3]")
    nudge: *locations
    diagnosis:
      ko: 위치 제약 조건이 세 개보다 많고 점수는 모두 더해지므로, 전부 지우고 다시 만듭니다.
      en: There are more than three location constraints and their scores add up, so delete them all first.
    command: {machine: node4, type: "cibadmin --delete-all --force --xpath \"//rsc_location[@rsc='A' or @rsc='B' or @rsc-pattern]\""}
  - goal: locations
    when: "'A' in machines.node4.cluster.resources && 'B' in machines.node4.cluster.resources"
    nudge: *locations
    diagnosis: {ko: '노드=점수 형식으로 지정합니다. 노드 이름은 node1.example.com처럼 전체 이름을 씁니다.', en: 'Write NODE=SCORE, with the full node name, such as node1.example.com.'}
    command:
      machine: node4
      type: |-
        pcs constraint location A prefers node1.example.com=100 node2.example.com=10 &&
        pcs constraint location B prefers node2.example.com=1000
  - goal: together
    when: cib('node4', "/cib/configuration/constraints[count(rsc_colocation) = 1]/rsc_colocation[@rsc='A' and @with-rsc='B']")
    nudge: &colocations {ko: pcs constraint colocation에서 어느 리소스가 어느 리소스를 따르는지 확인합니다., en: Check in pcs constraint colocation which resource follows which.}
    diagnosis: {ko: 지금은 A가 B를 따르므로 제약 조건을 반대로 다시 만듭니다., en: 'A follows B now, so replace the constraint.'}
    command:
      machine: node4
      type: |-
        pcs constraint delete fact(cibValue('node4', '//rsc_colocation', 'id'))
        pcs constraint colocation add B with A
  - goal: together
    when: cib('node4', "//rsc_colocation[@rsc='A' or @rsc='B' or .//resource_ref[@id='A' or @id='B']]")
    nudge: *colocations
    diagnosis:
      ko: B가 INFINITY로 A를 따르는 제약 조건 하나만 필요하므로, 기존 것을 먼저 지웁니다.
      en: Only one constraint is needed, by which B follows A with INFINITY, so delete the others first.
    command: &part {machine: node4, type: "cibadmin --delete-all --force --xpath \"//rsc_colocation[@rsc='A' or @rsc='B' or .//resource_ref[@id='A' or @id='B']]\""}
  - goal: together
    when: "'A' in machines.node4.cluster.resources && 'B' in machines.node4.cluster.resources"
    nudge: {ko: 어느 리소스가 어느 리소스를 따라야 합니까?, en: Which resource should follow which?}
    diagnosis: {ko: '"B with A"는 B가 A를 따른다는 뜻입니다. 점수를 생략하면 INFINITY입니다.', en: '"B with A" means that B follows A. The default score is INFINITY.'}
    command: {machine: node4, type: pcs constraint colocation add B with A}
  - goal: scores
    when: cib('node4', "/cib/configuration/constraints[count(rsc_colocation[@rsc='A' or @rsc='B' or .//resource_ref[@id='A' or @id='B']]) > 1]")
    nudge: *colocations
    diagnosis:
      ko: 코로케이션이 여러 개이면 점수가 거듭 더해지므로, 전부 지우고 하나만 만듭니다.
      en: Several colocations add their scores more than once, so delete them all and create one.
    command: *part
  - goal: scores
    when: runs('A') != '' && runs('A') != 'node2' && runs('A') == runs('B') && int(resource('A').meta['resource-stickiness']) > 450 && size(machines.node4.cluster.standby) == 0
    nudge: {ko: crm_simulate -sL에서 A가 현재 노드에 머무는 이유를 찾습니다., en: Use crm_simulate -sL to see what keeps A where it is.}
    diagnosis:
      ko: 두 리소스의 stickiness가 현재 노드에 더해지므로, A를 node2로 한 번 옮깁니다.
      en: The stickiness of both counts for their current node, so move A to node2 once.
    command: {machine: node4, type: pcs resource move A node2.example.com}
  - goal: stickiness
    when: cib('node4', "//primitive//nvpair[@name='resource-stickiness' and @value!='500']")
    nudge: {ko: pcs resource config를 확인합니다., en: Check pcs resource config.}
    diagnosis: {ko: 리소스에 직접 설정한 값이 기본값보다 우선합니다. 빈 값을 지정하면 삭제됩니다., en: A resource's own value overrides the default. An empty value removes it.}
    command:
      machine: node4
      type: pcs resource meta fact(cibValue('node4', "//primitive[.//nvpair[@name='resource-stickiness' and @value!='500']]", 'id')) resource-stickiness=
  - goal: stickiness
    nudge: {ko: 노드가 복구될 때마다 리소스가 페일백해야 합니까?, en: Should resources fail back whenever a node returns?}
    diagnosis: {ko: 리소스를 옮길 때마다 서비스가 잠시 중단됩니다. 스티키니스를 리소스 기본값으로 설정합니다., en: Every move is a short outage. Set the stickiness as a resource default.}
    command: {machine: node4, type: pcs resource defaults update resource-stickiness=500}

  - goal: [failure, weaknesses]
    when: >-
      (resources('A') + resources('B')).exists(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0
      && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node4
      type: pcs resource update fact((resources('A') + resources('B')).filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s
  - goal: [standby, back]
    when: machines.node4.cluster.running && 'node1.example.com' in machines.node4.cluster.standby
    nudge: {ko: pcs status에서 노드의 상태를 확인합니다., en: Check the nodes in pcs status.}
    diagnosis: {ko: node1이 스탠바이 상태여서 리소스를 넘겨받지 못합니다., en: "node1 is in standby, so it takes over nothing."}
    command: {machine: node4, type: pcs node unstandby node1.example.com}
  - goal: standby
    nudge: {ko: node2가 빠지면 어느 노드의 점수가 가장 높습니까?, en: Which node has the highest score without node2?}
    diagnosis:
      ko: A는 점수가 100인 node1로 가고, B는 A를 따라가야 합니다.
      en: A must go to node1, where it scores 100, and B must follow.
    command: {machine: node4, type: crm_simulate -sL}
  - goal: back
    nudge: {ko: node2가 돌아오면 두 노드의 점수는 얼마입니까?, en: What do the two nodes score once node2 is back?}
    diagnosis:
      ko: node1의 100에 두 리소스의 stickiness를 더한 값이 node2의 1010보다 커야 합니다.
      en: node1's 100 plus the stickiness of both must outweigh node2's 1010.
    command: {machine: node4, type: crm_simulate -sL}
  - goal: failure
    nudge: {ko: 리소스가 죽으면 클러스터는 어떻게 알아차립니까?, en: How does the cluster notice that a resource has died?}
    diagnosis:
      ko: monitor가 장애를 발견해야 하고, on-fail과 제약 조건이 A와 B의 재시작을 허용해야 합니다.
      en: A monitor must find it, and on-fail and the constraints must let both restart together.
    command: {machine: node4, type: pcs resource config A B}

exam:
  - id: standby
    title: {ko: node2를 스탠바이로 전환합니다., en: node2 is put into standby.}
    weight: 1
    do: [{run: {machine: node4, command: pcs node standby node2.example.com}}]
    expect:
      - within: 30
        holds: runs('A') == 'node1' && runs('B') == 'node1'
        text: {ko: A와 B가 모두 node1에서 실행됩니다., en: A and B both run on node1.}
  - id: back
    title: {ko: node2를 스탠바이로 전환했다가 복귀시킵니다., en: node2 returns from standby.}
    weight: 1
    do:
      - run: {machine: node4, command: pcs node standby node2.example.com --wait=60}
      - run: {machine: node4, command: pcs node unstandby node2.example.com --wait=60}
    expect:
      - within: 30
        holds: "!('node2.example.com' in machines.node4.cluster.standby) && runs('A') == 'node1' && runs('B') == 'node1'"
        text: {ko: node2가 돌아와도 A와 B는 node1에서 실행됩니다., en: 'node2 is back, and A and B run on node1.'}

promises:
  - id: failure
    served: A
    succeeds: node4# test "$(crm_resource -r A -WQ)" = "$(crm_resource -r B -WQ)"
    under: [kill]
    within: 70

symptoms:
  - {at: start, machine: node4, run: pcs resource status, shows: 'NO resources configured'}
  - {at: start, machine: node4, run: pcs resource create A ocf:pacemaker:Dummy priority=5, shows: 'invalid resource option'}
  - {at: start, machine: node4, run: 'pcs resource create A ocf:pacemaker:Dummy; pcs constraint location A prefers node1=100', shows: 'does not appear to exist in configuration'}
  - {at: end, machine: node4, run: crm_simulate -sL, shows: 'A allocation score on node1\.example\.com: 100'}
  - {at: end, machine: node4, run: crm_simulate -sL, shows: 'B allocation score on node1\.example\.com: -INFINITY'}
