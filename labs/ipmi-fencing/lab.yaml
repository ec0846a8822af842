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
    diagnosis: {ko: node2의 eth2 프로필은 자동으로 연결되지 않습니다., en: The profile eth2 of node2 does not connect by itself.}
    command: {machine: node2, type: nmcli con mod eth2 connection.autoconnect yes; nmcli con up eth2}
  - goal: identify
    nudge: {ko: node2를 끄고 두 BMC에 전원 상태를 물어봅니다., en: 'Shut node2 down, and ask both BMCs for their power status.'}
    diagnosis: {ko: 자산 목록의 두 주소가 서로 바뀌어 있습니다., en: The inventory has the two addresses the wrong way round.}
    command: {machine: node1, type: lab answer identify 10.0.0.12}
  - goal: fence
    nudge: {ko: pcs stonith config의 주소와 노드를 직접 확인한 결과와 비교합니다., en: Compare the addresses and nodes in pcs stonith config with what you found.}
    diagnosis:
      ko: 서버마다 그 서버의 BMC를 가리키는 장치가 하나씩 필요하고 펜싱도 켜야 합니다. 이 명령은 기존 장치를 모두 교체합니다.
      en: Each server needs one device that points to its own BMC, and fencing must be enabled. This command replaces all existing devices.
    command:
      machine: node1
      type: >-
        pcs property set stonith-enabled=false;
        for device in $(pcs stonith config | awk '/Resource:/ {print $2}'); do pcs stonith delete $device; done;
        pcs stonith create bmc-node1 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list=node1 pcmk_delay_base=5s;
        pcs stonith create bmc-node2 fence_ipmilan ip=10.0.0.12 username=admin password=centos lanplus=1 pcmk_host_list=node2;
        pcs property set stonith-enabled=true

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
