# Nodes fail one after another, and the last one still runs the service.
id: last-man
exercise: quorum4
title:
  ko: 마지막 노드까지
  en: Last man standing
duration: 15
difficulty: intermediate
world: ready
machines: [node1, node2, node3, node4, host]

# This cluster has no fence device.
tolerated: [fencing-disabled]

goals:
  - id: follow
    text:
      ko: 노드를 하나씩 잃을 때마다 기대 표 수(expected votes)가 줄어듭니다.
      en: The expected votes decrease as nodes fail one at a time.
    checks:
      - each: &nodes [node1, node2, node3, node4]
        holds: file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*last_man_standing:\s*1')
        otherwise:
          ko: $node의 corosync.conf에 last_man_standing이 설정되어 있지 않습니다.
          en: last_man_standing is not set in corosync.conf on $node.

  - id: last
    text:
      ko: 노드가 두 대에서 node1 한 대로 줄어도 쿼럼을 유지합니다.
      en: The cluster can shrink from two nodes to node1 alone.
    checks:
      - each: *nodes
        holds: file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker:\s*1')
        otherwise:
          ko: 2표 중 1표는 동률인데, $node의 corosync.conf에는 동률을 해소하는 옵션이 없습니다.
          en: One vote of two is a tie, and no option in corosync.conf on $node breaks it.
      - each: *nodes
        holds: >-
          !file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker_node:\s*(highest|[2-9])')
        otherwise:
          ko: $node의 corosync.conf에서는 node1이 아닌 노드가 동률을 해소합니다.
          en: In corosync.conf on $node, a node other than node1 breaks the tie.

  - id: running
    text:
      ko: 네 노드가 모두 새 설정으로 동작하고, 실행 중인 web을 어느 노드든 넘겨받을 수 있습니다.
      en: All four nodes use the new settings, web is running, and any node can take it over.
    settling: "!idle || ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].cluster.running) && size(machines.node1.cluster.online) < 4"
    checks:
      - each: *nodes
        holds: machines.$node.cluster.running && '$node.example.com' in machines.node1.cluster.online
        otherwise: {ko: $node 노드가 온라인이 아닙니다., en: $node is not online.}
      - each: *nodes
        holds: "['last_man_standing', 'auto_tie_breaker'].all(option, option in machines.$node.cluster.quorumOptions)"
        otherwise:
          ko: $node에서 실행 중인 corosync에 두 옵션이 모두 적용되어 있지는 않습니다.
          en: corosync on $node is not running with both options.
      - running: web
      - each: *nodes
        takesOver: {resource: web, on: $node}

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
        otherwise: {ko: 리소스가 관리 대상이 아니거나 쿼럼을 요구하지 않습니다., en: 'The resource is unmanaged, or does not require quorum.'}

hints:
  - goal: follow
    each: *nodes
    when: &off "!machines.$node.running && !machines.$node.booting"
    nudge: &off-look {ko: 구성도에서 꺼진 노드를 찾습니다., en: Look for a node that is powered off in the topology.}
    diagnosis: &off-why {ko: pcs는 모든 노드의 설정을 함께 바꾸므로 $node 노드도 켜져 있어야 합니다., en: 'pcs changes the configuration of all nodes together, so $node must be up.'}
    command: &power-on {machine: host, type: virsh start $node}
  - goal: follow
    when: &runs "['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].cluster.running)"
    nudge: &refused {ko: pcs quorum update의 오류 메시지를 읽어 봅니다., en: Read the error message of pcs quorum update.}
    diagnosis: &stopped {ko: 쿼럼 옵션은 모든 노드에서 클러스터를 중지한 뒤에만 바꿀 수 있습니다., en: Quorum options can only be changed while the cluster is stopped on all nodes.}
    command: &stop {machine: node1, type: pcs cluster stop --all}
  - goal: follow
    when: "!machines.node1.cluster.running"
    nudge: {ko: man votequorum에서 last를 검색합니다., en: Search man votequorum for "last".}
    diagnosis: {ko: last_man_standing은 노드를 잃고 10초 뒤에 기대 표 수를 다시 계산합니다., en: last_man_standing recalculates the expected votes 10 seconds after a node is lost.}
    command: {machine: node1, type: pcs quorum update last_man_standing=1 wait_for_all=1}
  - {goal: last, each: *nodes, when: *off, nudge: *off-look, diagnosis: *off-why, command: *power-on}
  - goal: last
    each: *nodes
    when: file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker_node:\s*(highest|[2-9])')
    nudge: {ko: $node의 corosync.conf에서 quorum 섹션을 읽어 봅니다., en: Read the quorum section of corosync.conf on $node.}
    diagnosis: {ko: auto_tie_breaker_node가 없으면 노드 ID가 가장 낮은 노드가 동률을 해소합니다., en: 'Without auto_tie_breaker_node, the node with the lowest ID breaks the tie.'}
    command: {machine: $node, type: pcs cluster stop --all; sed -i /auto_tie_breaker_node/d /etc/corosync/corosync.conf; pcs cluster sync}
  - {goal: last, when: *runs, nudge: *refused, diagnosis: *stopped, command: *stop}
  - goal: last
    when: "!machines.node1.cluster.running"
    nudge: {ko: 2표 중 1표는 과반수입니까?, en: Is one vote of two a majority?}
    diagnosis: {ko: auto_tie_breaker를 켜면 노드 ID가 가장 낮은 노드는 절반의 표로도 쿼럼을 유지합니다., en: 'With auto_tie_breaker, half of the votes is enough for the node with the lowest ID.'}
    command: {machine: node1, type: pcs quorum update auto_tie_breaker=1}
  - goal: running
    each: *nodes
    when: >-
      machines.$node.cluster.running && ['last_man_standing', 'auto_tie_breaker'].exists(option, !(option in machines.$node.cluster.quorumOptions)
      && file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*' + option + r':\s*1'))
    nudge: {ko: $node에서 corosync-quorumtool의 Flags를 확인합니다., en: Check the Flags line of corosync-quorumtool on $node.}
    diagnosis: {ko: corosync는 쿼럼 옵션을 시작할 때 읽습니다. 클러스터를 다시 시작합니다., en: corosync reads quorum options when it starts. Restart the cluster.}
    command: {machine: node1, type: pcs cluster stop --all && pcs cluster start --all --wait=120}
  - goal: running
    nudge: {ko: pcs status를 확인합니다., en: Check pcs status.}
    diagnosis: {ko: 설정을 바꾼 뒤에는 모든 노드에서 클러스터를 시작해야 합니다., en: 'After the change, the cluster must be started on all nodes.'}
    command: {machine: node1, type: pcs cluster start --all --wait=120}
  - goal: safe
    when: property('no-quorum-policy').matches('(?i)ignore|freeze')
    nudge: {ko: pcs property에서 no-quorum-policy를 확인합니다., en: Check no-quorum-policy in pcs property.}
    diagnosis: {ko: 기본값인 stop은 쿼럼을 잃은 쪽의 리소스를 중지합니다., en: 'The default, stop, stops the resources of the side that loses quorum.'}
    command: {machine: node1, type: pcs property set no-quorum-policy=stop}

  - goal: one-by-one
    when: file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*last_man_standing_window:\s*([3-9]\d{4}|\d{6})')
    nudge: {ko: pcs quorum config 출력을 확인합니다., en: Check pcs quorum config.}
    diagnosis:
      ko: last_man_standing_window가 길어서 표를 다시 계산하기 전에 다음 노드가 죽습니다.
      en: last_man_standing_window is so long that the next node fails before the votes are recalculated.
    command:
      machine: node1
      type: |-
        pcs cluster stop --all
        pcs quorum update last_man_standing_window=10000
        pcs cluster start --all --wait=120
  - goal: weaknesses
    when: >-
      'last_man_standing' in machines.node1.cluster.quorumOptions
      && !('wait_for_all' in machines.node1.cluster.quorumOptions)
    nudge: {ko: pcs quorum config 출력을 확인합니다., en: Check pcs quorum config.}
    diagnosis:
      ko: wait_for_all이 없으면 돌아온 노드들이 따로 과반을 이룰 수 있습니다.
      en: Without wait_for_all, returning nodes can form a majority of their own.
    command:
      machine: node1
      type: |-
        pcs cluster stop --all
        pcs quorum update wait_for_all=1
        pcs cluster start --all --wait=120
  - goal: [one-by-one, at-once, any-node]
    nudge: {ko: 노드가 빠질 때마다 Expected votes는 어떻게 바뀝니까?, en: How do the expected votes change as nodes fail?}
    diagnosis:
      ko: 기대 표 수는 쿼럼이 남아 있을 때만 잠시 뒤에 줄어들며, 노드마다 한 표여야 합니다.
      en: The expected votes fall after a short wait and only while quorum lasts, with one vote for each node.
    command: {machine: node1, type: pcs quorum status}

exam:
  - id: one-by-one
    title: {ko: 'node4, node3, node2의 전원이 차례로 꺼집니다.', en: 'node4, node3 and node2 lose power, one at a time.'}
    weight: 1
    do: [{powerOff: node4}, {wait: 30}, {powerOff: node3}, {wait: 30}, {powerOff: node2}]
    expect:
      - within: 60
        holds: machines.node1.cluster.quorate && runs('web') == 'node1'
        text: {ko: node1 혼자 쿼럼을 유지하고 web을 실행합니다., en: node1 alone keeps quorum and runs web.}
  - id: at-once
    title: {ko: 세 노드의 전원이 동시에 꺼집니다., en: Three nodes lose power at once.}
    weight: 1
    do: [{powerOff: node4}, {powerOff: node3}, {powerOff: node2}]
    expect:
      - within: 60
        holds: "!machines.node1.cluster.quorate && runs('web') == ''"
        text: {ko: node1은 4표 중 1표뿐이므로 쿼럼을 잃고 web을 중지합니다., en: 'With one vote of four, node1 loses quorum and stops web.'}

promises:
  - id: any-node
    weight: 0
    served: web
    keepsQuorum: true
    under: [power-off]
    within: 60

symptoms:
  - {at: start, machine: node1, run: corosync-quorumtool, shows: 'Quorum: +3'}
  - {at: end, machine: node1, run: corosync-quorumtool, shows: 'LastManStanding'}
