# A fence device that is Started has only logged in somewhere. Whose power it cuts shows when it is used.
id: ipmi-fencing
title: {ko: 처음부터 설정하는 IPMI 펜싱, en: IPMI fencing from scratch}
duration: 20
difficulty: intermediate
subject: fencing
world: rack
machines: [node1, node2]

goals:
  - id: reach
    text: {ko: 두 노드 모두 fence_ipmilan으로 BMC에 접속할 수 있습니다., en: Both nodes can reach the BMCs with fence_ipmilan.}
    checks:
      - each: &nodes [node1, node2]
        holds: "'fence-agents-ipmilan' in machines.$node.packages"
        otherwise: {ko: $node에 펜스 에이전트가 없습니다., en: The fence agent is not installed on $node.}
      - each: *nodes
        probe:
          machine: $node
          run: for bmc in 10.0.0.11 10.0.0.12; do ipmitool -I lanplus -H $bmc -U admin -P centos power status || exit 1; done
        otherwise: {ko: $node에서 보낸 요청에 BMC가 응답하지 않습니다., en: A BMC does not answer $node.}
      - probe:
          machine: node2
          run: for profile in $(nmcli -g UUID c); do nmcli -g connection.autoconnect,ipv4.addresses c show $profile; done
          shows: 'yes\n.*\b10\.0\.0\.'
        otherwise: {ko: node2는 재부팅하면 관리 네트워크의 주소를 잃습니다., en: node2 loses its address on the management network when it reboots.}

  - id: identify
    text: {ko: node2의 전원을 제어하는 BMC는 어느 것입니까?, en: Which BMC controls the power of node2?}
    choices: [10.0.0.11, 10.0.0.12]
    checks:
      - answer: "'10.0.0.12'"
        otherwise: {ko: 자산 목록에는 그렇게 적혀 있습니다. 직접 확인해 보았습니까?, en: That is what the inventory says. Have you checked it?}

  - id: fence
    text: {ko: 각 노드가 BMC로 상대 노드만 펜싱합니다., en: 'Each node can fence the other through its BMC, and hits only that one.'}
    settling: '!idle'
    checks:
      - holds: size(resources('fence_ipmilan')) > 0 && size(resources('fence_ipmilan')) == size(resources('stonith'))
        otherwise: {ko: 펜스 장치는 fence_ipmilan으로만 구성해야 합니다., en: 'The cluster needs fence_ipmilan devices, and no others.'}
      - fenceable: all
      - running: fence_ipmilan

hints:
  - goal: reach
    each: *nodes
    when: "!('fence-agents-ipmilan' in machines.$node.packages)"
    nudge: {ko: $node에서 pcs stonith list를 확인합니다., en: Check pcs stonith list on $node.}
    diagnosis: {ko: 에이전트는 살아남은 노드에서 실행되므로 모든 노드에 있어야 합니다., en: 'The agent runs on whichever node survives, so every node needs it.'}
    command: {machine: $node, type: dnf -y --enablerepo=highavailability install fence-agents-ipmilan}
  - goal: reach
    when: "!machines.node2.running"
    nudge: {ko: node2의 전원을 확인합니다., en: Check the power of node2.}
    diagnosis: {ko: 꺼진 서버도 BMC로 켤 수 있습니다., en: A server that is off can be switched on through its BMC.}
    command: {machine: node1, type: ipmitool -I lanplus -H 10.0.0.12 -U admin -P centos power on; sleep 60}
  - goal: reach
    nudge: {ko: 두 노드의 nmcli con을 비교합니다., en: Compare nmcli con on the two nodes.}
    diagnosis:
      ko: node2의 eth2 프로필이 지금도, 부팅할 때도 연결되어야 합니다.
      en: The profile eth2 of node2 must be connected now and at boot.
    command: {machine: node2, type: nmcli con mod eth2 connection.autoconnect yes; nmcli con up eth2}
  - goal: identify
    nudge: {ko: node2를 끄고 두 BMC에 전원 상태를 물어봅니다., en: 'Shut node2 down, and ask both BMCs for their power status.'}
    diagnosis: {ko: 자산 목록의 두 주소가 서로 바뀌어 있습니다., en: The inventory has the two addresses the wrong way round.}
    command: {machine: node1, type: lab answer identify 10.0.0.12}
  - goal: fence
    when: >-
      same(option('stonith-enabled'), 'false') && fenceDevices('node1').map(d, d.ip) == ['10.0.0.11']
      && fenceDevices('node2').map(d, d.ip) == ['10.0.0.12']
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 펜스 장치를 쓰지 않습니다.
      en: While stonith-enabled is false, the cluster never uses its fence devices.
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  # A node's own device is corrected, so that it keeps its name and its delay.
  - goal: fence
    each: [node1, node2]
    when: >-
      size(fenceDevices('$node')) == 1 && fenceDevices('node1').all(a, fenceDevices('node2').all(b, a.id != b.id))
      && resources('fence_ipmilan').exists(d, d.id == fenceDevices('$node')[0].id)
      && size(resources(fenceDevices('$node')[0].id + ' username=admin password=centos lanplus=1 ip=' + ('$node' == 'node1' ? '10.0.0.11' : '10.0.0.12'))) == 0
    nudge:
      ko: pcs stonith config의 주소와 노드를 직접 확인한 결과와 비교합니다.
      en: Compare the addresses and nodes in pcs stonith config with what you found.
    diagnosis:
      ko: $node를 펜싱하는 장치는 그 노드의 BMC에 로그인해야 합니다.
      en: The device that fences $node must log in to that node's own BMC.
    command:
      machine: node1
      type: |-
        pcs stonith update fact(fenceDevices('$node')[0].id) ip=fact('$node' == 'node1' ? '10.0.0.11' : '10.0.0.12') username=admin password=centos lanplus=1
  - goal: fence
    each: [node1, node2]
    when: >-
      size(resources('bmc-$node')) == 0
      && !(size(fenceDevices('$node')) == 1 && resources('fence_ipmilan').exists(d, d.id == fenceDevices('$node')[0].id)
      && fenceDevices('node1').all(a, fenceDevices('node2').all(b, a.id != b.id)))
    nudge:
      ko: pcs stonith config의 주소와 노드를 직접 확인한 결과와 비교합니다.
      en: Compare the addresses and nodes in pcs stonith config with what you found.
    diagnosis:
      ko: $node에는 자기 BMC를 가리키고 그 노드만 펜싱하는 장치가 필요합니다.
      en: $node needs a device that points to its own BMC and fences only it.
    command:
      machine: node1
      type: |-
        pcs stonith create bmc-$node fence_ipmilan ip=fact('$node' == 'node1' ? '10.0.0.11' : '10.0.0.12') username=admin password=centos lanplus=1 pcmk_host_list=$node
  - goal: fence
    each: [node1, node2]
    when: >-
      size(resources('bmc-$node')) > 0
      && size(resources('bmc-$node username=admin password=centos lanplus=1 pcmk_host_list=$node ip=' + ('$node' == 'node1' ? '10.0.0.11' : '10.0.0.12'))) == 0
    nudge:
      ko: pcs stonith config의 주소와 노드를 직접 확인한 결과와 비교합니다.
      en: Compare the addresses and nodes in pcs stonith config with what you found.
    diagnosis:
      ko: bmc-$node 장치는 $node의 BMC에 로그인하고 그 노드만 펜싱해야 합니다.
      en: bmc-$node must log in to the BMC of $node, and fence only that node.
    command:
      machine: node1
      type: |-
        pcs stonith update bmc-$node ip=fact('$node' == 'node1' ? '10.0.0.11' : '10.0.0.12') username=admin password=centos lanplus=1 pcmk_host_list=$node
        pcs stonith cleanup
  - goal: fence
    when: >-
      resources('stonith').exists(d, !(d.id in ['bmc-node1', 'bmc-node2'])
      && fenceDevices('node1').map(f, f.id) != [d.id] && fenceDevices('node2').map(f, f.id) != [d.id])
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis: {ko: "서버마다 장치는 하나면 되므로, 나머지는 삭제합니다.", en: "One device for each server is enough, so delete the others."}
    command:
      machine: node1
      type: pcs stonith delete fact(resources('stonith').map(d, d.id).filter(id, !(id in ['bmc-node1', 'bmc-node2']) && fenceDevices('node1').map(f, f.id) != [id] && fenceDevices('node2').map(f, f.id) != [id])[0])
  - goal: fence
    nudge: {ko: pcs status에서 Failed Resource Actions를 읽어 봅니다., en: Read Failed Resource Actions in pcs status.}
    diagnosis: {ko: 시작에 실패한 장치는 실패 기록을 지워야 다시 시도됩니다., en: A device that failed to start is tried again only after a cleanup.}
    command: {machine: node1, type: pcs stonith cleanup}

  - goal: [split, weaknesses]
    when: >-
      size(fenceDevices('node1')) == 1 && size(fenceDevices('node2')) == 1
      && fenceDevices('node1')[0].id != fenceDevices('node2')[0].id && seconds(option('priority-fencing-delay')) == 0
      && fenceDevices('node1')[0].maxDelay == fenceDevices('node2')[0].maxDelay
      && fenceDevices('node1')[0].minDelay == fenceDevices('node2')[0].minDelay
    nudge: {ko: 두 노드가 동시에 서로를 펜싱하면 어느 쪽이 살아남습니까?, en: "If both nodes fence each other at once, which one survives?"}
    diagnosis:
      ko: 두 노드의 지연이 같으므로, node1의 펜싱만 지연해 승자를 정합니다.
      en: Neither node has a head start, so delay only the fencing of node1.
    command:
      machine: node1
      type: |-
        pcs stonith update fact(fenceDevices('node1')[0].id) pcmk_delay_base=5s pcmk_delay_max= delay=
        pcs stonith update fact(fenceDevices('node2')[0].id) pcmk_delay_base= pcmk_delay_max= delay=
  - goal: [hang-node1, split]
    nudge: {ko: "각 장치는 어느 서버의 전원을 끄고, 어느 장치가 기다립니까?", en: "Whose power does each device cut, and which one waits?"}
    diagnosis:
      ko: 장치는 펜싱 대상 노드의 BMC를 가리키고, 한 노드의 펜싱만 지연되어야 합니다.
      en: Each must point to its target's own BMC, and only one node's fencing may wait.
    command: {machine: node1, type: pcs stonith config}

promises:
  - id: hang-node1
    weight: 2
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    fencedBy: fence_ipmilan
    under: [freeze]
    within: 60
  - id: split
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    under: [split]
    within: 60

symptoms:
  - {at: start, machine: node2, run: ping -c1 -W1 10.0.0.11 || echo silent, shows: silent}
