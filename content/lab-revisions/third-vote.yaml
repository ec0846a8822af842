# Written by tools/keep-lab-revisions.ts. Results are graded by these definitions: do not edit them.
- revision: 143088badfe45e98
  releases:
    - 0.1.0
    - 0.2.0
    - 0.3.0
  print: d59074874add44f0
  lab:
    id: third-vote
    title:
      ko: 세 번째 표
      en: The third vote
    world: qdevice
    machines:
      - node1
      - node2
      - qdevice
      - host
    goals:
      - id: provider
        level: required
        text:
          ko: qdevice에서 corosync-qnetd가 돌아가고, 켤 때마다 시작됩니다.
          en: corosync-qnetd runs on qdevice, and starts whenever it boots.
        checks:
          - holds: machines.qdevice.running
            otherwise:
              ko: qdevice가 꺼져 있습니다.
              en: qdevice is off.
          - holds: machines.qdevice.units['corosync-qnetd'].active
            otherwise:
              ko: qdevice에서 아직 아무도 표를 주지 않습니다.
              en: Nobody on qdevice gives votes yet.
          - holds: machines.qdevice.units['corosync-qnetd'].enabled
            otherwise:
              ko: qdevice를 다시 켜면 corosync-qnetd가 시작되지 않습니다.
              en: When qdevice boots, corosync-qnetd doesn't start.
      - id: vote
        level: required
        text:
          ko: 두 노드의 클러스터가 표 셋을 기다리고, 셋이 다 있습니다.
          en: The cluster of two nodes expects three votes, and has them.
        settling: "!idle"
        checks:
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
    exam:
      - id: cut
        title:
          ko: 두 노드 사이가 끊깁니다.
          en: The link between the two nodes is cut.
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
              ko: 한쪽만 정족수를 가집니다.
              en: Only one side has quorum.
          - within: 40
            holds: "['node1', 'node2'].exists(n, machines[n].cluster.quorate && '192.168.90.200' in machines[n].addresses.eth1)"
            text:
              ko: 주소는 그쪽에 있습니다.
              en: The address is on that side.
        always:
          text:
            ko: 주소가 두 노드에 함께 있는 일이 없습니다.
            en: The address is never on both nodes.
          holds: "!['node1', 'node2'].all(n, '192.168.90.200' in machines[n].addresses.eth1)"
      - id: node1-off
        title:
          ko: node1의 전원이 뽑힙니다.
          en: The plug of node1 is pulled.
        do:
          - powerOff: node1
        expect:
          - within: 40
            holds: machines.node2.cluster.quorate && '192.168.90.200' in machines.node2.addresses.eth1
            text:
              ko: node2가 혼자 주소를 지킵니다.
              en: node2 keeps the address alone.
      - id: device-reboots
        title:
          ko: qdevice가 다시 켜진 다음, node1의 전원이 뽑힙니다.
          en: qdevice is booted again, and then the plug of node1 is pulled.
        do:
          - reboot: qdevice
          - wait: 90
          - powerOff: node1
        expect:
          - within: 40
            holds: machines.node2.cluster.quorate && '192.168.90.200' in machines.node2.addresses.eth1
            text:
              ko: node2가 혼자 주소를 지킵니다.
              en: node2 keeps the address alone.
  files:
    before.sh: |
      # Two nodes that keep an address between them.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
      node1# pcs cluster setup pair node1.example.com node2.example.com --enable --start --wait=90
      node1# pcs property set stonith-enabled=false
      node1# pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.200 --wait=30
