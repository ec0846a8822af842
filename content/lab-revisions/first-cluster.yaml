# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 8b10dd98e9f5ecf0
  releases:
    - 0.13.0
    - 1.0.0
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: first-cluster
    format: 9
    enforcesLabels: false
    title:
      ko: 1분 만에 첫 클러스터
      en: Your first cluster in a minute
    world: ready
    machines:
      - node1
      - node2
      - node3
      - host
    tolerated:
      - fencing-disabled
    goals:
      - id: together
        text:
          ko: node1, node2, node3이 하나의 클러스터를 이루고 모두 Online이 됩니다.
          en: node1, node2 and node3 form one cluster and come online.
        latched: true
        settling: "['node1', 'node2', 'node3'].exists(n, machines[n].booting || machines[n].running && !machines[n].units.pcsd.active) || ['node1', 'node2', 'node3'].all(n, machines[n].running && machines[n].cluster.configured && (machines[n].units.corosync.enabled || machines[n].cluster.running))"
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.running
            otherwise:
              ko: $node 머신이 꺼져 있습니다.
              en: $node is powered off.
          - holds: machines.node1.cluster.configured
            otherwise:
              ko: 아직 클러스터가 없습니다.
              en: There is no cluster yet.
          - each:
              - node1
              - node2
              - node3
            holds: machines.node1.cluster.quorate && machines.node1.cluster.online.exists(name, name.startsWith('$node'))
            otherwise:
              ko: $node 노드가 아직 Online이 아닙니다.
              en: $node is not online yet.
      - id: address
        text:
          ko: 클러스터가 가상 IP 192.168.90.200을 관리합니다.
          en: The cluster manages the virtual IP 192.168.90.200.
        settling: "!idle || ['node1', 'node2', 'node3'].exists(n, machines[n].booting || machines[n].running && machines[n].cluster.configured && size(machines[n].cluster.online) < 3 && double(now) < double(machines[n].bootedAt) + 90.0)"
        checks:
          - holds: size(resources('ocf ip=192.168.90.200')) > 0
            otherwise:
              ko: 이 주소를 관리하는 리소스가 아직 없습니다.
              en: No resource manages this address yet.
          - holds: "['node1', 'node2', 'node3'].exists(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1) || !reached('survived') && ['node1', 'node2', 'node3'].exists(lost, !machines[lost].running && ['node1', 'node2', 'node3'].exists(n, machines[n].cluster.quorate && cib(n, \"//node_state[starts-with(@uname, '\" + lost + \"')]//lrm_resource[starts-with(@type, 'IPaddr')]/lrm_rsc_op[@operation='start' and @rc-code='0']\")))"
            otherwise:
              ko: 이 주소를 가진 노드가 아직 없습니다.
              en: No node has the address yet.
      - id: survived
        text:
          ko: 가상 IP를 가진 노드의 전원을 뽑자 다른 노드가 주소를 넘겨받았습니다.
          en: The node with the virtual IP lost power, and another node took over the address.
        latched: true
        settling: "['node1', 'node2', 'node3'].exists(n, machines[n].booting || machines[n].running && machines[n].cluster.configured && size(machines[n].cluster.online) < 3 && double(now) < double(machines[n].bootedAt) + 90.0) || ['node1', 'node2', 'node3'].exists(lost, !machines[lost].running && ['node1', 'node2', 'node3'].exists(n, machines[n].cluster.quorate && cib(n, \"//node_state[starts-with(@uname, '\" + lost + \"')]//lrm_resource[starts-with(@type, 'IPaddr')]/lrm_rsc_op[@operation='start' and @rc-code='0']\")))"
        checks:
          - holds: "['node1', 'node2', 'node3'].exists(n, !machines[n].running)"
            otherwise:
              ko: 세 노드가 모두 켜져 있습니다. 가상 IP를 가진 노드의 전원만 뽑으십시오.
              en: All three nodes are on. Pull only the plug of the node that has the virtual IP.
          - holds: size(['node1', 'node2', 'node3'].filter(n, machines[n].running)) == 2
            otherwise:
              ko: 세 노드 중 두 대는 켜져 있어야 쿼럼이 유지됩니다.
              en: Two of the three nodes must stay up to keep quorum.
          - holds: "['node1', 'node2', 'node3'].exists(lost, !machines[lost].running && ['node1', 'node2', 'node3'].exists(n, machines[n].cluster.quorate && cib(n, \"//node_state[starts-with(@uname, '\" + lost + \"')]//lrm_resource[starts-with(@type, 'IPaddr')]/lrm_rsc_op[@operation='start' and @rc-code='0']\")))"
            otherwise:
              ko: 꺼진 노드에는 가상 IP가 없었으므로 페일오버가 일어나지 않았습니다.
              en: The node that is off did not have the virtual IP, so nothing failed over.
          - holds: "['node1', 'node2', 'node3'].exists(n, machines[n].running && machines[n].cluster.quorate && '192.168.90.200' in machines[n].addresses.eth1)"
            otherwise:
              ko: 주소가 아직 다른 노드로 옮겨지지 않았습니다.
              en: The address has not moved to another node yet.
      - id: back
        text:
          ko: 전원을 다시 켠 노드가 스스로 클러스터에 합류했습니다.
          en: The node was powered on again, and has rejoined the cluster on its own.
        settling: reached('survived') && ['node1', 'node2', 'node3'].exists(n, machines[n].booting || machines[n].running && machines[n].units.pacemaker.enabled && double(now) < double(machines[n].bootedAt) + 90.0)
        checks:
          - holds: reached('survived')
            otherwise:
              ko: 먼저 페일오버를 확인합니다.
              en: The failover comes first.
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.running || machines.$node.booting
            otherwise:
              ko: $node의 전원이 아직 꺼져 있습니다.
              en: $node is still powered off.
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.units.pacemaker.enabled
            otherwise:
              ko: $node에서 부팅할 때 클러스터가 시작되지 않습니다.
              en: The cluster does not start at boot on $node.
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.cluster.quorate && machines.$node.cluster.online.exists(name, name.startsWith('$node'))
            otherwise:
              ko: $node 노드가 아직 온라인이 아닙니다.
              en: $node is not online yet.
    exam:
      - id: online
        title:
          ko: 전원을 다시 켠 노드가 복귀합니다.
          en: The node that was powered on again rejoins.
        weight: 1
        expect:
          - within: 90
            holds: "['node1', 'node2', 'node3'].all(n, machines[n].running && machines[n].cluster.quorate && size(machines[n].cluster.online) >= 3)"
            text:
              ko: 세 노드가 모두 켜져 있고 Online입니다.
              en: All three nodes are powered on and online.
      - id: failover
        title:
          ko: 가상 IP를 가진 노드의 전원이 꺼집니다.
          en: The node with the virtual IP loses power.
        weight: 1
        do:
          - wait: 60
          - powerOff: runs(ocf ip=192.168.90.200)
        expect:
          - within: 30
            holds: "['node1', 'node2', 'node3'].exists(n, machines[n].running && machines[n].cluster.quorate && '192.168.90.200' in machines[n].addresses.eth1)"
            text:
              ko: 남은 두 노드 중 하나가 주소를 넘겨받습니다.
              en: One of the other two nodes takes over the address.
  files:
    before.sh: |
      # The machines are prepared, and know each other.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
- revision: fc0dc0edadc6cd4c
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/goals/address/checks/1/holds: "['node1', 'node2', 'node3'].exists(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)"
    lab/goals/survived/checks/0/otherwise/ko: 아직 전원을 뽑은 노드가 없습니다.
    lab/goals/survived/checks/0/otherwise/en: No plug has been pulled yet.
- revision: 403c1da9cc8d810d
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: d92ecdc6e045fde7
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
- revision: 40ea0408bf4ee9f1
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/3..4: []
- revision: df184ac089f4a925
  releases:
    - 0.1.0
    - 0.2.0
  print: 4f0ca67db515d108
  changes:
    lab/format: null
    lab/goals/together/text/ko: node1, node2, node3이 한 클러스터를 이루고 모두 Online입니다.
    lab/goals/together/text/en: node1, node2 and node3 are one cluster, and all Online.
    lab/goals/together/latched: null
    lab/goals/together/checks/0..1:
      - holds: "['node1', 'node2', 'node3'].all(n, machines[n].running)"
        otherwise:
          ko: 꺼져 있는 노드가 있습니다. 다시 켜면 스스로 돌아옵니다.
          en: Some node is off. Switched on again, it comes back by itself.
    lab/goals/together/checks/2..3:
      - holds: machines.node1.cluster.quorate && size(machines.node1.cluster.online) == 3
        otherwise:
          ko: 세 노드가 아직 모두 Online이 아닙니다.
          en: Not all three nodes are Online yet.
    lab/goals/together/level: required
    lab/goals/address/text/ko: 클러스터가 주소 192.168.90.200을 지킵니다.
    lab/goals/address/text/en: The cluster looks after the address 192.168.90.200.
    lab/goals/address/settling: "!idle"
    lab/goals/address/checks/0..1: []
    lab/goals/address/checks/1/otherwise/ko: 아직 어느 노드에도 그 주소가 없습니다.
    lab/goals/address/checks/1/otherwise/en: No node has that address yet.
    lab/goals/address/level: required
    lab/goals/survived/text/ko: 노드 하나의 전원이 뽑혀도 다른 노드에서 주소가 대답했습니다.
    lab/goals/survived/text/en: With one node's plug pulled, the address answered on another one.
    lab/goals/survived/settling: "!idle || ['node1', 'node2', 'node3'].exists(n, !machines[n].running)"
    lab/goals/survived/checks/0/otherwise/ko: 아직 아무 전원도 뽑히지 않았습니다.
    lab/goals/survived/checks/1..3: []
    lab/goals/survived/checks/3/otherwise/ko: 주소가 아직 다른 노드로 옮겨 가지 않았습니다.
    lab/goals/survived/checks/3/otherwise/en: The address hasn't moved to another node yet.
    lab/goals/survived/level: required
    lab/exam/0..2:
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
