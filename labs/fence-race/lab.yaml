# Two nodes that lose contact both keep quorum, so fencing must pick the survivor.
id: fence-race
exercise: quorum1
title:
  ko: 두 노드와 펜스 레이스
  en: Two nodes and their fence race
duration: 15
difficulty: beginner
world: ready
machines: [node1, node2]

goals:
  - id: devices
    text:
      ko: 펜스 장치가 실행됩니다.
      en: The fence devices are running.
    settling: '!idle'
    checks:
      - holds: size(resources('stonith')) > 0
        otherwise: {ko: 펜스 장치가 없습니다., en: There is no fence device.}
      - running: stonith

  - id: enabled
    text:
      ko: 펜싱이 켜져 있고, 두 노드가 서로를 펜싱할 수 있습니다.
      en: Fencing is enabled, and each node can fence the other.
    checks:
      - fenceable: all

  - id: head-start
    text:
      ko: node1의 펜싱만 지연되어 펜스 레이스에서 node1이 이깁니다. 그 펜싱도 30초 안에는 끝납니다.
      en: node1 wins a fence race, because only its own fencing is delayed. That still takes at most 30 seconds.
    checks:
      # node2 must be off before node1 would be.
      - fenceable: {node: node1, notBefore: 2, within: 30}
      - fenceable: {node: node2}
      - fenceable: {node: node2, within: 1.5}
        otherwise: {ko: 양쪽을 모두 지연하면 경쟁이 늦게 시작될 뿐입니다., en: 'A delay on both nodes only postpones the race.'}

# The diagnosis covers wrong addresses, maps and user names, and stonith-enabled.
hints:
  - goal: devices
    each: [node1, node2]
    when: &create-if "!resources('stonith').exists(d, d.id == 'kill-$node' || d.parameters.exists(name, d.parameters[name].contains('$node')))"
    nudge: &create-look {ko: $node의 전원을 차단할 장치가 있습니까?, en: Which device could cut the power of $node?}
    diagnosis: &create-why
      ko: $node 노드를 펜싱할 장치가 없으며, fence_virsh는 호스트를 통해 가상 머신을 끕니다.
      en: No device fences $node; fence_virsh can, by switching its virtual machine off on the host.
    command: &create
      machine: node1
      type: pcs stonith create kill-$node fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=$node.example.com:$node
  - goal: devices
    each: [node1, node2]
    when: resources('kill-$node').exists(d, has(d.parameters.password) && d.parameters.password != 'centos')
    nudge: {ko: kill-$node의 값으로 fence_virsh를 직접 실행해 봅니다., en: Run fence_virsh manually with the values of kill-$node.}
    diagnosis: {ko: 호스트의 root 암호는 centos입니다., en: The host's root password is centos.}
    command: {machine: node1, type: pcs stonith update kill-$node password=centos && pcs stonith cleanup kill-$node}
  - goal: enabled
    each: [node1, node2]
    when: >-
      !resources('stonith').exists(d, d.id == 'kill-$node'
      || d.parameters.exists(name, d.parameters[name].contains('$node')))
    nudge: {ko: $node의 전원을 차단할 장치가 있습니까?, en: Which device could cut the power of $node?}
    diagnosis:
      ko: $node 노드를 펜싱할 장치가 없으며, fence_virsh는 호스트를 통해 가상 머신을 끕니다.
      en: No device fences $node; fence_virsh can, by switching its virtual machine off on the host.
    command:
      machine: node1
      type: pcs stonith create kill-$node fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=$node.example.com:$node
  - goal: enabled
    when: same(option('stonith-enabled'), 'false') && size(resources('stonith')) > 0
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 응답 없는 노드를 펜싱하지 않고 죽었다고 가정합니다.
      en: While stonith-enabled is false, the cluster takes a silent node for dead without fencing it.
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: head-start
    when: size(resources('stonith')) == 1 && size(fenceDevices('node1')) == 1 && size(fenceDevices('node2')) == 1
    nudge: {ko: 두 노드가 동시에 서로를 펜싱하면 어느 쪽이 살아남습니까?, en: "If both nodes fence at once, which one survives?"}
    diagnosis:
      ko: 장치가 하나이면 pcmk_delay_base에 노드별 지연을 적습니다.
      en: With one device for both, pcmk_delay_base takes a delay for each node.
    command:
      machine: node1
      type: pcs stonith update resource(stonith) pcmk_delay_base='node1.example.com:5s;node2.example.com:0s' pcmk_delay_max= delay=
  - goal: head-start
    when: size(resources('stonith pcmk_host_map=node1.example.com:node1')) > 0 && size(resources('stonith pcmk_host_map=node2.example.com:node2')) > 0
    nudge: {ko: '두 노드가 동시에 펜싱하면 어느 쪽이 살아남습니까?', en: 'If both nodes fence at once, which one survives?'}
    diagnosis:
      ko: node1을 펜싱하는 장치만 기다려야 하며, 5초면 충분합니다.
      en: Only the device that fences node1 must wait, and 5 seconds are enough.
    command:
      machine: node1
      type: |-
        pcs stonith update resource(stonith pcmk_host_map=node1.example.com:node1) pcmk_delay_base=5s pcmk_delay_max= delay=
        pcs stonith update resource(stonith pcmk_host_map=node2.example.com:node2) pcmk_delay_base= pcmk_delay_max= delay=

  - goal: [network, roles, weaknesses]
    each: [node1, node2]
    when: fenceDevices('$node').exists(d, d.ip == '192.168.90.1')
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis:
      ko: 클러스터 네트워크에서 끊긴 노드는 192.168.90.1의 펜스 장치에 닿지 못합니다.
      en: A node that loses the cluster's network can't reach a fence device at 192.168.90.1.
    command:
      machine: node1
      type: pcs stonith update fact(fenceDevices('$node').filter(d, d.ip == '192.168.90.1')[0].id) ip=192.168.122.1
  - goal: [back, weaknesses]
    when: same(option('stonith-action'), 'off')
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis: {ko: stonith-action이 off이면 펜싱된 노드가 꺼진 채로 남습니다., en: "With stonith-action=off, a fenced node stays off."}
    command: {machine: node1, type: pcs property set stonith-action=reboot}
  - goal: [back, roles, weaknesses]
    each: [node1, node2]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge: {ko: $node에서 pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status on $node.}
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster doesn't start at boot on $node.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: [race, network, roles]
    nudge: {ko: 통신이 끊기면 어느 노드가 먼저 펜싱합니까?, en: Which node fences first after a split?}
    diagnosis:
      ko: node1의 펜싱만 지연되어야 하고, 장치는 끊긴 네트워크 없이도 닿아야 합니다.
      en: Only node1's fencing may wait, and the devices must be reachable without the broken network.
    command: {machine: node1, type: pcs stonith config}
  - goal: back
    nudge: {ko: 펜싱된 node2는 어떻게 돌아옵니까?, en: How does node2 return after it is fenced?}
    diagnosis:
      ko: 펜싱이 노드를 재부팅하고, 클러스터가 부팅할 때 시작되어야 합니다.
      en: Fencing must reboot it, and its cluster must start at boot.
    command: {machine: node1, type: pcs status; pcs stonith config}

exam:
  - id: race
    title: {ko: 두 노드 사이의 링크가 끊어집니다., en: The link between the nodes is cut.}
    weight: 1
    do: [{fault: {kind: link, network: internal, from: node1, to: node2, cut: true}}]
    expect:
      - within: 30
        holds: machines.node1.cluster.offline == ['node2.example.com']
        text: {ko: node2가 멤버에서 빠집니다., en: node2 is no longer a member.}
      - within: 40
        running: {resource: web, on: node1}
        text: {ko: 서비스는 node1에서 실행됩니다., en: The service runs on node1.}
    always:
      holds: machines.node1.running
      text: {ko: node1은 꺼지지 않습니다., en: node1 never loses power.}
  - id: network
    title: {ko: node1이 internal 네트워크 전체와 단절됩니다., en: node1 is cut off from the whole internal network.}
    weight: 1
    do: [{unplug: node1 eth1}]
    expect:
      - within: 40
        running: {resource: web, on: node1}
        text: {ko: 서비스는 node1에서 실행됩니다., en: The service runs on node1.}
    always:
      holds: machines.node1.running
      text: {ko: node1의 전원이 꺼지지 않습니다., en: node1 never loses power.}
  - id: back
    title: {ko: 링크가 복구됩니다., en: The link is repaired.}
    weight: 1
    do:
      - fault: {kind: link, network: internal, from: node1, to: node2, cut: true}
      - wait: 60
      - fault: {kind: heal}
    expect:
      - within: 180
        holds: machines.node1.cluster.online == ['node1.example.com', 'node2.example.com'] && machines.node1.cluster.quorate
        text: {ko: 두 노드 모두 클러스터의 멤버입니다., en: Both nodes are members of the cluster.}
      - within: 180
        mayRun: {resource: web, on: node2}
        text: {ko: node2가 web을 넘겨받을 수 있습니다., en: node2 may take web over.}

promises:
  - id: roles
    weight: 0
    served: web
    oneHolder: web
    staysUp: [node1]
    under: [split]
    within: 40

symptoms:
  - {at: start, machine: node1, run: pcs stonith, shows: 'NO stonith devices configured'}
  - {at: start, machine: node1, run: corosync-quorumtool, shows: '2Node'}
  - {at: end, machine: node1, run: pcs stonith, shows: 'kill-node1.*Started'}
