# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: bf504cced876cc75
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: third-vote
    format: 12
    enforcesLabels: false
    title:
      ko: 세 번째 표
      en: The third vote
    world: qdevice
    machines:
      - node1
      - node2
      - qdevice
      - host
    tolerated:
      - fencing-disabled
    goals:
      - id: provider
        text:
          ko: qdevice에서 corosync-qnetd가 실행 중이고, 부팅할 때 자동으로 시작됩니다.
          en: corosync-qnetd is running on qdevice and starts at boot.
        checks:
          - holds: machines.qdevice.running
            otherwise:
              ko: qdevice가 꺼져 있습니다.
              en: qdevice is powered off.
          - holds: machines.qdevice.units['corosync-qnetd'].active
            otherwise:
              ko: qdevice에서 corosync-qnetd가 실행되고 있지 않습니다.
              en: corosync-qnetd is not running on qdevice.
          - holds: machines.qdevice.units['corosync-qnetd'].enabled
            otherwise:
              ko: qdevice가 부팅할 때 corosync-qnetd가 시작되지 않습니다.
              en: corosync-qnetd is not enabled on qdevice.
          - each:
              - node1
              - node2
            servedAt:
              address: qdevice.example.com:5403
              from: $node
      - id: vote
        text:
          ko: 2노드 클러스터의 예상 투표 수가 3이고, 세 표가 모두 있습니다. 쿼럼 장치는 반으로 나뉜 클러스터를 위한 알고리즘을 사용합니다.
          en: The two-node cluster expects three votes and has all of them. Its quorum device uses the algorithm for equal halves.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
            holds: machines.$node.cluster.running
            otherwise:
              ko: $node에서 클러스터가 실행되고 있지 않습니다.
              en: The cluster is not running on $node.
          - each:
              - node1
              - node2
            holds: machines.$node.cluster.expectedVotes == 3 && machines.$node.units['corosync-qdevice'].active
            otherwise:
              ko: $node 노드가 쿼럼 장치를 사용하지 않습니다.
              en: $node does not use a quorum device.
          - each:
              - node1
              - node2
            holds: machines.$node.cluster.votes == 3
            otherwise:
              ko: $node에서 세 표 중 일부가 보이지 않습니다.
              en: $node does not see all three votes.
          - each:
              - node1
              - node2
            holds: machines.$node.units['corosync-qdevice'].enabled
            otherwise:
              ko: $node 노드가 부팅할 때 corosync-qdevice가 시작되지 않습니다.
              en: corosync-qdevice is not enabled on $node.
          - each:
              - node1
              - node2
            holds: "!file('$node', '/etc/corosync/corosync.conf').matches(r'\\n\\s*algorithm:\\s*lms')"
            otherwise:
              ko: $node에 설정된 알고리즘은 마지막 남은 노드를 위한 lms입니다.
              en: The algorithm on $node is lms, which is meant for the last node standing.
          - running: IPaddr2 ip=192.168.90.200
      - id: safe
        guard: true
        text:
          ko: 쿼럼이 없는 파티션은 리소스를 중지합니다.
          en: A partition without quorum stops its resources.
        checks:
          - holds: "!property('no-quorum-policy').matches('(?i)ignore|freeze')"
            otherwise:
              ko: 현재 no-quorum-policy로는 두 노드가 가상 IP를 동시에 가질 수 있습니다.
              en: With this no-quorum-policy, both nodes could hold the virtual IP at once.
          - holds: resources('IPaddr2').all(r, r.managed && !('requires' in r.meta && r.meta.requires == 'nothing'))
            otherwise:
              ko: 리소스가 관리 대상이 아니거나 쿼럼을 요구하지 않습니다.
              en: The resource is unmanaged, or does not require quorum.
    promises:
      - id: cut
        weight: 2
        served: 192.168.90.200
        keepsQuorum: true
        under:
          - split
          - power-off
        within: 40
      - id: device-reboots
        keepsGoals:
          - provider
          - vote
        under:
          - restart
  files:
    before.sh: |
      # Two nodes that keep an address between them.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
      node1# pcs cluster setup pair node1.example.com node2.example.com --enable --start --wait=90
      node1# pcs property set stonith-enabled=false
      node1# pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.200 --wait=30
- revision: 6ec7e758ca805f0b
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 73fe43320d23f1ac
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: efe51cd59a8c4b0b
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
    lab/exam:
      - id: cut
        title:
          ko: 두 노드 사이의 링크가 끊어집니다.
          en: The link between the two nodes is cut.
        weight: 1
        do:
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
        expect:
          - within: 40
            holds: machines.node1.cluster.quorate != machines.node2.cluster.quorate
            text:
              ko: 한쪽만 쿼럼을 유지합니다.
              en: Only one side keeps quorum.
          - within: 40
            holds: "['node1', 'node2'].all(n, machines[n].cluster.quorate == ('192.168.90.200' in machines[n].addresses.eth1))"
            text:
              ko: 가상 IP는 그쪽에만 있습니다.
              en: Only that side holds the virtual IP.
      - id: node1-off
        title:
          ko: node1의 전원이 꺼집니다.
          en: node1 loses power.
        weight: 1
        do:
          - powerOff: node1
        expect:
          - within: 40
            holds: machines.node2.cluster.quorate && '192.168.90.200' in machines.node2.addresses.eth1
            text:
              ko: node2가 쿼럼을 유지하고 가상 IP를 제공합니다.
              en: node2 keeps quorum and holds the virtual IP.
      - id: device-reboots
        title:
          ko: qdevice가 재부팅된 뒤 node2의 전원이 꺼집니다.
          en: qdevice reboots, and then node2 loses power.
        weight: 1
        do:
          - reboot: qdevice
          - wait: 90
          - powerOff: node2
        expect:
          - within: 40
            holds: machines.node1.cluster.quorate && '192.168.90.200' in machines.node1.addresses.eth1
            text:
              ko: node1이 쿼럼을 유지하고 가상 IP를 제공합니다.
              en: node1 keeps quorum and holds the virtual IP.
- revision: 0b964221dcdcd323
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: 438290eff26a7baa
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/tolerated: null
    lab/goals/vote/text/ko: 2노드 클러스터의 예상 투표 수가 3이고, 세 표가 모두 있습니다.
    lab/goals/vote/text/en: The two-node cluster expects three votes and has all of them.
    lab/goals/vote/checks/4..5: []
- revision: 08fc0bb8d32711b5
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/safe/checks/1..2: []
- revision: 143088badfe45e98
  releases:
    - 0.1.0
    - 0.2.0
  print: d59074874add44f0
  changes:
    lab/format: null
    lab/goals/provider/text/ko: qdevice에서 corosync-qnetd가 돌아가고, 켤 때마다 시작됩니다.
    lab/goals/provider/text/en: corosync-qnetd runs on qdevice, and starts whenever it boots.
    lab/goals/provider/checks/0/otherwise/en: qdevice is off.
    lab/goals/provider/checks/1/otherwise/ko: qdevice에서 아직 아무도 표를 주지 않습니다.
    lab/goals/provider/checks/1/otherwise/en: Nobody on qdevice gives votes yet.
    lab/goals/provider/checks/2/otherwise/ko: qdevice를 다시 켜면 corosync-qnetd가 시작되지 않습니다.
    lab/goals/provider/checks/2/otherwise/en: When qdevice boots, corosync-qnetd doesn't start.
    lab/goals/provider/checks/3..4: []
    lab/goals/provider/level: required
    lab/goals/vote/text/ko: 두 노드의 클러스터가 표 셋을 기다리고, 셋이 다 있습니다.
    lab/goals/vote/text/en: The cluster of two nodes expects three votes, and has them.
    lab/goals/vote/checks/0..5:
      - holds: machines.node1.cluster.expectedVotes == 3 && machines.node2.cluster.expectedVotes == 3
        otherwise:
          ko: 클러스터는 아직 세 번째 표를 모릅니다.
          en: The cluster doesn't know of a third vote yet.
      - holds: machines.node1.cluster.votes == 3 && machines.node2.cluster.votes == 3
        otherwise:
          ko: 세 표 가운데 하나가 빠져 있습니다.
          en: One of the three votes is missing.
      - holds: "['node1', 'node2'].all(n, machines[n].units['corosync-qdevice'].enabled)"
        otherwise:
          ko: 노드를 다시 켜면 corosync-qdevice가 시작되지 않습니다.
          en: When a node boots, corosync-qdevice doesn't start.
    lab/goals/vote/level: required
    lab/goals/2..3: []
    lab/exam/cut/title/ko: 두 노드 사이가 끊깁니다.
    lab/exam/cut/weight: null
    lab/exam/cut/expect/0/text/ko: 한쪽만 정족수를 가집니다.
    lab/exam/cut/expect/0/text/en: Only one side has quorum.
    lab/exam/cut/expect/1..2:
      - within: 40
        holds: "['node1', 'node2'].exists(n, machines[n].cluster.quorate && '192.168.90.200' in machines[n].addresses.eth1)"
        text:
          ko: 주소는 그쪽에 있습니다.
          en: The address is on that side.
    lab/exam/cut/always:
      text:
        ko: 주소가 두 노드에 함께 있는 일이 없습니다.
        en: The address is never on both nodes.
      holds: "!['node1', 'node2'].all(n, '192.168.90.200' in machines[n].addresses.eth1)"
    lab/exam/node1-off/title/ko: node1의 전원이 뽑힙니다.
    lab/exam/node1-off/title/en: The plug of node1 is pulled.
    lab/exam/node1-off/weight: null
    lab/exam/node1-off/expect/0/text/ko: node2가 혼자 주소를 지킵니다.
    lab/exam/node1-off/expect/0/text/en: node2 keeps the address alone.
    lab/exam/device-reboots/title/ko: qdevice가 다시 켜진 다음, node1의 전원이 뽑힙니다.
    lab/exam/device-reboots/title/en: qdevice is booted again, and then the plug of node1 is pulled.
    lab/exam/device-reboots/weight: null
    lab/exam/device-reboots/do/2..3:
      - powerOff: node1
    lab/exam/device-reboots/expect/0..1:
      - within: 40
        holds: machines.node2.cluster.quorate && '192.168.90.200' in machines.node2.addresses.eth1
        text:
          ko: node2가 혼자 주소를 지킵니다.
          en: node2 keeps the address alone.
