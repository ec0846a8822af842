# A node that has lost its clients is still a healthy member. ping measures that, and a rule acts on it.
id: lost-uplink
title:
  ko: 끊어진 업링크
  en: A lost uplink
duration: 20
difficulty: intermediate
world: after-practice-pair
after: second-link
machines: [node1, node2]

# A ping resource measures the node that it runs on, so each node may have its own.
tolerated: [{weakness: takeover-forbidden, resource: 'ocf:pacemaker:ping'}]
# With `prefers`, the two ping resources of solution-per-node.sh only trade nodes.
exempt: [avoids → prefers]

goals:
  - id: measure
    text:
      ko: 두 노드가 게이트웨이에 닿는지를 주기적으로 검사합니다.
      en: Both nodes keep checking whether they reach the gateway.
    settling: '!idle'
    checks:
      - holds: size(resources('ocf:pacemaker:ping')) > 0
        otherwise: {ko: 연결 상태를 검사하는 리소스가 없습니다., en: No resource checks connectivity.}
      - holds: resources('ocf:pacemaker:ping').exists(r, includes(parameter(r.id, 'host_list'), '192.168.90.1'))
        otherwise: {ko: 검사 대상에 192.168.90.1이 없습니다., en: 192.168.90.1 is not among the hosts that it checks.}
      - each: [node1, node2]
        holds: resources('ocf:pacemaker:ping').exists(r, '$node' in r.machines && includes(parameter(r.id, 'host_list'), '192.168.90.1'))
        otherwise: {ko: $node에서는 게이트웨이를 검사하는 리소스가 실행되고 있지 않습니다., en: No resource that checks the gateway is running on $node.}

  - id: predict
    level: extended
    weight: 0
    text:
      ko: "예측: 게이트웨이에 닿지 않는 노드에 -INFINITY를 주는 규칙이 있습니다. 게이트웨이 자체가 ping에 응답하지 않으면 web은 어디에서 실행됩니까? (none: 어디에도 없음)"
      en: "Predict: a rule gives -INFINITY to a node that doesn't reach the gateway. Where does web run when the gateway itself stops answering pings?"
    choices: [node1, node2, none]
    checks:
      - answer: "'none'"
        otherwise: {ko: 이 규칙은 어느 노드에 적용됩니까?, en: To which nodes does the rule apply then?}

  - id: follow
    latent: true
    text:
      ko: 날짜나 시각과 상관없이 검사 결과가 web의 위치를 결정하고, web은 어느 노드에서든 실행될 수 있습니다.
      en: The result decides where web runs, whatever the date or time, and either node can run it.
    settling: '!idle'
    checks:
      # Node health or a colocation can do a rule's work. The review sees whether anything uses the result.
      - holds: size(resources('ocf:pacemaker:ping')) > 0
        otherwise: {ko: 연결 상태를 검사하는 리소스가 없습니다., en: No resource checks connectivity.}
      # The trials of the gateway run only in the present. The promise tries any other date rule at its times.
      - holds: >-
          !machines.exists(n, cib(n, "//rsc_location[.//date_expression][.//@score-attribute or .//expression[not(starts-with(@attribute, '#'))]]"))
        otherwise: {ko: 노드 속성을 읽는 규칙이 날짜나 시각에 따라 달라집니다., en: A rule that reads a node attribute depends on the date or time.}
      - reviewed: [ping-unused, attribute-not-maintained, attribute-set-by-hand]
      - running: web
      - each: [node1, node2]
        takesOver: {resource: web, on: $node}

hints:
  - goal: measure
    when: size(resources('ocf:pacemaker:ping')) == 0
    nudge: {ko: pcs resource describe ocf:pacemaker:ping을 읽어 봅니다., en: 'Read pcs resource describe ocf:pacemaker:ping.'}
    diagnosis:
      ko: 모든 노드에서 ping 리소스의 클론이 응답 결과를 노드 속성 pingd에 기록해야 합니다.
      en: A cloned ping resource must record each node's result in the attribute pingd.
    command:
      machine: node1
      type: pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 multiplier=1000 dampen=15s op monitor interval=10s clone
  - goal: measure
    when: resources('ocf:pacemaker:ping').exists(r, size(r.parents) == 0)
    nudge: {ko: pcs status에서 ping 리소스가 몇 개의 노드에서 실행되는지 확인합니다., en: Check in pcs status on how many nodes the ping resource runs.}
    diagnosis: {ko: 노드를 비교하려면 노드마다 자신의 값이 있어야 합니다., en: 'To compare the nodes, each needs a value of its own.'}
    command: {machine: node1, type: 'pcs resource clone resource(ocf:pacemaker:ping)'}
  - goal: measure
    nudge: {ko: pcs resource config에서 host_list를 확인합니다., en: Check host_list in pcs resource config.}
    diagnosis: {ko: ping 리소스는 클라이언트와 같은 경로로 닿는 주소를 검사해야 합니다., en: The ping resource must check an address that is reached the same way as the clients.}
    command: {machine: node1, type: 'pcs resource update resource(ocf:pacemaker:ping) host_list=192.168.90.1'}
  - goal: predict
    nudge: {ko: 게이트웨이가 응답하지 않으면 각 노드의 pingd는 얼마입니까?, en: What is pingd on each node while the gateway is silent?}
    diagnosis: {ko: pingd가 두 노드 모두 0이 되어 web은 어디에서도 실행될 수 없습니다., en: 'pingd is 0 on both nodes, so web may run nowhere.'}
    command: {machine: node1, type: lab answer predict none}
  - goal: follow
    each: [node1, node2]
    when: cib('node1', "//node[@uname='$node']//nvpair[@name='pingd']")
    nudge: {ko: pcs node attribute를 확인합니다., en: Check pcs node attribute.}
    diagnosis: {ko: 수동으로 설정한 속성은 연결 상태와 상관없이 그대로입니다., en: 'An attribute that was set by hand stays the same, whatever happens to the network.'}
    command: {machine: node1, type: pcs node attribute $node pingd=}
  - goal: follow
    when: cib('node1', "//rsc_location/rule[starts-with(@score, '-')]")
    nudge: {ko: 게이트웨이가 응답하지 않을 때 두 노드의 점수를 따져 봅니다., en: Work out the scores of both nodes while the gateway is silent.}
    diagnosis:
      ko: 점수가 음수인 노드에서는 실행되지 않으므로, 위치 규칙을 지우고 연결된 노드에 점수를 줍니다.
      en: A negative score rules a node out, so replace the location rules by one that rewards a connection.
    command: &replace-rule
      machine: node1
      type: |-
        cibadmin --delete-all --force --xpath '//rsc_location[rule]'
        pcs resource update resource(ocf:pacemaker:ping) name= multiplier=1000
        pcs constraint location web rule score-attribute=pingd defined pingd
  - goal: follow
    when: >-
      cib('node1', "//rsc_location[.//date_expression][.//@score-attribute or .//expression[not(starts-with(@attribute, '#'))]]")
    nudge: {ko: pcs constraint --all에서 date가 들어간 규칙을 찾습니다., en: Look for a rule with a date in pcs constraint --all.}
    diagnosis:
      ko: 날짜 조건이 맞지 않는 동안에는 규칙이 아무 경고 없이 무시됩니다. 날짜 없이 다시 만듭니다.
      en: Outside its dates, a rule is ignored without any warning. Create it again without them.
    command: *replace-rule
  - goal: follow
    when: >-
      cib('node1', '//rule[@score-attribute]') && size(resources('ocf:pacemaker:ping')) > 0
      && !cib('node1', "//primitive[@type='ping']//nvpair[@name='multiplier' and @value > 200]")
    nudge: {ko: crm_simulate -Ls로 두 노드에서 vip의 점수를 비교합니다., en: Compare the scores of vip on both nodes with crm_simulate -Ls.}
    diagnosis:
      ko: pingd가 web의 stickiness 합인 200보다 커야 그룹이 옮겨 갑니다.
      en: pingd must exceed 200, the stickiness of web, to move it.
    command: {machine: node1, type: 'pcs resource update resource(ocf:pacemaker:ping) multiplier=1000'}
  - goal: follow
    when: "!cib('node1', '//rsc_location/rule')"
    nudge: {ko: pcs constraint location --help에서 rule을 찾아봅니다., en: Look for rule in pcs constraint location --help.}
    diagnosis:
      ko: ping은 속성을 기록할 뿐입니다. score-attribute를 쓴 규칙이 그 값을 노드의 점수에 더합니다.
      en: ping only records an attribute. A rule with score-attribute adds its value to the node's score.
    command: {machine: node1, type: pcs constraint location web rule score-attribute=pingd defined pingd}
  - goal: follow
    nudge: {ko: pcs constraint의 규칙과 crm_mon -1A의 속성 이름을 비교합니다., en: Compare the rule in pcs constraint with the attributes in crm_mon -1A.}
    diagnosis: {ko: 규칙은 ping 리소스가 기록하는 속성을 읽어야 합니다. 규칙을 다시 만듭니다., en: The rule must read the attribute that the ping resource writes. Create it again.}
    command: *replace-rule

  - goal: [upstream, cable, weaknesses]
    when: >-
      size(resources('ocf:pacemaker:ping')) > 0 && !operations('ocf:pacemaker:ping').exists(op, op.name == 'monitor'
      && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && !('start-delay' in op))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 게이트웨이는 monitor가 실행될 때만 확인하므로, 지연 없이 자주 실행되어야 합니다.
      en: The gateway is pinged only by the monitor, so that must run often and without a delay.
    command: {machine: node1, type: pcs resource update resource(ocf:pacemaker:ping) op monitor interval=10s timeout=60s}
  - goal: [upstream, gateway, cable]
    nudge:
      ko: 한 노드나 두 노드가 게이트웨이를 잃으면 web의 점수는 얼마입니까?
      en: What does web score when one node loses the gateway, or both?
    diagnosis:
      ko: 연결된 노드가 stickiness보다 크게 앞서야 하고, 어느 노드도 음수가 되면 안 됩니다.
      en: A connected node must lead by more than the stickiness, and no score may be negative.
    command: {machine: node1, type: crm_simulate -sL}
  - goal: fencing
    nudge: {ko: 어느 장치가 어느 노드를 펜싱합니까?, en: Which device fences which node?}
    diagnosis:
      ko: 노드마다 활성화된 장치가 있어야 하고, 그 장치의 주소와 계정, 노드 이름이 맞아야 합니다.
      en: Every node needs an enabled device with the right address, login and node name.
    command: {machine: node1, type: pcs stonith config}

exam:
  - id: upstream
    title: {ko: 케이블은 꽂힌 채 두 노드가 차례로 게이트웨이와 끊어집니다., en: 'Each node in turn loses the gateway, while its cable stays plugged in.'}
    weight: 1
    do:
      - fault: {kind: link, network: internal, from: runs(vip), to: host, cut: true}
      - wait: 90
      - fault: {kind: heal}
      - fault: {kind: link, network: internal, from: spare(vip), to: host, cut: true}
    expect:
      # A website that never moved would be reached again now, only because the fault has moved.
      - within: 0
        probe: {machine: runs(vip), run: '! ping -c 1 -W 1 192.168.90.1'}
        text:
          ko: 웹 사이트가 90초 안에 첫 노드를 떠나 다른 노드로 이동해 있습니다.
          en: The website has left the first node for the other within 90 seconds.
      - &served
        within: 90
        servedAt: {address: http://192.168.90.200/, from: host}
        text: {ko: 클라이언트가 웹 사이트에 접속할 수 있습니다., en: Clients reach the website.}
    always:
      holds: machines.node1.running && machines.node2.running
      text: {ko: 어느 노드도 펜싱되지 않습니다., en: No node is fenced.}
  - id: gateway
    title: {ko: 게이트웨이가 ping에만 응답하지 않습니다., en: 'The gateway stops answering pings, and works otherwise.'}
    weight: 1
    do: [{run: {machine: host, command: sysctl -w net.ipv4.icmp_echo_ignore_all=1}}]
    expect: [*served]
  - id: fencing
    title: {ko: 각 노드를 차례로 펜싱합니다., en: Each node is fenced in turn.}
    weight: 1
    expect: [{fenceable: all, text: {ko: 펜싱이 여전히 동작합니다., en: Fencing still works.}}]

promises:
  - id: cable
    served: 192.168.90.200
    staysUp: [node1, node2]
    under: [uplink]
    within: 90

symptoms:
  - {at: start, machine: node1, run: corosync-cfgtool -s | grep -c LINK, shows: '^2'}
  - {at: end, machine: node1, run: sleep 20; crm_mon -1A, shows: 'Node Attributes'}
