# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 8e41198152b0cb97
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: break-sbd
    format: 12
    title:
      ko: "무너뜨리기: 읽지 못한 메시지"
      en: "Break it: the unread message"
    world: after-shared
    machines:
      - node1
      - node2
      - node3
    goals:
      - id: broken
        text:
          ko: 가상 IP가 두 노드에서 동시에 실행되게 합니다.
          en: Make the virtual IP active on two nodes at once.
        latched: true
        settling: "true"
        checks:
          - brokenBy:
              faults:
                - power-off
                - reset
                - storage-path
                - kill
                - corosync
              harm: active-twice
              text:
                ko: SBD는 메시지를 쓰고 `msgwait`가 지나면 펜싱에 성공했다고 보고합니다. 메시지를 읽지 못한 노드는 워치독이 만료되어야 멈추므로, `msgwait`는 워치독 타임아웃의 두 배로 잡습니다. 두 값은 디스크 헤더에 있고, `stonith-timeout`은 `msgwait`보다 길어야 합니다.
                en: SBD reports success `msgwait` seconds after writing its message. A node that cannot read it stops only when its watchdog expires, so `msgwait` should be twice the watchdog timeout. Both are in the disk's header, and `stonith-timeout` must be longer than `msgwait`.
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
          - holds: size(machines.node1.cluster.online) == 3
            otherwise:
              ko: 온라인이 아닌 노드가 있습니다.
              en: Not every node is online.
          - works: vip
          - probe:
              machine: node1
              run: ping -c 1 -W 2 192.168.90.200
            otherwise:
              ko: 192.168.90.200 주소가 응답하지 않습니다.
              en: The address 192.168.90.200 doesn't answer.
    promises:
      - id: search
        weight: 2
        served: vip
        oneHolder: vip
        underBoth:
          - storage-path
          - corosync
  files:
    before.sh: |
      # The watchdog timeout was raised for a slow SAN, and msgwait was not.
      node1-3# dnf -y --enablerepo=highavailability install sbd fence-agents-sbd
      node1# pcs cluster enable --all; pcs stonith delete kvm
      node1# pcs stonith sbd device setup device=/dev/sdb watchdog-timeout=30 msgwait-timeout=10 --force
      node1# pcs stonith sbd enable device=/dev/sdb SBD_WATCHDOG_TIMEOUT=30 SBD_DELAY_START=yes
      node1# pcs cluster stop --all; pcs cluster start --all --wait=200
      node1# pcs stonith create disk fence_sbd devices=/dev/sdb --wait; pcs resource defaults update resource-stickiness=100
      node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --wait
- revision: 65139ff7d3bef8f3
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: f662ec331454f79d
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/repaired/text/ko: 서비스가 다시 동작하고, 고친 설계가 같은 장애를 견딥니다.
    lab/goals/repaired/text/en: The service works again, and the repaired design withstands such faults.
- revision: 03b06617113a97ce
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/broken/checks/0..1:
      - brokenBy:
          - corosync
          - storage-path
    lab/promises: null
    lab/exam:
      - id: search
        title:
          ko: "탐색: 스토리지 경로가 끊어진 뒤 corosync가 강제 종료됩니다."
          en: "Search: a storage path is cut, and then corosync is killed."
        weight: 2
        expect:
          - withstands:
              - storage-path
              - corosync
            text:
              ko: 시도한 어느 시점에도 피해가 없습니다. 다른 장애는 탐색하지 않았습니다.
              en: No harm at any moment that was tried. Other faults were not searched.
