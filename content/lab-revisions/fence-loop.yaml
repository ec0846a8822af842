# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 153fc6276962a5f1
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: fence-loop
    format: 12
    title:
      ko: 펜스 루프
      en: A fence loop
    world: after-practice-pair
    machines:
      - node1
      - node2
      - host
    tolerated:
      - stays-off
    goals:
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: 아무것도 하지 않으면 앞으로 5분 동안 어느 노드가 펜싱됩니까? 펜스 장치의 지연은 node1을 보호합니다."
          en: "Predict: if you do nothing, which nodes are fenced in the next five minutes? The fencing delay protects node1."
        choices:
          - node1
          - node2
          - node1+node2
        checks:
          - answer: "'node1+node2'"
            otherwise:
              ko: 구성도를 2분쯤 지켜봅니다.
              en: Watch the topology for two minutes.
      - id: contain
        latched: true
        text:
          ko: 루프를 끊습니다. 한 노드는 서비스를 제공하고, 다른 노드는 클러스터 밖에 머뭅니다.
          en: "The loop is broken: one node serves the site, and the other stays out of the cluster."
        settling: "['node1', 'node2'].exists(n, machines[n].booting || (!machines[n].units.pacemaker.enabled && size(machines[n].cluster.members) == 1 && size(machines[n == 'node1' ? 'node2' : 'node1'].cluster.members) == 1))"
        checks:
          - holds: "['node1', 'node2'].exists(n, !machines[n].booting && (!machines[n].cluster.running || ('wait_for_all' in machines[n].cluster.quorumOptions && !machines[n].cluster.quorate)))"
            otherwise:
              ko: 두 노드 모두에서 클러스터가 실행되고 있습니다.
              en: The cluster is running on both nodes.
          - servedAt:
              address: http://192.168.90.200/
              from: host
      - id: rejoin
        text:
          ko: 노드 사이의 통신을 영구적으로 복구하고, 두 노드가 모두 온라인입니다.
          en: The nodes can reach each other for good, and both are online.
        settling: size(machines.node1.cluster.members) == 2 && (!idle || size(machines.node1.cluster.online) < 2)
        checks:
          - admits:
              machine: node1
              from: 192.168.90.120
              port: 2224
          - admits:
              machine: node2
              from: 192.168.90.110
              port: 2224
          - each:
              - node1
              - node2
            holds: size(machines.$node.cluster.online) == 2
            otherwise:
              ko: $node에서 두 노드가 모두 온라인으로 보이지 않습니다.
              en: $node doesn't see both nodes online.
          - reviewed:
              - firewall-not-permanent
      - id: prevent
        text:
          ko: 펜싱된 노드가 혼자 돌아와 살아남은 노드를 펜싱할 수 없습니다.
          en: A fenced node can't come back alone and fence the survivor.
        settling: size(machines.node1.cluster.members) == 2 && (!idle || size(machines.node1.cluster.online) < 2)
        checks:
          - each:
              - node1
              - node2
            holds: size(machines.$node.cluster.online) == 2
            otherwise:
              ko: 두 노드가 모두 온라인이어야 확인할 수 있습니다.
              en: This can be tried only while both nodes are online.
          - each:
              - node1
              - node2
            holds: machines.$node.units.pacemaker.enabled || 'wait_for_all' in machines.$node.cluster.quorumOptions
            otherwise:
              ko: $node 노드는 클러스터를 시작하면 상대 없이도 쿼럼을 얻습니다.
              en: $node would gain quorum without its peer as soon as its cluster is started.
          - fenceable: all
          - survives:
              - split
      - id: unattended
        text:
          ko: 두 노드가 온라인이고, 정전 뒤에도 사이트가 저절로 돌아옵니다.
          en: Both nodes are online, and the site would return by itself after a power cut.
        settling: size(machines.node1.cluster.members) == 2 && (!idle || size(machines.node1.cluster.online) < 2)
        checks:
          - each:
              - node1
              - node2
            holds: machines.$node.units.pacemaker.enabled
            otherwise:
              ko: $node에서 클러스터가 부팅할 때 시작되지 않습니다.
              en: The cluster doesn't start at boot on $node.
          - holds: size(machines.node1.cluster.online) == 2
            otherwise:
              ko: 온라인이 아닌 노드가 있습니다.
              en: A node is not online.
          - works: web
          - each:
              - node1
              - node2
            mayRun:
              resource: web
              on: $node
      - id: once
        guard: true
        text:
          ko: 가상 IP가 두 노드에 동시에 있는 일이 없습니다.
          en: The virtual IP is never on both nodes at once.
        checks:
          - always: "!['node1', 'node2'].all(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)"
            otherwise:
              ko: 두 노드가 모두 사이트를 실행했습니다. 루프가 스플릿 브레인으로 바뀐 것입니다.
              en: "Both nodes ran the site: the loop became a split brain."
    exam:
      - id: split
        title:
          ko: 노드 사이의 링크가 다시 끊어집니다.
          en: The link between the nodes fails again.
        weight: 2
        expect:
          - survives:
              - split
            text:
              ko: 한 노드만 한 번 펜싱되고 사이트는 계속 동작합니다.
              en: One node is fenced once, and the site goes on.
    promises:
      - id: power
        served: web
        oneHolder: web
        under:
          - power-off
          - restart
  files:
    before.sh: |
      # One node may start alone, the cluster starts at boot, and a firewall change cuts the nodes off from each other.
      node1# pcs cluster stop --all; pcs quorum update wait_for_all=0; pcs cluster enable --all; pcs cluster start --all --wait=120
      node1-2# firewall-cmd --permanent --remove-service=high-availability
      node1-2# firewall-cmd --reload
- revision: 4ec0e03ebba151d2
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 874eee67267e84e6
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 0796afcb45655128
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/rejoin/checks/0..2:
      - each:
          - node1
          - node2
        holds: allows('$node', '192.168.90.110', 2224) && allows('$node', '192.168.90.120', 2224)
        otherwise:
          ko: $node 노드가 지금 또는 재부팅한 뒤에 클러스터의 트래픽을 받지 않습니다.
          en: $node doesn't accept the cluster's traffic, now or after a reboot.
    lab/exam/1..1:
      - id: power
        title:
          ko: 한 노드의 전원이 꺼집니다. 이어서 두 노드가 함께 정전을 겪습니다.
          en: One node loses power; then both do.
        weight: 1
        expect:
          - survives:
              - power-off
              - cold-restart
            text:
              ko: 사이트가 저절로 돌아옵니다.
              en: The site returns by itself.
    lab/promises: null
- revision: 858e5bb49b72c939
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/tolerated: null
- revision: 1eb54412085b433b
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/goals/prevent/checks/0..4:
      - each:
          - node1
          - node2
        holds: "'wait_for_all' in machines.$node.cluster.quorumOptions || property('stonith-action') == 'off'"
        otherwise:
          ko: $node 노드가 상대 없이도 쿼럼을 얻거나 클러스터를 실행하고 있지 않습니다.
          en: $node would gain quorum without its peer, or isn't running the cluster.
    lab/goals/unattended/checks/0/holds: machines.$node.units.corosync.enabled && machines.$node.units.pacemaker.enabled
