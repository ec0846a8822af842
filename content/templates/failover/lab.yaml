id: failover
title:
  ko: 장애를 견디는 주소
  en: An address that survives a failure
world: ready
machines: [node1, node2, node3]

# Each student gets an address of their own.
variables:
  host: {from: 200, to: 240}

goals:
  - id: vip
    text:
      ko: 클러스터가 192.168.90.{{host}} 주소를 제공합니다.
      en: The cluster serves 192.168.90.{{host}}.
    settling: '!idle'
    checks:
      # Found by its agent, so students may choose their own id.
      - running: IPaddr2
      - servedAt: {address: '192.168.90.{{host}}', from: node4}

hints:
  - goal: vip
    when: size(resources('IPaddr2')) == 0
    nudge: {ko: pcs resource list IPaddr를 봅니다., en: Look at pcs resource list IPaddr.}
    diagnosis: {ko: IPaddr2 리소스가 필요합니다., en: An IPaddr2 resource is needed.}
    command: {machine: node1, type: 'pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.168.90.{{host}} --wait'}
  - goal: vip
    when: size(resources('IPaddr2 ip=192.168.90.{{host}}')) == 0
    nudge: {ko: pcs resource config를 봅니다., en: Look at pcs resource config.}
    diagnosis: {ko: ip 값이 다릅니다., en: It has another ip.}
    command: {machine: node1, type: 'pcs resource update resource(IPaddr2) ip=192.168.90.{{host}} --wait'}
  - goal: power
    nudge: {ko: pcs constraint를 봅니다., en: Look at pcs constraint.}
    diagnosis: {ko: 다른 노드에서도 주소를 실행할 수 있어야 합니다., en: Another node must be allowed to run the address.}
    command: {machine: node1, type: pcs constraint --full}

# A last trial looks for weaknesses that the start lacks. List those that students may leave under `tolerated`.
exam:
  - id: power
    title: {ko: 주소를 가진 노드의 전원이 꺼집니다., en: The node with the address loses its power.}
    weight: 1
    do: [{powerOff: runs(IPaddr2)}]
    expect:
      - within: 60
        works: IPaddr2
        text: {ko: 다른 노드가 주소를 이어받습니다., en: Another node takes the address over.}
