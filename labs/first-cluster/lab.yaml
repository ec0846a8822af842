# A newcomer's first minute: prepared machines become a cluster, and it survives a pulled plug.
id: first-cluster
format: 2
title:
  ko: 1분 만에 첫 클러스터
  en: Your first cluster in a minute
world: ready
machines: [node1, node2, node3, host]

goals:
  - id: together
    level: required
    text:
      ko: node1, node2, node3이 한 클러스터를 이루고 모두 Online입니다.
      en: node1, node2 and node3 are one cluster, and all Online.
    settling: >-
      ['node1', 'node2', 'node3'].exists(n, machines[n].booting || machines[n].running && !machines[n].units.pcsd.active) || ['node1', 'node2', 'node3'].all(n,
      machines[n].running && machines[n].cluster.configured && (machines[n].units.corosync.enabled || machines[n].cluster.running))
    checks:
      - holds: "['node1', 'node2', 'node3'].all(n, machines[n].running)"
        otherwise:
          ko: 꺼져 있는 노드가 있습니다. 다시 켜면 스스로 돌아옵니다.
          en: Some node is off. Switched on again, it comes back by itself.
      - holds: machines.node1.cluster.configured
        otherwise:
          ko: 아직 클러스터가 없습니다.
          en: There is no cluster yet.
      - holds: machines.node1.cluster.quorate && size(machines.node1.cluster.online) == 3
        otherwise:
          ko: 세 노드가 아직 모두 Online이 아닙니다.
          en: Not all three nodes are Online yet.

  - id: address
    level: required
    text:
      ko: 클러스터가 주소 192.168.90.200을 지킵니다.
      en: The cluster looks after the address 192.168.90.200.
    settling: '!idle'
    checks:
      - holds: "['node1', 'node2', 'node3'].exists(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)"
        otherwise:
          ko: 아직 어느 노드에도 그 주소가 없습니다.
          en: No node has that address yet.

  - id: survived
    level: required
    text:
      ko: 노드 하나의 전원이 뽑혀도 다른 노드에서 주소가 대답했습니다.
      en: With one node's plug pulled, the address answered on another one.
    latched: true
    settling: "!idle || ['node1', 'node2', 'node3'].exists(n, !machines[n].running)"
    checks:
      - holds: "['node1', 'node2', 'node3'].exists(n, !machines[n].running)"
        otherwise:
          ko: 아직 아무 전원도 뽑히지 않았습니다.
          en: No plug has been pulled yet.
      - holds: "['node1', 'node2', 'node3'].exists(n, machines[n].running && machines[n].cluster.quorate && '192.168.90.200' in machines[n].addresses.eth1)"
        otherwise:
          ko: 주소가 아직 다른 노드로 옮겨 가지 않았습니다.
          en: The address hasn't moved to another node yet.

hints:
  - goal: together
    when: "!machines.node1.running && !machines.node1.booting"
    nudge: &dark {ko: '그림에서 어두운 기계를 찾습니다.', en: 'Find the dark machine in the picture.'}
    diagnosis: &switch-on {ko: 전원을 켭니다. 그림의 전원 단추로도 됩니다., en: Switch it on. The power button in the picture does it too.}
    command: {machine: host, type: virsh start node1}
  - goal: together
    when: "!machines.node2.running && !machines.node2.booting"
    nudge: *dark
    diagnosis: *switch-on
    command: {machine: host, type: virsh start node2}
  - goal: together
    when: "!machines.node3.running && !machines.node3.booting"
    nudge: *dark
    diagnosis: *switch-on
    command: {machine: host, type: virsh start node3}
  - goal: together
    when: machines.node1.cluster.configured && size(machines.node1.cluster.nodes) != 3
    nudge: {ko: pcs status가 몇 노드를 보여 줍니까?, en: How many nodes does pcs status show?}
    diagnosis: {ko: '세 노드의 클러스터가 아닙니다. 지우고 다시 만듭니다.', en: It isn't a cluster of three nodes. Destroy it and make it again.}
    command: {machine: node1, type: pcs cluster destroy --all}
  - goal: together
    when: "!machines.node1.cluster.configured && (machines.node2.cluster.configured || machines.node3.cluster.configured)"
    nudge: {ko: node1은 클러스터를 모르는데 다른 노드는 압니다., en: 'node1 knows of no cluster, and another node does.'}
    diagnosis: {ko: 옛 설정이 남은 노드는 거절됩니다. --force가 지우고 새로 만듭니다., en: Nodes with an old configuration are refused. --force replaces it.}
    command: {machine: node1, type: pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90 --force}
  - goal: together
    when: "!machines.node1.cluster.configured"
    nudge: {ko: 기계들은 준비되어 있습니다. 묶는 명령 하나가 남았습니다., en: The machines are prepared. One command joins them.}
    diagnosis: {ko: 'pcs cluster setup에 이름과 노드를 줍니다. --start가 바로 시작합니다.', en: 'Give pcs cluster setup a name and the nodes; --start starts it at once.'}
    command: {machine: node1, type: pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90}
  - goal: together
    nudge: {ko: pcs status가 무엇이라고 합니까?, en: What does pcs status say?}
    diagnosis: {ko: 클러스터는 있지만 멈춘 노드가 있습니다., en: 'The cluster is there, and stopped on some node.'}
    command: {machine: node1, type: pcs cluster start --all --wait=60 && pcs cluster enable --all}
  - goal: address
    when: size(machines.node1.cluster.online) > 0 && !cib('node1', "//nvpair[@name='stonith-enabled' and @value='false']")
    nudge: {ko: 'pcs status의 WARNINGS를 봅니다.', en: Look at the WARNINGS of pcs status.}
    diagnosis: {ko: 펜싱 장치가 없으면 클러스터는 아무것도 시작하지 않습니다. 이 실습에서는 펜싱을 끕니다., en: 'Without a fencing device the cluster starts nothing. For this lab, switch fencing off.'}
    command: {machine: node1, type: pcs property set stonith-enabled=false}
  - goal: address
    when: size(machines.node1.cluster.online) > 0 && !('address' in machines.node1.cluster.resources)
    nudge: {ko: 클러스터에게 아직 아무 일도 맡기지 않았습니다., en: The cluster has been given nothing to do yet.}
    diagnosis: {ko: 맡기는 일을 리소스라고 합니다. IPaddr2는 주소 하나를 지킵니다., en: What it looks after is called a resource. IPaddr2 is one that keeps an address.}
    command: {machine: node1, type: pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.200}
  - goal: address
    when: size(machines.node1.cluster.online) > 0
    nudge: {ko: pcs resource config가 어느 주소를 보여 줍니까?, en: Which address does pcs resource config show?}
    diagnosis: {ko: 리소스가 다른 주소를 지키거나 꺼져 있습니다., en: 'The resource keeps another address, or is disabled.'}
    command: {machine: node1, type: pcs resource update address ip=192.168.90.200 && pcs resource enable address}
  - goal: survived
    when: "machines.node1.running && '192.168.90.200' in machines.node1.addresses.eth1"
    nudge: &pull {ko: 주소가 있는 노드의 전원을 뽑습니다. 걱정하지 않아도 됩니다., en: Pull the plug of the node that has the address. Don't worry.}
    diagnosis: &how {ko: '그림에서 그 노드의 전원 단추를 누르고 "전원 뽑기"를 고릅니다. host에서는 virsh destroy가 같은 일을 합니다.', en: 'In the picture, press that node''s power button and choose “Pull the plug”. On host, virsh destroy does the same.'}
    command: {machine: host, type: virsh destroy node1}
  - goal: survived
    when: "machines.node2.running && '192.168.90.200' in machines.node2.addresses.eth1"
    nudge: *pull
    diagnosis: *how
    command: {machine: host, type: virsh destroy node2}
  - goal: survived
    when: "machines.node3.running && '192.168.90.200' in machines.node3.addresses.eth1"
    nudge: *pull
    diagnosis: *how
    command: {machine: host, type: virsh destroy node3}

exam:
  - id: node1-off
    title: {ko: node1의 전원이 뽑힙니다., en: The plug of node1 is pulled.}
    do: [{powerOff: node1}]
    expect:
      - within: 30
        holds: "machines.node2.cluster.quorate && ['node2', 'node3'].exists(n, '192.168.90.200' in machines[n].addresses.eth1)"
        text: {ko: 남은 둘 가운데 하나에서 주소가 대답합니다., en: The address answers on one of the other two.}
  - id: node2-off
    title: {ko: node2의 전원이 뽑힙니다., en: The plug of node2 is pulled.}
    do: [{powerOff: node2}]
    expect:
      - within: 30
        holds: "machines.node1.cluster.quorate && ['node1', 'node3'].exists(n, '192.168.90.200' in machines[n].addresses.eth1)"
        text: {ko: 남은 둘 가운데 하나에서 주소가 대답합니다., en: The address answers on one of the other two.}

symptoms:
  - {at: end, machine: host, run: ping -c 1 192.168.90.200, shows: ' 0% packet loss'}
  - {at: end, machine: node2, run: pcs status, shows: 'address.*Started node[23]'}
