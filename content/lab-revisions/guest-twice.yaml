# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: bfee28b48d584be5
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: guest-twice
    format: 12
    title:
      ko: 두 곳에서 실행되는 게스트
      en: One guest, running twice
    world: after-guest
    machines:
      - node1
      - node2
      - host
    goals:
      - id: twice
        text:
          ko: 게스트가 두 노드에서 동시에 실행되어 디스크가 손상되었습니다.
          en: The guest has run on both nodes at once, and damaged its disk.
        latched: true
        checks:
          - holds: "['node1', 'node2'].all(n, 'shop' in machines[n].guests)"
            otherwise:
              ko: 게스트가 두 노드에서 실행되고 있지 않습니다.
              en: The guest isn't running on both nodes.
          - holds: "['node1', 'node2'].exists(n, 'shop' in machines[n].guests && machines[n].guests['shop'] == 'failed')"
            otherwise:
              ko: 두 번째 게스트가 부팅하여 디스크에 쓸 때까지 기다립니다.
              en: Wait until the second copy has booted and written to the disk.
      - id: restored
        text:
          ko: 쇼핑몰이 한 노드에서 다시 응답합니다.
          en: The shop answers again, from one node.
        settling: "!idle || ['node1', 'node2'].exists(n, 'shop' in machines[n].guests && machines[n].guests['shop'] == 'booting')"
        checks:
          - holds: reached('twice')
            otherwise:
              ko: 먼저 손상을 일으킵니다.
              en: Cause the damage first.
          - holds: size(machines.node1.cluster.online) == 2
            otherwise:
              ko: 두 노드가 아직 한 클러스터로 합쳐지지 않았습니다.
              en: The nodes are not one cluster again.
          - running: VirtualDomain
          - servedAt:
              address: http://192.168.90.210/
              from: host
              shows: shop is open
      - id: prevented
        text:
          ko: 노드는 상대가 펜싱된 뒤에만 게스트를 넘겨받습니다.
          en: A node takes the guest over only after the other is fenced.
        settling: "!idle"
        checks:
          - fenceable: all
          - reviewed:
              - fencing-not-required
              - startup-fencing-off
              - guest-autostart
          - each:
              - node1
              - node2
            mayRun:
              resource: VirtualDomain
              on: $node
    promises:
      - id: once
        weight: 3
        served: VirtualDomain
        oneHolder: VirtualDomain
        keepsWrites: VirtualDomain
        under:
          - split
          - freeze
        within: 90
  files:
    before.sh: |
      # Two separate settings each let a node start the guest before the other is fenced.
      node1# pcs property set stonith-enabled=false; pcs resource meta shop requires=quorum
      host# curl -s '192.168.90.210/?order=piano'
- revision: d07f402eb1ba1a82
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 9fd64c6df2feafa5
  releases:
    - 0.13.0
  changes:
    lab/format: 10
