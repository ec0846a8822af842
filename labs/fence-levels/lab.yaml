# A BMC loses power together with its server, so the PDUs must be able to fence it too.
id: fence-levels
title:
  ko: "펜싱 레벨: BMC도 함께 꺼질 때"
  en: "Fencing levels: when the BMC dies too"
duration: 25
difficulty: intermediate
world: after-rack
machines: [node1, node2]
# These stand for physical servers, which no hypervisor can switch.
locked: [host]
faults:
  - run: {machine: host, command: systemctl disable --now sshd}

goals:
  - id: predict
    level: extended
    weight: 0
    text:
      ko: "예측: BMC로만 펜싱하는 클러스터에서 node1의 전원 코드가 모두 뽑힙니다. 2분 뒤 web은 어디에서 실행됩니까? (none: 어디에도 없음)"
      en: "Predict: with only the BMCs for fencing, all of node1's power cords are pulled. Where does web run two minutes later?"
    choices: [node1, node2, none]
    checks:
      - answer: "'none'"
        otherwise: {ko: node2는 누구에게서 node1이 꺼졌다는 확인을 받습니까?, en: Who can confirm to node2 that node1 is off?}

  - id: pdus
    text:
      ko: 두 PDU의 펜스 장치가 실행됩니다.
      en: Both PDUs have a fence device that is running.
    settling: '!idle'
    checks:
      - holds: size(resources('fence_apc ip~10.0.0.21')) > 0
        otherwise: {ko: PDU A(10.0.0.21)의 펜스 장치가 없습니다., en: There is no fence device for PDU A at 10.0.0.21.}
      - holds: size(resources('fence_apc ip~10.0.0.22')) > 0
        otherwise: {ko: PDU B(10.0.0.22)의 펜스 장치가 없습니다., en: There is no fence device for PDU B at 10.0.0.22.}
      - running: fence_apc

  - id: first
    text:
      ko: 각 노드의 첫 레벨은 그 노드의 BMC 하나이고, 그 장치가 실행됩니다.
      en: The first level of each node is its BMC alone, and that device is running.
    settling: '!idle'
    checks:
      - each: &nodes [node1, node2]
        holds: >-
          resources('stonith ip~' + {'node1': '10.0.0.11', 'node2': '10.0.0.12'}['$node'])
          .exists(d, size(fenceLevels('$node')) > 0 && fenceLevels('$node')[0] == [d.id])
        otherwise: {ko: $node에 가장 먼저 시도하는 레벨이 그 노드의 BMC 하나가 아닙니다., en: The level that is tried first for $node is not its BMC alone.}
      - running: stonith ip~10.0.0.11
      - running: stonith ip~10.0.0.12

  - id: fallback
    text:
      ko: BMC가 응답하지 않아도 노드를 펜싱하면 실제로 전원이 꺼집니다.
      en: Fencing really cuts a node's power, even if its BMC doesn't answer.
    checks:
      - each: *nodes
        holds: size(fenceLevels('$node')) > 1
        otherwise: {ko: $node에는 첫 레벨 다음에 시도할 레벨이 없습니다., en: $node has no level to try after the first.}
      - each: *nodes
        fenceable: {node: $node, despite: {kind: fence, machine: $node, state: fails}}
        otherwise: {ko: 클러스터의 복사본에서 $node의 BMC를 멈추고 펜싱해 보았습니다., en: 'In a copy of the cluster, the BMC of $node was silenced.'}

hints:
  - goal: predict
    nudge: {ko: BMC는 어디에서 전원을 받습니까?, en: Where does a BMC get its power from?}
    diagnosis:
      ko: BMC가 서버와 함께 꺼지므로 펜싱이 실패합니다. node1은 UNCLEAN으로 남고 web은 복구되지 않습니다.
      en: The BMC dies with its server, so fencing fails. node1 stays UNCLEAN, and web is not recovered.
    command: {machine: node1, type: lab answer predict none}
  - goal: pdus
    when: >-
      resources('fence_apc').exists(d, !['10.0.0.21', '10.0.0.22'].exists(ip, same(parameter(d.id, 'ip'), ip))
      || size(d.parameters.filter(name, d.parameters[name] == 'apc')) < 2)
    nudge: {ko: pcs stonith config의 값으로 fence_apc를 직접 실행해 봅니다., en: Run fence_apc manually with the values in pcs stonith config.}
    diagnosis:
      ko: 주소나 계정이 틀린 장치가 있습니다. 그 장치를 지우고 다시 만듭니다.
      en: A device has a wrong address or account. Delete it, and then create it again.
    command:
      machine: node1
      type: >-
        pcs stonith delete fact(resources('fence_apc').filter(d, !['10.0.0.21', '10.0.0.22'].exists(ip, same(parameter(d.id, 'ip'), ip))
        || size(d.parameters.filter(name, d.parameters[name] == 'apc')) < 2)[0].id)
  - goal: pdus
    when: size(resources('fence_apc ip=10.0.0.21')) == 0
    nudge: &describe {ko: pcs stonith describe fence_apc를 읽어 봅니다., en: Read pcs stonith describe fence_apc.}
    diagnosis: &map
      ko: PDU는 노드 이름이 아니라 콘센트 번호만 압니다. pcmk_host_map으로 둘을 대응시킵니다.
      en: A PDU knows outlet numbers, not node names. pcmk_host_map connects the two.
    command: {machine: node1, type: "pcs stonith create pdu-a fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map='node1:1;node2:2'"}
  - goal: pdus
    when: size(resources('fence_apc ip=10.0.0.22')) == 0
    nudge: *describe
    diagnosis: *map
    command: {machine: node1, type: "pcs stonith create pdu-b fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map='node1:1;node2:2'"}
  - goal: pdus
    nudge: {ko: pcs status의 Failed Resource Actions를 읽어 봅니다., en: Read Failed Resource Actions in pcs status.}
    diagnosis: {ko: 시작에 실패한 장치는 실패 기록을 지워야 다시 시작합니다., en: A device that failed to start is tried again only after a cleanup.}
    command: {machine: node1, type: pcs stonith cleanup}
  - goal: first
    each: *nodes
    when: resources('bmc-$node').exists(d, d.failed || size(d.machines) == 0)
    nudge: {ko: pcs status와 pcs stonith config에서 bmc-$node 장치를 확인합니다., en: Look at bmc-$node in pcs status and pcs stonith config.}
    diagnosis:
      ko: bmc-$node 장치가 작동하지 않으면 펜싱이 항상 PDU로 넘어가므로, 주소와 계정을 바로잡습니다.
      en: While bmc-$node doesn't work, all fencing falls back on the PDUs, so correct its address and login.
    command:
      machine: node1
      type: |-
        pcs stonith update bmc-$node ip=fact('$node' == 'node1' ? '10.0.0.11' : '10.0.0.12') username=admin password=centos
        pcs stonith enable bmc-$node
        pcs stonith cleanup bmc-$node
  - goal: first
    nudge: {ko: pcs stonith level로 현재 레벨을 확인합니다., en: Look at the present levels with pcs stonith level.}
    diagnosis:
      ko: 한 레벨의 장치는 모두 성공해야 합니다. 그래서 BMC는 레벨 1에 혼자 있어야 합니다.
      en: Every device of a level must succeed, so the BMC needs level 1 to itself.
    command: {machine: node1, type: 'pcs stonith level delete 1; for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; done'}
  - goal: fallback
    when: >-
      resources('fence_apc').exists(d, !has(d.parameters.pcmk_host_map)
      || !d.parameters.pcmk_host_map.matches('^(node1:1[; ]node2:2|node2:2[; ]node1:1)$'))
    nudge: {ko: fence_apc의 list 동작으로 콘센트마다 연결된 서버를 확인합니다., en: Ask fence_apc with the action list which server each outlet feeds.}
    diagnosis:
      ko: 두 PDU 모두 1번 콘센트는 node1에, 2번 콘센트는 node2에 연결되어 있습니다.
      en: On both PDUs, outlet 1 feeds node1 and outlet 2 feeds node2.
    command:
      machine: node1
      type: |-
        pcs stonith update resource(fence_apc ip=10.0.0.21) pcmk_host_map='node1:1;node2:2'
        pcs stonith update resource(fence_apc ip=10.0.0.22) pcmk_host_map='node1:1;node2:2'
  - goal: fallback
    nudge: {ko: 서버의 전원 공급 장치는 두 개입니다. PDU 하나만 끄면 어떻게 됩니까?, en: A server has two power supplies. What happens if only one PDU cuts its outlet?}
    diagnosis:
      ko: 두 PDU가 같은 레벨에 있어야 Pacemaker가 두 콘센트를 모두 끈 다음에 다시 켭니다.
      en: Only with both PDUs on one level does Pacemaker turn both outlets off before it turns either on.
    command:
      machine: node1
      type: |-
        pcs stonith level clear
        for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; pcs stonith level add 2 $n resource(fence_apc ip=10.0.0.21) resource(fence_apc ip=10.0.0.22); done

  - goal: [hang, only-a, only-b, power, weaknesses]
    each: [node1, node2]
    when: >-
      size(resources('fence_apc')) == 2 && size(fenceLevels('$node')) > 1 && (size(fenceLevels('$node')) > 2
      || !resources('fence_apc').all(d, d.id in fenceLevels('$node')[1])) && size(resources('bmc-$node')) == 1
    nudge: {ko: pcs stonith level 출력을 확인합니다., en: Check pcs stonith level.}
    diagnosis:
      ko: 전원 공급 장치가 둘이므로, $node의 대체 수단은 두 PDU를 함께 쓰는 레벨 하나여야 합니다.
      en: $node has two power supplies, so its only fallback must be one level with both PDUs.
    command:
      machine: node1
      type: |-
        pcs stonith level clear target $node
        pcs stonith level add 1 $node bmc-$node
        pcs stonith level add 2 $node resource(fence_apc ip~10.0.0.21) resource(fence_apc ip~10.0.0.22)
  - goal: [hang, power, weaknesses]
    when: cib('node1', "//rsc_location[@rsc=//primitive[@type='fence_apc']/@id][starts-with(@score, '-')]")
    nudge: {ko: pcs constraint location --full 출력을 확인합니다., en: Check pcs constraint location --full.}
    diagnosis:
      ko: 노드는 자신에게 금지된 장치로 펜싱하지 않는데, 두 노드 모두 PDU가 필요합니다.
      en: A node never fences with a device that is banned from it, and both need the PDUs.
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_location[@rsc=//primitive[@type='fence_apc']/@id][starts-with(@score, '-')]", 'id'))
  - goal: [hang, only-a, only-b, power]
    nudge: {ko: 각 레벨이 성공하면 서버의 전원이 정말 꺼집니까?, en: Does each level really cut the server's power when it succeeds?}
    diagnosis:
      ko: BMC가 아닌 레벨은 그 서버의 두 콘센트를 모두 꺼야 합니다.
      en: Every level but the BMC's must switch off both of that server's outlets.
    command: {machine: node1, type: pcs stonith config}
  - goal: feeds
    nudge: {ko: 두 PDU의 콘센트가 모두 켜져 있습니까?, en: Are the outlets of both PDUs switched on?}
    diagnosis: {ko: 콘센트 하나가 꺼져 있는 서버는 다른 PDU가 꺼질 때 함께 꺼집니다., en: A server with one outlet off goes down with the other PDU.}
    command:
      machine: node1
      type: fence_apc -a 10.0.0.21 -l apc -p apc -o list-status; fence_apc -a 10.0.0.22 -l apc -p apc -o list-status
  - goal: fencing
    nudge: {ko: PDU 없이 BMC만으로 펜싱할 수 있습니까?, en: Can a BMC fence without the PDUs?}
    diagnosis:
      ko: 첫 레벨에는 대상 노드의 BMC만 있어야 하고, 지연이 짧아야 합니다.
      en: The first level must have only the target node's BMC, with no long delay.
    command: {machine: node1, type: pcs stonith config}

exam:
  - id: hang
    title: {ko: web을 실행하는 서버가 멈추고 BMC도 응답하지 않습니다., en: 'The server that runs web hangs, and its BMC does not answer.'}
    weight: 1
    do:
      - fault: {kind: fence, machine: runs(web), state: fails}
      - fault: {kind: power, machine: runs(web), action: freeze}
    expect:
      - within: 120
        servedAt: {address: 192.168.90.200, from: host}
        text: {ko: 남은 노드가 가상 IP를 제공합니다., en: The remaining node serves the virtual IP.}
    always:
      holds: "!['node1', 'node2'].all(n, '192.168.90.200' in machines[n].addresses.eth1)"
      text: {ko: 두 노드가 가상 IP를 동시에 갖지 않습니다., en: The virtual IP is never on both nodes.}
  - id: feeds
    title: {ko: 두 PDU를 하나씩 껐다가 켭니다., en: Each PDU in turn is switched off and on.}
    weight: 1
    do:
      - run:
          machine: host
          command: dnf -y --enablerepo=highavailability install fence-agents-apc
      - run: {machine: host, command: 'fence_apc -a 10.0.0.21 -l apc -p apc -n 1,2 -o reboot'}
      - wait: 1
      - run: {machine: host, command: 'fence_apc -a 10.0.0.22 -l apc -p apc -n 1,2 -o reboot'}
    expect:
      - within: 1
        holds: machines.node1.running && machines.node2.running
        text: {ko: 두 서버가 다른 쪽 전원으로 계속 동작합니다., en: Both servers keep running on their other power supply.}
  - id: fencing
    title: {ko: 두 PDU에 연결할 수 없을 때 각 노드를 펜싱합니다., en: Each node is fenced while neither PDU can be reached.}
    weight: 1
    do:
      - run: {machine: node1, command: &no-pdus 'for pdu in 21 22; do iptables -I OUTPUT -d 10.0.0.$pdu -j REJECT; done'}
      - run: {machine: node2, command: *no-pdus}
    expect: [{within: 1, fenceable: {node: all, within: 15}, text: {ko: BMC만으로 곧바로 펜싱합니다., en: The BMC alone fences at once.}}]
  - id: only-a
    title: {ko: PDU A에만 연결할 수 있으면 펜싱이 실패해야 합니다., en: Fencing must fail while only PDU A can be reached.}
    weight: 1
    do:
      - run: {machine: node1, command: &only-a 'for device in 11 12 22; do iptables -I OUTPUT -d 10.0.0.$device -j REJECT; done'}
      - run: {machine: node2, command: *only-a}
    expect: &unconfirmed
      - within: 1
        probe: {machine: node2, run: '! stonith_admin --reboot node1', limit: 400}
        text:
          ko: 다른 쪽 전원으로 계속 동작하는 node1 노드가 펜싱되었다고 보고되지 않습니다.
          en: node1, which still runs on its other power supply, is not reported as fenced.
      - within: 1
        probe: {machine: node1, run: '! stonith_admin --reboot node2', limit: 400}
        text:
          ko: 다른 쪽 전원으로 계속 동작하는 node2 노드가 펜싱되었다고 보고되지 않습니다.
          en: node2, which still runs on its other power supply, is not reported as fenced.
  - id: only-b
    title: {ko: PDU B에만 연결할 수 있으면 펜싱이 실패해야 합니다., en: Fencing must fail while only PDU B can be reached.}
    weight: 1
    do:
      - run: {machine: node1, command: &only-b 'for device in 11 12 21; do iptables -I OUTPUT -d 10.0.0.$device -j REJECT; done'}
      - run: {machine: node2, command: *only-b}
    expect: *unconfirmed

promises:
  - id: power
    weight: 2
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    under: [power-off]

symptoms:
  - {at: start, machine: node1, run: pcs status, shows: 'web.*Started node1'}
  - {at: start, machine: node2, run: fence_apc --ip=10.0.0.21 --username=apc --password=apc --action=list, shows: '1,node1\s+2,node2'}
  - {at: end, machine: node1, run: pcs stonith level, shows: 'Level [2-9]( -|:) \S+[, ]\S+'}
