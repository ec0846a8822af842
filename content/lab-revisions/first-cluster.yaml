# Written by tools/keep-lab-revisions.ts. Results are graded by these definitions: do not edit them.
- revision: df184ac089f4a925
  releases:
    - 0.1.0
    - 0.2.0
    - 0.3.0
  print: 4f0ca67db515d108
  lab:
    id: first-cluster
    title:
      ko: 1분 만에 첫 클러스터
      en: Your first cluster in a minute
    world: ready
    machines:
      - node1
      - node2
      - node3
      - host
    goals:
      - id: together
        level: required
        text:
          ko: node1, node2, node3이 한 클러스터를 이루고 모두 Online입니다.
          en: node1, node2 and node3 are one cluster, and all Online.
        settling: "['node1', 'node2', 'node3'].exists(n, machines[n].booting || machines[n].running && !machines[n].units.pcsd.active) || ['node1', 'node2', 'node3'].all(n, machines[n].running && machines[n].cluster.configured && (machines[n].units.corosync.enabled || machines[n].cluster.running))"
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
        settling: "!idle"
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
    exam:
      - id: node1-off
        title:
          ko: node1의 전원이 뽑힙니다.
          en: The plug of node1 is pulled.
        do:
          - powerOff: node1
        expect:
          - within: 30
            holds: machines.node2.cluster.quorate && ['node2', 'node3'].exists(n, '192.168.90.200' in machines[n].addresses.eth1)
            text:
              ko: 남은 둘 가운데 하나에서 주소가 대답합니다.
              en: The address answers on one of the other two.
      - id: node2-off
        title:
          ko: node2의 전원이 뽑힙니다.
          en: The plug of node2 is pulled.
        do:
          - powerOff: node2
        expect:
          - within: 30
            holds: machines.node1.cluster.quorate && ['node1', 'node3'].exists(n, '192.168.90.200' in machines[n].addresses.eth1)
            text:
              ko: 남은 둘 가운데 하나에서 주소가 대답합니다.
              en: The address answers on one of the other two.
  files:
    before.sh: |
      # The machines are prepared, and know each other.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
