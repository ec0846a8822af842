# Scores: where two resources go when their preferences disagree and they must stay together.
id: score
format: 2
exercise: ex08
title:
  ko: INFINITY와 점수
  en: INFINITY and scores
world: ready
machines: [node4, node1, node2, node3]

goals:
  - id: priorities
    level: required
    text:
      ko: 리소스 A의 priority는 5, B의 priority는 50입니다.
      en: Resource A has priority 5, B has priority 50.
    checks:
      - holds: "'A' in machines.node4.cluster.resources && 'B' in machines.node4.cluster.resources"
        otherwise:
          ko: 리소스 A와 B가 아직 없습니다.
          en: Resources A and B aren't there yet.
      - holds: >-
          'priority' in machines.node4.cluster.resources.A.meta && machines.node4.cluster.resources.A.meta.priority == '5'
          && 'priority' in machines.node4.cluster.resources.B.meta && machines.node4.cluster.resources.B.meta.priority == '50'
        otherwise:
          ko: priority는 메타 속성입니다. meta 뒤에 적습니다.
          en: The priority is a meta attribute; it stands behind meta.

  - id: locations
    level: required
    text:
      ko: A는 node1을 100, node2를 10만큼, B는 node2를 1000만큼 선호합니다.
      en: A prefers node1 by 100 and node2 by 10; B prefers node2 by 1000.
    checks:
      - probe:
          machine: node4
          run: cibadmin -Q -A "//rsc_location[@rsc='A' and @node='node1.example.com' and @score='100']" >/dev/null && cibadmin -Q -A "//rsc_location[@rsc='A' and @node='node2.example.com' and @score='10']" >/dev/null
        otherwise:
          ko: A의 위치 제약이 node1=100, node2=10이 아닙니다. 노드는 클러스터가 아는 이름으로 부릅니다.
          en: "A's location constraints aren't node1=100 and node2=10. Call the nodes by the names that the cluster knows."
      - probe:
          machine: node4
          run: cibadmin -Q -A "//rsc_location[@rsc='B' and @node='node2.example.com' and @score='1000']" >/dev/null
        otherwise:
          ko: B의 위치 제약이 node2=1000이 아닙니다.
          en: B's location constraint isn't node2=1000.

  - id: together
    level: required
    text:
      ko: B는 언제나 A와 함께 있습니다.
      en: B is always where A is.
    checks:
      - probe:
          machine: node4
          run: cibadmin -Q -A "//rsc_colocation[@rsc='B' and @with-rsc='A' and @score='INFINITY']" >/dev/null
        otherwise:
          ko: B가 A를 따르는 INFINITY 제약이 없습니다. "B with A"와 "A with B"는 다릅니다.
          en: No constraint makes B follow A with INFINITY. "B with A" and "A with B" differ.

  - id: scores
    level: required
    text:
      ko: 둘 다 node2에서 실행되고, node2에서 A의 점수는 1010에 두 리소스의 stickiness를 더한 값입니다.
      en: Both run on node2, where A scores 1010 plus the stickiness of both.
    settling: '!idle'
    checks:
      - probe: {machine: node4, run: crm_simulate -sL, shows: '^pcmk__primitive_assign: A allocation score on node2\.example\.com: (1010|1012|2010)$'}
        otherwise:
          ko: node2에서 A의 점수가 1012(stickiness가 500이면 2010)가 아닙니다(crm_simulate -sL). 함께 있어야 하는 B의 점수가 A에 더해집니다.
          en: A's score on node2 is not 1012, or 2010 with a stickiness of 500 (crm_simulate -sL). What B, which must be with it, scores is added to A's.
      - holds: >-
          'A' in machines.node4.cluster.resources && machines.node4.cluster.resources.A.running == ['node2.example.com']
          && 'B' in machines.node4.cluster.resources && machines.node4.cluster.resources.B.running == ['node2.example.com']
        otherwise:
          ko: A와 B가 아직 node2에서 실행되지 않습니다.
          en: A and B don't run on node2 yet.

  - id: stickiness
    level: extended
    text:
      ko: 모든 리소스가 지금 있는 곳에 500만큼 머무르려 합니다.
      en: Every resource wants to stay where it is by 500.
    checks:
      - probe: {machine: node4, run: pcs resource defaults config, shows: 'resource-stickiness=500'}
        otherwise:
          ko: 리소스의 기본값에 resource-stickiness=500이 없습니다.
          en: The resource defaults lack resource-stickiness=500.

hints:
  - goal: priorities
    when: "!('A' in machines.node4.cluster.resources)"
    nudge: {ko: 먼저 리소스가 있어야 합니다., en: There must be resources first.}
    diagnosis: {ko: ocf:pacemaker:Dummy는 아무 일도 하지 않는 연습용 리소스입니다., en: 'ocf:pacemaker:Dummy is a resource for practice that does nothing.'}
    command: {machine: node4, type: pcs resource create A ocf:pacemaker:Dummy meta priority=5}
  - goal: priorities
    when: "!('B' in machines.node4.cluster.resources)"
    nudge: {ko: B가 아직 없습니다., en: B isn't there yet.}
    diagnosis: {ko: A와 같은 종류로 만들고 priority만 다르게 합니다., en: The same kind as A with another priority.}
    command: {machine: node4, type: pcs resource create B ocf:pacemaker:Dummy meta priority=50}
  - goal: priorities
    nudge: {ko: pcs resource config A B를 봅니다., en: Look at pcs resource config A B.}
    diagnosis: {ko: 있는 리소스의 메타 속성은 pcs resource meta로 바꿉니다., en: pcs resource meta changes the meta attributes of a resource that is there.}
    command: {machine: node4, type: pcs resource meta A priority=5 && pcs resource meta B priority=50}
  - goal: locations
    when: "'A' in machines.node4.cluster.resources && 'B' in machines.node4.cluster.resources"
    nudge: {ko: pcs constraint location을 봅니다., en: Look at pcs constraint location.}
    diagnosis: {ko: 노드의 이름은 node1이 아니라 node1.example.com입니다., en: 'The node is called node1.example.com, not node1.'}
    command: {machine: node4, type: pcs constraint location A prefers node1.example.com=100 node2.example.com=10 && pcs constraint location B prefers node2.example.com=1000}
  - goal: together
    when: cib('node4', "//rsc_colocation")
    nudge: {ko: 'pcs constraint colocation을 봅니다. 누가 누구를 따릅니까?', en: 'Look at pcs constraint colocation: who follows whom?'}
    diagnosis: {ko: '있는 제약은 방향이나 점수가 다릅니다. 지우고 나서 다시 만듭니다.', en: 'The constraint that is there has another direction or another score. Delete it, then make the right one.'}
    command: &part {machine: node4, type: pcs constraint colocation delete A B}
  - goal: together
    when: "'A' in machines.node4.cluster.resources && 'B' in machines.node4.cluster.resources"
    nudge: {ko: 누가 누구를 따릅니까?, en: Who follows whom?}
    diagnosis: {ko: "colocate(B, A)는 B가 A를 따른다는 뜻입니다. 점수를 적지 않으면 INFINITY입니다.", en: 'colocate(B, A) says that B follows A. Without a score it is INFINITY.'}
    command: {machine: node4, type: pcs constraint colocation add B with A}
  - goal: scores
    when: cib('node4', "/cib/configuration/constraints[count(rsc_colocation) > 1]")
    nudge: {ko: pcs constraint colocation이 몇 줄을 보여 줍니까?, en: How many lines does pcs constraint colocation show?}
    diagnosis: {ko: 'B가 A를 따르는 제약 말고도 있습니다. 점수가 겹쳐 더해집니다. 모두 지우고 하나만 다시 만듭니다.', en: 'There is more than the one that makes B follow A, and their scores add up. Delete them all and make the one again.'}
    command: *part
  - goal: scores
    when: cib('node4', "/cib/configuration/constraints[count(rsc_location) > 3]")
    nudge: {ko: pcs constraint location이 실습에 없는 것도 보여 줍니까?, en: Does pcs constraint location show more than this lab asks for?}
    diagnosis: {ko: '위치의 점수는 모두 더해집니다. A와 B의 위치 제약을 지우고 세 개만 다시 만듭니다.', en: 'All location scores count. Delete those of A and B, then make the three again.'}
    command: {machine: node4, type: "for i in A B; do pcs constraint delete $(pcs constraint ref $i | grep -E '^ +(location|cli)-'); done"}
  - goal: scores
    when: "'node2.example.com' in machines.node4.cluster.standby"
    nudge: {ko: pcs status가 node2를 어떻게 보여 줍니까?, en: How does pcs status show node2?}
    diagnosis: {ko: standby인 노드에는 아무것도 놓이지 않습니다., en: Nothing is placed on a node in standby.}
    command: {machine: node4, type: pcs node unstandby node2.example.com}
  - goal: scores
    when: size(machines.node4.cluster.online) < 4
    nudge: {ko: pcs status가 모든 노드를 Online으로 보여 줍니까?, en: Does pcs status show every node Online?}
    diagnosis: {ko: 멈춘 노드에는 아무것도 놓이지 않습니다., en: Nothing is placed on a node that has stopped.}
    command: {machine: node4, type: pcs cluster start --all --wait=60}
  - goal: scores
    when: >-
      cib('node4', "//rsc_colocation[@rsc='B' and @with-rsc='A']") && cib('node4', "//rsc_location[@rsc='B' and @score='1000']")
      && (size(machines.node4.cluster.resources.A.running) == 0 || cib('node4', "//nvpair[@name='target-role' and @value='Stopped']"))
    nudge: {ko: pcs status resources가 무엇이라고 합니까?, en: What does pcs status resources say?}
    diagnosis: {ko: '제약은 맞습니다. 리소스가 꺼져 있거나, 지난 실패가 막고 있습니다.', en: 'The constraints are right. A resource is disabled, or a past failure keeps it away.'}
    command: {machine: node4, type: pcs resource enable A B && pcs resource cleanup}
  - goal: scores
    when: >-
      cib('node4', "//rsc_colocation[@rsc='B' and @with-rsc='A']") && cib('node4', "//rsc_location[@rsc='B' and @score='1000']")
      && machines.node4.cluster.resources.A.running != ['node2.example.com']
    nudge: {ko: 'crm_simulate -sL을 봅니다. 무엇이 A를 지금 있는 곳에 붙잡습니까?', en: 'Look at crm_simulate -sL: what holds A where it is?'}
    diagnosis: {ko: '두 리소스가 머무르려는 점수(stickiness)가 node2의 1010보다 큽니다. 한 번 손으로 옮기면 그다음에는 거기에 머무릅니다.', en: 'What both score for staying (stickiness) is more than the 1010 of node2. Move A once by hand; after that it stays there.'}
    command: {machine: node4, type: pcs resource move A node2.example.com}
  - goal: stickiness
    nudge: {ko: '노드가 돌아오면 리소스도 돌아가야 합니까?', en: 'When a node comes back, should the resources move back?'}
    diagnosis: {ko: 옮기는 것도 중단입니다. 머무르려는 점수를 기본값으로 둡니다., en: Moving is an interruption too. Make staying a default.}
    command: {machine: node4, type: pcs resource defaults update resource-stickiness=500}

exam:
  - id: standby
    title: {ko: node2가 standby가 됩니다., en: node2 goes into standby.}
    do: [{run: {machine: node4, command: pcs node standby node2.example.com}}]
    expect:
      - within: 30
        holds: >-
          machines.node4.cluster.resources.A.running == ['node1.example.com']
          && machines.node4.cluster.resources.B.running == ['node1.example.com']
        text: {ko: A와 B가 함께 node1로 옮겨집니다., en: A and B move to node1 together.}
  - id: back
    title: {ko: node2가 standby였다가 돌아옵니다., en: node2 was in standby and comes back.}
    do:
      - run: {machine: node4, command: pcs node standby node2.example.com --wait=60}
      - run: {machine: node4, command: pcs node unstandby node2.example.com --wait=60}
    expect:
      - within: 60
        holds: >-
          !('node2.example.com' in machines.node4.cluster.standby)
          && machines.node4.cluster.resources.A.running == ['node1.example.com']
          && machines.node4.cluster.resources.B.running == ['node1.example.com']
        text: {ko: 500의 stickiness로 둘 다 node1에 머무릅니다(1100 대 1010)., en: 'With a stickiness of 500 both stay on node1 (1100 against 1010).'}
  - id: failure
    title: {ko: node2에서 A가 사라집니다., en: A dies on node2.}
    do: [{run: {machine: node2, command: rm -f /run/Dummy-A.state}}]
    expect:
      - within: 30
        holds: >-
          machines.node4.cluster.resources.A.running == ['node2.example.com'] && !machines.node4.cluster.resources.A.failed
          && cib('node4', "//node_state[@uname='node2.example.com']//lrm_rsc_op[@id='A_last_failure_0']")
        text: {ko: 모니터가 알아채고 다시 시작합니다., en: The monitor notices and starts it again.}

symptoms:
  - {at: start, machine: node4, run: pcs resource status, shows: 'NO resources configured'}
  - {at: start, machine: node4, run: pcs resource create A ocf:pacemaker:Dummy priority=5, shows: 'invalid resource option'}
  - {at: start, machine: node4, run: 'pcs resource create A ocf:pacemaker:Dummy; pcs constraint location A prefers node1=100', shows: 'does not appear to exist in configuration'}
  - {at: end, machine: node4, run: crm_simulate -sL, shows: 'A allocation score on node1\.example\.com: 100'}
  - {at: end, machine: node4, run: crm_simulate -sL, shows: 'B allocation score on node1\.example\.com: -INFINITY'}
