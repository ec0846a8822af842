# Nodes are lost one after the other, and the last one still serves.
id: last-man
format: 2
exercise: quorum4
title:
  ko: 마지막 노드까지
  en: Last man standing
world: ready
machines: [node1, node2, node3, node4]

goals:
  - id: follow
    level: required
    text:
      ko: 노드를 하나씩 잃을 때마다 기대 표가 줄어듭니다.
      en: The expected votes follow, as one node after the other is lost.
    checks:
      - probe: {machine: node1, run: pcs quorum config, shows: 'last_man_standing: 1'}
        otherwise:
          ko: corosync.conf에 last_man_standing이 없습니다. 클러스터가 멈춰 있을 때만 바꿀 수 있습니다.
          en: corosync.conf lacks last_man_standing. It can be changed only while the cluster is stopped.

  - id: last
    level: required
    text:
      ko: 두 대가 남은 뒤에도 node1 혼자 계속할 수 있습니다.
      en: From two nodes it can go down to one, node1.
    checks:
      - probe: {machine: node1, run: pcs quorum config, shows: 'auto_tie_breaker: 1'}
        otherwise:
          ko: 두 대 중 한 대는 동률입니다. 동률을 가르는 옵션이 없습니다.
          en: One of two is a tie, and no option breaks it.

  - id: running
    level: required
    text:
      ko: 네 노드가 그 설정으로 실행됩니다.
      en: All four nodes run with it.
    settling: "!idle || ['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].cluster.running && size(machines[n].cluster.online) < 4)"
    checks:
      - holds: size(machines.node1.cluster.online) == 4
        otherwise:
          ko: 네 노드가 모두 온라인이 아닙니다.
          en: Not all four nodes are online.
      - probe: {machine: node1, run: corosync-quorumtool, shows: 'Flags:.*LastManStanding'}
        otherwise:
          ko: 실행 중인 corosync가 아직 이 옵션을 모릅니다.
          en: The running corosync doesn't know the option yet.

hints:
  - goal: follow
    when: &runs "['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].cluster.running)"
    nudge: &refused {ko: pcs quorum update가 무엇이라고 합니까?, en: What does pcs quorum update say?}
    diagnosis: &stopped {ko: 정족수 옵션은 클러스터가 모든 노드에서 멈춰 있을 때만 바뀝니다., en: Quorum options change only while the cluster is stopped on all nodes.}
    command: &stop {machine: node1, type: pcs cluster stop --all}
  - goal: follow
    nudge: {ko: 'man votequorum에서 last를 찾아봅니다.', en: Look for last in man votequorum.}
    diagnosis: {ko: last_man_standing은 노드를 잃고 10초가 지나면 남은 표를 새 기준으로 삼습니다., en: '10 seconds after a loss, last_man_standing takes the votes that are left as the new total.'}
    command: &both {machine: node1, type: pcs quorum update last_man_standing=1 auto_tie_breaker=1}
  - goal: last
    when: *runs
    nudge: *refused
    diagnosis: *stopped
    command: *stop
  - goal: last
    nudge: {ko: 두 대 중 한 대는 과반수입니까?, en: Is one of two a majority?}
    diagnosis: {ko: 절반으로 충분하게 하는 옵션은 auto_tie_breaker입니다., en: auto_tie_breaker is the option that lets half be enough.}
    command: *both
  - goal: running
    when: "machines.node1.cluster.running && size(machines.node1.cluster.online) == 4"
    nudge: {ko: corosync-quorumtool의 Flags를 봅니다., en: Look at the Flags of corosync-quorumtool.}
    diagnosis: {ko: 옵션을 바꾸려면 먼저 모두 멈춰야 합니다., en: To change the option everything has to stop first.}
    command: {machine: node1, type: pcs cluster stop --all && pcs quorum update last_man_standing=1 auto_tie_breaker=1}
  - goal: running
    when: "!file('node1', '/etc/corosync/corosync.conf').contains('last_man_standing: 1') || !file('node1', '/etc/corosync/corosync.conf').contains('auto_tie_breaker: 1')"
    nudge: {ko: pcs quorum config를 봅니다., en: Look at pcs quorum config.}
    diagnosis: {ko: 다시 시작하기 전에 두 옵션이 모두 있어야 합니다., en: Both options must be there before it starts again.}
    command: *both
  - goal: running
    nudge: {ko: pcs status를 봅니다., en: Look at pcs status.}
    diagnosis: {ko: 클러스터가 멈춰 있습니다., en: The cluster is stopped.}
    command: {machine: node1, type: pcs cluster start --all --wait=120}

exam:
  - id: one-by-one
    title: {ko: 'node4, node3, node2의 전원이 차례로 끊깁니다.', en: 'node4, node3 and node2 lose their power, one after the other.'}
    do: [{powerOff: node4}, {wait: 30}, {powerOff: node3}, {wait: 30}, {powerOff: node2}]
    expect:
      - within: 60
        holds: machines.node1.cluster.quorate && machines.node1.cluster.resources.web.running == ['node1.example.com']
        text: {ko: node1 혼자 서비스를 계속합니다., en: node1 alone goes on with the service.}
  - id: at-once
    title: {ko: 세 대의 전원이 한꺼번에 끊깁니다., en: Three lose their power at once.}
    do: [{powerOff: node4}, {powerOff: node3}, {powerOff: node2}]
    expect:
      - within: 60
        holds: "!machines.node1.cluster.quorate"
        text: {ko: 4표 중 1표이므로 node1은 멈춥니다., en: 'One vote of four: node1 stops.'}

symptoms:
  - {at: start, machine: node1, run: corosync-quorumtool, shows: 'Quorum: +3'}
  - {at: end, machine: node1, run: corosync-quorumtool, shows: 'LastManStanding'}
