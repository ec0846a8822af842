# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: be0d0b3f3b54a547
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: fence-levels
    format: 12
    grading: 13
    title:
      ko: "펜싱 레벨: BMC도 함께 꺼질 때"
      en: "Fencing levels: when the BMC dies too"
    world: after-rack
    machines:
      - node1
      - node2
    locked:
      - host
    faults:
      - run:
          machine: host
          command: systemctl disable --now sshd
    goals:
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: BMC로만 펜싱하는 클러스터에서 node1의 전원 코드가 모두 뽑힙니다. 2분 뒤 web은 어디에서 실행됩니까? (none: 어디에도 없음)"
          en: "Predict: with only the BMCs for fencing, all of node1's power cords are pulled. Where does web run two minutes later?"
        choices:
          - node1
          - node2
          - none
        checks:
          - answer: "'none'"
            otherwise:
              ko: node2는 누구에게서 node1이 꺼졌다는 확인을 받습니까?
              en: Who can confirm to node2 that node1 is off?
      - id: pdus
        text:
          ko: 두 PDU의 펜스 장치가 실행됩니다.
          en: Both PDUs have a fence device that is running.
        settling: "!idle"
        checks:
          - holds: size(resources('fence_apc ip~10.0.0.21')) > 0
            otherwise:
              ko: PDU A(10.0.0.21)의 펜스 장치가 없습니다.
              en: There is no fence device for PDU A at 10.0.0.21.
          - holds: size(resources('fence_apc ip~10.0.0.22')) > 0
            otherwise:
              ko: PDU B(10.0.0.22)의 펜스 장치가 없습니다.
              en: There is no fence device for PDU B at 10.0.0.22.
          - running: fence_apc
      - id: first
        text:
          ko: 각 노드의 첫 레벨은 그 노드의 BMC 하나이고, 그 장치가 실행됩니다.
          en: The first level of each node is its BMC alone, and that device is running.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
            holds: "resources('stonith ip~' + {'node1': '10.0.0.11', 'node2': '10.0.0.12'}['$node']) .exists(d, size(fenceLevels('$node')) > 0 && fenceLevels('$node')[0] == [d.id])"
            otherwise:
              ko: $node에 가장 먼저 시도하는 레벨이 그 노드의 BMC 하나가 아닙니다.
              en: The level that is tried first for $node is not its BMC alone.
          - running: stonith ip~10.0.0.11
          - running: stonith ip~10.0.0.12
      - id: fallback
        text:
          ko: BMC가 응답하지 않아도 노드를 펜싱하면 실제로 전원이 꺼집니다.
          en: Fencing really cuts a node's power, even if its BMC doesn't answer.
        checks:
          - each:
              - node1
              - node2
            holds: size(fenceLevels('$node')) > 1
            otherwise:
              ko: $node에는 첫 레벨 다음에 시도할 레벨이 없습니다.
              en: $node has no level to try after the first.
          - each:
              - node1
              - node2
            fenceable:
              node: $node
              despite:
                kind: fence
                machine: $node
                state: fails
            otherwise:
              ko: 클러스터의 복사본에서 $node의 BMC를 멈추고 펜싱해 보았습니다.
              en: In a copy of the cluster, the BMC of $node was silenced.
    exam:
      - id: hang
        title:
          ko: web을 실행하는 서버가 멈추고 BMC도 응답하지 않습니다.
          en: The server that runs web hangs, and its BMC does not answer.
        weight: 1
        do:
          - fault:
              kind: fence
              machine: runs(web)
              state: fails
          - fault:
              kind: power
              machine: runs(web)
              action: freeze
        expect:
          - within: 120
            servedAt:
              address: 192.168.90.200
              from: host
            text:
              ko: 남은 노드가 가상 IP를 제공합니다.
              en: The remaining node serves the virtual IP.
        always:
          holds: "!['node1', 'node2'].all(n, '192.168.90.200' in machines[n].addresses.eth1)"
          text:
            ko: 두 노드가 가상 IP를 동시에 갖지 않습니다.
            en: The virtual IP is never on both nodes.
      - id: feeds
        title:
          ko: 두 PDU를 하나씩 껐다가 켭니다.
          en: Each PDU in turn is switched off and on.
        weight: 1
        do:
          - run:
              machine: host
              command: dnf -y --enablerepo=highavailability install fence-agents-apc
          - run:
              machine: host
              command: fence_apc -a 10.0.0.21 -l apc -p apc -n 1,2 -o reboot
          - wait: 1
          - run:
              machine: host
              command: fence_apc -a 10.0.0.22 -l apc -p apc -n 1,2 -o reboot
        expect:
          - within: 1
            holds: machines.node1.running && machines.node2.running
            text:
              ko: 두 서버가 다른 쪽 전원으로 계속 동작합니다.
              en: Both servers keep running on their other power supply.
      - id: fencing
        title:
          ko: 두 PDU에 연결할 수 없을 때 각 노드를 펜싱합니다.
          en: Each node is fenced while neither PDU can be reached.
        weight: 1
        do:
          - run:
              machine: node1
              command: for pdu in 21 22; do iptables -I OUTPUT -d 10.0.0.$pdu -j REJECT; done
          - run:
              machine: node2
              command: for pdu in 21 22; do iptables -I OUTPUT -d 10.0.0.$pdu -j REJECT; done
        expect:
          - within: 1
            fenceable:
              node: all
              within: 15
            text:
              ko: BMC만으로 곧바로 펜싱합니다.
              en: The BMC alone fences at once.
      - id: only-a
        title:
          ko: PDU A에만 연결할 수 있으면 펜싱이 실패해야 합니다.
          en: Fencing must fail while only PDU A can be reached.
        weight: 1
        do:
          - run:
              machine: node1
              command: for device in 11 12 22; do iptables -I OUTPUT -d 10.0.0.$device -j REJECT; done
          - run:
              machine: node2
              command: for device in 11 12 22; do iptables -I OUTPUT -d 10.0.0.$device -j REJECT; done
        expect:
          - within: 1
            probe:
              machine: node2
              run: "! stonith_admin --reboot node1"
              limit: 400
            text:
              ko: 다른 쪽 전원으로 계속 동작하는 node1 노드가 펜싱되었다고 보고되지 않습니다.
              en: node1, which still runs on its other power supply, is not reported as fenced.
          - within: 1
            probe:
              machine: node1
              run: "! stonith_admin --reboot node2"
              limit: 400
            text:
              ko: 다른 쪽 전원으로 계속 동작하는 node2 노드가 펜싱되었다고 보고되지 않습니다.
              en: node2, which still runs on its other power supply, is not reported as fenced.
      - id: only-b
        title:
          ko: PDU B에만 연결할 수 있으면 펜싱이 실패해야 합니다.
          en: Fencing must fail while only PDU B can be reached.
        weight: 1
        do:
          - run:
              machine: node1
              command: for device in 11 12 21; do iptables -I OUTPUT -d 10.0.0.$device -j REJECT; done
          - run:
              machine: node2
              command: for device in 11 12 21; do iptables -I OUTPUT -d 10.0.0.$device -j REJECT; done
        expect:
          - within: 1
            probe:
              machine: node2
              run: "! stonith_admin --reboot node1"
              limit: 400
            text:
              ko: 다른 쪽 전원으로 계속 동작하는 node1 노드가 펜싱되었다고 보고되지 않습니다.
              en: node1, which still runs on its other power supply, is not reported as fenced.
          - within: 1
            probe:
              machine: node1
              run: "! stonith_admin --reboot node2"
              limit: 400
            text:
              ko: 다른 쪽 전원으로 계속 동작하는 node2 노드가 펜싱되었다고 보고되지 않습니다.
              en: node2, which still runs on its other power supply, is not reported as fenced.
    promises:
      - id: power
        weight: 2
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        under:
          - power-off
  files: {}
- revision: cb542b9d1b545228
  releases:
    - 1.1.0
  changes:
    lab/grading: null
- revision: c82b4496ebf82a28
  releases:
    - 1.0.0
  changes:
    lab/format: 11
    lab/exam/only-a/title/ko: PDU A에만 연결할 수 있을 때 각 노드를 펜싱합니다.
    lab/exam/only-a/title/en: Each node is fenced while only PDU A can be reached.
    lab/exam/only-b/title/ko: PDU B에만 연결할 수 있을 때 각 노드를 펜싱합니다.
    lab/exam/only-b/title/en: Each node is fenced while only PDU B can be reached.
- revision: 84eef1c6520e8047
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/first/text/ko: 각 노드의 레벨 1은 그 노드의 BMC 하나이고, 그 장치가 실행됩니다.
    lab/goals/first/text/en: Level 1 of each node is its BMC alone, and that device is running.
    lab/goals/first/checks/0..1:
      - each:
          - node1
          - node2
        holds: "resources('stonith ip~' + {'node1': '10.0.0.11', 'node2': '10.0.0.12'}['$node']) .exists(d, fenceLevels('$node')[0] == [d.id] && machines.exists(n, cib(n, \"//fencing-level[@index='1' and @devices='\" + d.id + \"']\")))"
        otherwise:
          ko: $node의 BMC만으로 된 레벨 1이 없습니다.
          en: There is no level 1 that consists of the BMC of $node.
    lab/goals/fallback/checks/0/otherwise/ko: $node에는 레벨 1 다음에 시도할 레벨이 없습니다.
    lab/goals/fallback/checks/0/otherwise/en: $node has no level to try after level 1.
- revision: cdee3d3e95ffdfa1
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/exam/0..0:
      - id: power
        title:
          ko: web을 실행하는 서버가 BMC와 함께 전원을 잃습니다.
          en: The server that runs web loses power, and so does its BMC.
        weight: 1
        do:
          - powerOff: runs(web)
        expect:
          - within: 120
            servedAt:
              address: 192.168.90.200
              from: host
            text:
              ko: 남은 노드가 가상 IP를 제공합니다.
              en: The remaining node serves the virtual IP.
      - id: alone
        title:
          ko: 두 서버가 차례로 전원을 잃습니다.
          en: Each server in turn loses power.
        weight: 1
        expect:
          - each:
              - node1
              - node2
            fenceable:
              node: $node
              despite:
                kind: power
                machine: $node
                action: off
            text:
              ko: 남은 노드가 혼자 두 PDU로 $node 노드를 펜싱합니다.
              en: The remaining node fences $node with both PDUs by itself.
    lab/promises: null
- revision: 20f76f998f2a5587
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/first/checks/0/holds: "resources('stonith ip~' + {'node1': '10.0.0.11', 'node2': '10.0.0.12'}['$node']) .exists(d, machines.exists(n, cib(n, \"//fencing-level[@index='1' and @devices='\" + d.id + \"']\")))"
    lab/goals/fallback/checks/0..1:
      - holds: machines.exists(n, cib(n, '//fencing-level[@index > 1]'))
        otherwise:
          ko: 레벨 1 다음에 시도할 레벨이 없습니다.
          en: There is no level to try after level 1.
- revision: 8e2488f104739040
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/goals/pdus/checks/0/holds: resources('fence_apc').exists(d, d.parameters.exists(name, d.parameters[name] == '10.0.0.21'))
    lab/goals/pdus/checks/1/holds: resources('fence_apc').exists(d, d.parameters.exists(name, d.parameters[name] == '10.0.0.22'))
    lab/goals/first/checks/0..3:
      - each:
          - node1
          - node2
        holds: machines.exists(n, cib(n, "//fencing-level[@index='1' and @devices='bmc-$node']"))
        otherwise:
          ko: bmc-$node 장치만으로 된 레벨 1이 없습니다.
          en: There is no level 1 that consists of bmc-$node.
      - each:
          - node1
          - node2
        running: bmc-$node
    lab/goals/4..4:
      - id: safe
        guard: true
        text:
          ko: 펜싱은 켜져 있고, web은 어느 노드에서든 실행될 수 있습니다.
          en: Fencing stays enabled, and web may run on either node.
        checks:
          - reviewed:
              - fencing-disabled
              - startup-fencing-off
              - fencing-not-required
              - fence-device-pretends
              - no-monitor
              - no-failover
              - unmanaged
- revision: 1e6d1a34b6c1febc
  releases:
    - 0.6.0
  changes:
    lab/exam/1..2: []
    lab/exam/5..7:
      - id: one-pdu
        title:
          ko: PDU 한 대에만 연결할 수 있을 때 각 노드를 펜싱합니다.
          en: Each node is fenced while only one PDU can be reached.
        weight: 1
        expect:
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: for device in 11 12 22; do iptables -I OUTPUT -d 10.0.0.$device -j REJECT; done; ! stonith_admin --reboot $(printf 'node1\nnode2\n' | grep -vx $node)
              limit: 400
            text:
              ko: $node에서 PDU A만으로는 펜싱이 성공으로 보고되지 않습니다. 상대는 다른 쪽 전원으로 계속 동작하기 때문입니다.
              en: With PDU A alone, $node doesn't report its peer as fenced, since that still runs on its other power supply.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: for device in 11 12 21; do iptables -I OUTPUT -d 10.0.0.$device -j REJECT; done; ! stonith_admin --reboot $(printf 'node1\nnode2\n' | grep -vx $node)
              limit: 400
            text:
              ko: $node에서 PDU B만으로는 펜싱이 성공으로 보고되지 않습니다. 상대는 다른 쪽 전원으로 계속 동작하기 때문입니다.
              en: With PDU B alone, $node doesn't report its peer as fenced, since that still runs on its other power supply.
- revision: e1827dd3af62d63a
  releases:
    - 0.6.0
  changes:
    lab/goals/first/text/ko: 각 노드의 레벨 1은 그 노드의 BMC 하나입니다.
    lab/goals/first/text/en: Level 1 of each node is its BMC alone.
    lab/goals/first/settling: null
    lab/goals/first/checks/1..2: []
    lab/exam/fencing/title/ko: 각 노드를 차례로 펜싱합니다.
    lab/exam/fencing/title/en: Each node is fenced in turn.
    lab/exam/fencing/do: null
    lab/exam/fencing/expect/0..1:
      - fenceable:
          node: all
          within: 15
        text:
          ko: 정상인 BMC는 곧바로 펜싱합니다.
          en: A BMC that works fences at once.
    lab/exam/4..5: []
