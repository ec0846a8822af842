# An even split leaves neither side with a majority, unless one node breaks the tie.
id: tie-breaker
exercise: quorum3
title:
  ko: 타이브레이커
  en: The tie breaker
duration: 15
difficulty: intermediate
world: ready
machines: [node1, node2, node3, node4, host]

# This cluster has no fence device.
tolerated: [fencing-disabled]

goals:
  - id: option
    text:
      ko: 표가 절반씩 나뉘면 노드 ID가 가장 낮은 노드가 속한 쪽이 쿼럼을 유지하도록 설정되어 있습니다.
      en: In an even split, the side with the lowest node ID is configured to keep quorum.
    checks:
      - each: &nodes [node1, node2, node3, node4]
        holds: file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*quorum\s*\{[^}]*\n\s*auto_tie_breaker:\s*1')
        otherwise:
          ko: $node의 corosync.conf에서 quorum 섹션에 auto_tie_breaker가 설정되어 있지 않습니다.
          en: auto_tie_breaker is not set in the quorum section of corosync.conf on $node.
      - each: *nodes
        holds: >-
          !file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker_node:\s*(highest|[2-9]|1\d)')
        otherwise:
          ko: $node의 corosync.conf에서는 node1이 아닌 노드가 동률을 해소합니다.
          en: In corosync.conf on $node, a node other than node1 breaks the tie.

  - id: running
    text:
      ko: 네 노드가 모두 새 설정으로 동작하고, 실행 중인 web을 어느 노드든 넘겨받을 수 있습니다.
      en: All four nodes use the new setting, web is running, and any node can take it over.
    settling: "!idle || ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].cluster.running) && size(machines.node1.cluster.online) < 4"
    checks:
      - each: *nodes
        holds: machines.$node.cluster.running && '$node.example.com' in machines.node1.cluster.online
        otherwise: {ko: $node 노드가 온라인이 아닙니다., en: $node is not online.}
      - each: *nodes
        holds: "'auto_tie_breaker' in machines.$node.cluster.quorumOptions"
        otherwise:
          ko: $node의 corosync가 auto_tie_breaker 없이 실행 중입니다.
          en: corosync on $node is running without auto_tie_breaker.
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
  - goal: option
    each: *nodes
    when: "!machines.$node.running && !machines.$node.booting"
    nudge: {ko: 구성도에서 꺼진 노드를 찾습니다., en: Look for a node that is powered off in the topology.}
    diagnosis: {ko: pcs는 모든 노드의 설정을 함께 바꾸므로 $node 노드도 켜져 있어야 합니다., en: 'pcs changes the configuration of all nodes together, so $node must be up.'}
    command: {machine: host, type: virsh start $node}
  - goal: option
    each: *nodes
    when: file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker_node:\s*(highest|[2-9]|1\d)')
    nudge: {ko: $node의 corosync.conf에서 quorum 섹션을 읽어 봅니다., en: Read the quorum section of corosync.conf on $node.}
    diagnosis: {ko: auto_tie_breaker_node가 없으면 노드 ID가 가장 낮은 노드가 동률을 해소합니다., en: 'Without auto_tie_breaker_node, the node with the lowest ID breaks the tie.'}
    command: {machine: $node, type: pcs cluster stop --all; sed -i /auto_tie_breaker_node/d /etc/corosync/corosync.conf; pcs cluster sync}
  - goal: option
    when: "['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].cluster.running)"
    nudge: {ko: pcs quorum update의 오류 메시지를 읽어 봅니다., en: Read the error message of pcs quorum update.}
    diagnosis: {ko: 쿼럼 옵션은 모든 노드에서 클러스터를 중지한 뒤에만 바꿀 수 있습니다., en: Quorum options can only be changed while the cluster is stopped on all nodes.}
    command: {machine: node1, type: pcs cluster stop --all}
  - goal: option
    when: "!machines.node1.cluster.running"
    nudge: {ko: man votequorum에서 tie를 검색합니다., en: Search man votequorum for "tie".}
    diagnosis: {ko: auto_tie_breaker를 켜면 절반씩 나뉜 두 파티션 중 한쪽만 쿼럼을 유지합니다., en: auto_tie_breaker lets exactly one of two equal halves keep quorum.}
    command: {machine: node1, type: pcs quorum update auto_tie_breaker=1}
  - goal: running
    each: *nodes
    when: >-
      machines.$node.cluster.running && !('auto_tie_breaker' in machines.$node.cluster.quorumOptions)
      && file('$node', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker:\s*1')
    nudge: {ko: $node에서 corosync-quorumtool의 Flags를 확인합니다., en: Check the Flags line of corosync-quorumtool on $node.}
    diagnosis: {ko: corosync는 auto_tie_breaker 옵션을 시작할 때 읽습니다. 클러스터를 다시 시작합니다., en: corosync reads auto_tie_breaker when it starts. Restart the cluster.}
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

  - goal: [wrong-half, splits]
    nudge: {ko: 2 대 2로 나뉘면 어느 쪽이 쿼럼을 갖습니까?, en: Which half has quorum after a split into two and two?}
    diagnosis:
      ko: 노드마다 한 표이고 auto_tie_breaker가 켜져 있으면, ID가 가장 낮은 노드가 있는 쪽만 갖습니다.
      en: With one vote each and auto_tie_breaker, only the half with the lowest node ID does.
    command: {machine: node1, type: pcs quorum status}

exam:
  - id: wrong-half
    title: {ko: node1과 node2의 전원이 꺼집니다., en: node1 and node2 lose power.}
    weight: 1
    do: [{powerOff: node1}, {powerOff: node2}]
    expect:
      - within: 60
        holds: "!machines.node3.cluster.quorate && runs('web') == ''"
        text: {ko: 남은 절반에는 쿼럼이 없고 web도 실행되지 않습니다., en: The remaining half has no quorum and does not run web.}

promises:
  - id: splits
    served: web
    keepsQuorum: true
    under: [split]
    within: 60

symptoms:
  - {at: start, machine: node1, run: pcs quorum update auto_tie_breaker=1, shows: 'corosync is running'}
  - {at: end, machine: node1, run: corosync-quorumtool, shows: 'AutoTieBreaker'}
