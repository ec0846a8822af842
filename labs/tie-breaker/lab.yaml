# Half against half: nobody has a majority, unless one node breaks the tie.
id: tie-breaker
format: 2
exercise: quorum3
title:
  ko: 동률을 가르는 노드
  en: The tie breaker
world: ready
machines: [node1, node2, node3, node4]

goals:
  - id: option
    level: required
    text:
      ko: 표가 절반씩 갈리면 가장 낮은 노드가 있는 쪽이 이깁니다.
      en: When the votes are split in half, the side with the lowest node wins.
    checks:
      - probe: {machine: node1, run: pcs quorum config, shows: 'auto_tie_breaker: 1'}
        otherwise:
          ko: corosync.conf에 auto_tie_breaker가 없습니다. 클러스터가 멈춰 있을 때만 바꿀 수 있습니다.
          en: corosync.conf lacks auto_tie_breaker. It can be changed only while the cluster is stopped.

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
      - probe: {machine: node1, run: corosync-quorumtool, shows: 'Flags:.*AutoTieBreaker'}
        otherwise:
          ko: 실행 중인 corosync가 아직 이 옵션을 모릅니다.
          en: The running corosync doesn't know the option yet.

hints:
  - goal: option
    when: "['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].cluster.running)"
    nudge: {ko: pcs quorum update가 무엇이라고 합니까?, en: What does pcs quorum update say?}
    diagnosis: {ko: 정족수 옵션은 클러스터가 모든 노드에서 멈춰 있을 때만 바뀝니다., en: Quorum options change only while the cluster is stopped on all nodes.}
    command: {machine: node1, type: pcs cluster stop --all}
  - goal: option
    nudge: {ko: 'man votequorum에서 동률을 찾아봅니다.', en: Look for the tie in man votequorum.}
    diagnosis: {ko: auto_tie_breaker는 절반의 표로 충분한 쪽을 하나만 정합니다., en: auto_tie_breaker lets half of the votes be enough for one side only.}
    command: {machine: node1, type: pcs quorum update auto_tie_breaker=1}
  - goal: running
    when: "machines.node1.cluster.running && size(machines.node1.cluster.online) == 4"
    nudge: {ko: corosync-quorumtool의 Flags를 봅니다., en: Look at the Flags of corosync-quorumtool.}
    diagnosis: {ko: 옵션을 바꾸려면 먼저 모두 멈춰야 합니다., en: To change the option everything has to stop first.}
    command: {machine: node1, type: pcs cluster stop --all && pcs quorum update auto_tie_breaker=1}
  - goal: running
    nudge: {ko: pcs status를 봅니다., en: Look at pcs status.}
    diagnosis: {ko: 클러스터가 멈춰 있습니다., en: The cluster is stopped.}
    command: {machine: node1, type: pcs cluster start --all --wait=120}

exam:
  - id: halves
    title: {ko: 네트워크가 반으로 나뉩니다., en: The network falls into halves.}
    do: [{fault: {kind: split, network: internal, island: [node1, node2]}}]
    expect:
      - within: 60
        holds: machines.node1.cluster.quorate && machines.node1.cluster.resources.web.running != []
        text: {ko: node1과 node2가 서비스를 계속합니다., en: node1 and node2 go on with the service.}
      - within: 60
        holds: "!machines.node3.cluster.quorate && !machines.node4.cluster.quorate"
        text: {ko: node3과 node4는 정족수가 없습니다., en: node3 and node4 have no quorum.}
  - id: wrong-half
    title: {ko: node1과 node2가 꺼집니다., en: node1 and node2 lose their power.}
    do: [{powerOff: node1}, {powerOff: node2}]
    expect:
      - within: 60
        holds: "!machines.node3.cluster.quorate"
        text: {ko: 남은 절반은 node1이 없어 멈춥니다. 이것이 이 옵션의 값입니다., en: 'The half that is left lacks node1 and stops. That is the price of this option.'}

symptoms:
  - {at: start, machine: node1, run: pcs quorum update auto_tie_breaker=1, shows: 'corosync is running'}
  - {at: end, machine: node1, run: corosync-quorumtool, shows: 'AutoTieBreaker'}
