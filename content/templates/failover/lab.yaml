id: failover
format: 2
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
      ko: vip 리소스가 192.168.90.{{host}} 주소를 제공합니다.
      en: The resource vip serves 192.168.90.{{host}}.
    settling: '!idle'
    checks:
      - holds: size(machines.node1.cluster.resources.vip.running) == 1
        otherwise: {ko: vip가 실행 중이 아닙니다., en: vip doesn't run.}
      - probe: {machine: node4, run: 'ping -c 1 192.168.90.{{host}}'}
        otherwise: {ko: 그 주소가 응답하지 않습니다., en: The address doesn't answer.}

hints:
  - goal: vip
    when: "'vip' in machines.node1.cluster.resources"
    nudge: {ko: pcs resource config vip를 봅니다., en: Look at pcs resource config vip.}
    diagnosis: {ko: ip 값이 다릅니다., en: Its ip is another one.}
    command: {machine: node1, type: 'pcs resource update vip ip=192.168.90.{{host}} --wait'}
  - goal: vip
    nudge: {ko: pcs resource list IPaddr를 봅니다., en: Look at pcs resource list IPaddr.}
    diagnosis: {ko: IPaddr2 리소스가 필요합니다., en: An IPaddr2 resource is needed.}
    command: {machine: node1, type: 'pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.168.90.{{host}} --wait'}

exam:
  - id: power
    title: {ko: node1의 전원이 꺼집니다., en: node1 loses its power.}
    do: [{powerOff: node1}]
    expect:
      - within: 60
        holds: machines.node2.cluster.resources.vip.running.exists(node, node != 'node1')
        text: {ko: 다른 노드가 주소를 가집니다., en: Another node has the address.}
