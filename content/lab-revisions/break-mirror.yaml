# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 0ff54a6771efed38
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: break-mirror
    format: 12
    title:
      ko: "무너뜨리기: 사라진 주문"
      en: "Break it: the missing order"
    world: after-mirror-service
    machines:
      - node1
      - node2
    goals:
      - id: broken
        text:
          ko: 완료 응답을 받은 쓰기가 사라지게 합니다.
          en: Make the cluster lose a confirmed write.
        latched: true
        settling: "true"
        checks:
          - brokenBy:
              faults:
                - power-off
                - reset
                - link
                - kill
                - corosync
              harm: lost-writes
              text:
                ko: 노드 펜싱은 두 노드가 동시에 쓰는 것을 막을 뿐, 어느 복제본이 최신인지는 모릅니다. DRBD에 `fencing` 정책과 `fence-peer`, `unfence-peer` 핸들러를 설정하면 뒤처진 복제본의 승격을 막습니다. 오래된 데이터를 제공하는 대신 서비스를 멈추는 선택입니다. 복제본이 갈라졌다면 먼저 한쪽을 버리고 다시 연결합니다.
                en: Node fencing prevents two writers, but does not know which replica is current. DRBD's `fencing` policy, with the handlers `fence-peer` and `unfence-peer`, bars a stale replica from promotion. The service then stops rather than serve old data. If the replicas have diverged, first discard one and reconnect them.
      - id: repaired
        text:
          ko: 서비스가 다시 동작합니다. 설계를 고쳤는지는 테스트로 확인합니다.
          en: The service works again. The test shows whether the design is repaired.
        latent: true
        settling: reached('broken') && !idle
        checks:
          - holds: reached('broken')
            otherwise:
              ko: 먼저 클러스터를 무너뜨리십시오.
              en: Break the cluster first.
          - holds: size(machines.node1.cluster.online) == 2
            otherwise:
              ko: 온라인이 아닌 노드가 있습니다.
              en: Not every node is online.
          - works: website
          - probe:
              machine: node1
              run: curl -fs -m 3 http://192.168.90.200/
            otherwise:
              ko: 192.168.90.200의 웹 사이트가 응답하지 않습니다.
              en: The website at 192.168.90.200 doesn't answer.
          - reviewed:
              - drbd-disconnected
    promises:
      - id: search
        weight: 2
        served: website
        keepsWrites: website
        under:
          - link
        underBoth:
          - link
          - power-off
  files:
    before.sh: |
      # DRBD replicates over a network of its own, and has no fencing policy.
      host# echo '<network><name>replication</name></network>' > /tmp/replication.xml; virsh net-define /tmp/replication.xml && virsh net-start replication && virsh net-autostart replication
      host# for n in node1 node2; do virsh attach-interface $n network replication --model virtio --live --config; done
      node1# nmcli con add type ethernet ifname eth2 con-name replication ipv4.method manual ipv4.addresses 192.168.110.110/24
      node2# nmcli con add type ethernet ifname eth2 con-name replication ipv4.method manual ipv4.addresses 192.168.110.120/24
      node1-2# sed -i s/192.168.90/192.168.110/ /etc/drbd.d/r0.res; drbdadm adjust r0
      wait# 40
- revision: f6fabf77368491fa
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 1e149ec8b3be26c5
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/repaired/text/ko: 서비스가 다시 동작하고, 고친 설계가 같은 장애를 견딥니다.
    lab/goals/repaired/text/en: The service works again, and the repaired design withstands such faults.
- revision: 8910f1d13201b57d
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/broken/checks/0..1:
      - brokenBy:
          - link
          - power-off
    lab/promises: null
    lab/exam:
      - id: search
        title:
          ko: "탐색: 링크가 끊어진 뒤 노드의 전원이 끊깁니다."
          en: "Search: a link is cut, and then a node loses power."
        weight: 2
        expect:
          - withstands:
              - link
              - power-off
            text:
              ko: 시도한 어느 시점에도 피해가 없습니다. 다른 장애는 탐색하지 않았습니다.
              en: No harm at any moment that was tried. Other faults were not searched.
          - each:
              - node1
              - node2
            holds: "'fence-peer' in machines.$node.drbd.options.r0 && machines.$node.drbd.options.r0.fencing.startsWith('resource-')"
            text:
              ko: $node에 펜싱 정책과 핸들러가 있습니다.
              en: $node has a fencing policy and its handler.
