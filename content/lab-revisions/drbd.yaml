# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: d46d17cc0e84bc9f
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: drbd
    format: 12
    title:
      ko: Pacemaker로 DRBD 관리하기
      en: DRBD under Pacemaker
    world: after-mirror-cluster
    machines:
      - node1
      - node2
      - host
    goals:
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: 읽기 전용 마운트까지 포함하면, /dev/drbd0을 동시에 마운트할 수 있는 노드는 몇 대입니까?"
          en: "Predict: counting read-only mounts, how many nodes can have /dev/drbd0 mounted while one of them writes to it?"
        choices:
          - "0"
          - "1"
          - "2"
        checks:
          - answer: "1"
            otherwise:
              ko: node1에서 마운트한 뒤 node2에서도 마운트해 봅니다.
              en: Mount it on node1, then try on node2.
      - id: release
        text:
          ko: 클러스터 말고는 아무것도 DRBD를 시작하거나 마운트하지 않습니다.
          en: Nothing but the cluster starts or mounts DRBD.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
            holds: "!machines.$node.units.drbd.enabled"
            otherwise:
              ko: $node에서 drbd.service가 부팅할 때 시작됩니다.
              en: drbd.service starts at boot on $node.
          - each:
              - node1
              - node2
            holds: size(machines.$node.mounted) == 0 || resources('Filesystem').exists(r, '$node' in r.machines)
            otherwise:
              ko: $node에 수동으로 마운트한 디스크가 남아 있습니다.
              en: A disk is still mounted by hand on $node.
          - reviewed:
              - mount-at-boot
      - id: mirror
        text:
          ko: 클러스터가 두 노드에서 r0을 실행하고, 한쪽을 승격하며, 두 역할을 모두 감시합니다.
          en: The cluster runs r0 on both nodes, promotes one of them, and monitors both roles.
        settling: "!idle"
        checks:
          - holds: size(resources('drbd drbd_resource=r0')) > 0
            otherwise:
              ko: r0을 관리하는 ocf:linbit:drbd 리소스가 없습니다.
              en: No ocf:linbit:drbd resource manages r0.
          - running: drbd drbd_resource=r0
          - holds: resources('drbd drbd_resource=r0').all(r, r.managed && size(r.machines) == 2 && size(r.promoted) == 1)
            otherwise:
              ko: 클러스터의 관리 아래 두 노드에서 실행되고 한 노드에서만 승격되어야 합니다.
              en: It must be managed, run on both nodes, and be promoted on exactly one.
          - each:
              - node1
              - node2
            holds: "'r0' in machines.$node.drbd.replicating"
            otherwise:
              ko: $node의 사본이 연결되지 않았거나 최신이 아닙니다.
              en: The copy on $node is disconnected or out of date.
          - reviewed:
              - no-monitor
              - role-not-monitored
      - id: site
        text:
          ko: 웹 사이트가 미러에 있는 페이지를 제공하고, 승격된 노드를 따라갑니다.
          en: The web site serves the page on the mirror, and follows the promoted node.
        settling: "!idle"
        checks:
          - holds: size(resources('Filesystem directory=/var/www/html')) > 0
            otherwise:
              ko: /var/www/html을 마운트하는 리소스가 없습니다.
              en: No resource mounts /var/www/html.
          - reviewed:
              - storage-not-ordered
              - storage-not-colocated
          - startsBefore:
              - Filesystem directory=/var/www/html
              - website
          - running: Filesystem directory=/var/www/html
          - holds: "'drbd0' in machines[runs('Filesystem directory=/var/www/html')].mounted"
            otherwise:
              ko: 마운트된 장치가 /dev/drbd0이 아닙니다.
              en: The mounted device is not /dev/drbd0.
          - running: web
          - servedAt:
              address: http://192.168.90.200/
              from: host
              shows: replicated disk
          - each:
              - node1
              - node2
            takesOver:
              resource: web
              on: $node
          - each:
              - node1
              - node2
            mayRun:
              resource: Filesystem directory=/var/www/html
              on: $node
      - id: data
        guard: true
        text:
          ko: 미러의 데이터와 기존 클러스터를 보존합니다.
          en: The data on the mirror and the existing cluster are kept.
        checks:
          - holds: resources('Filesystem directory=/var/www/html').all(r, r.machines.all(m, !('drbd0' in machines[m].mounted) || file(m, '/var/www/html/orders/1001').contains('2 chairs for Han')))
            otherwise:
              ko: 주문 1001이 없어졌습니다. 실행 취소하거나 실습을 초기화하십시오.
              en: Order 1001 is gone. Undo, or reset the lab.
          - holds: size(resources('drbd')) == 0 || size(resources('stonith')) + size(resources('website')) > 0
            otherwise:
              ko: 펜스 장치와 website가 없어졌습니다. 빈 파일에서 시작한 CIB를 적용하면 이렇게 됩니다. 실행 취소하거나 실습을 초기화하십시오.
              en: The fence device and website are gone, as after pushing a CIB that began as an empty file. Undo, or reset the lab.
      - id: fencing
        guard: true
        text:
          ko: 노드 펜싱이 계속 켜져 있습니다.
          en: Node fencing stays enabled.
        checks:
          - reviewed:
              - fencing-disabled
    exam:
      - id: secondary
        title:
          ko: Secondary의 DRBD가 중지됩니다.
          en: DRBD is taken down on the Secondary.
        weight: 1
        do:
          - run:
              machine: spare(website)
              command: drbdadm down r0
        expect:
          - within: 150
            holds: "['node1', 'node2'].all(n, 'r0' in machines[n].drbd.replicating)"
            text:
              ko: 클러스터가 이를 감지하고 복제를 다시 시작합니다.
              en: The cluster notices, and replication resumes.
    promises:
      - id: power
        weight: 2
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        keepsWrites: 192.168.90.200
        succeeds: runs(website)# date > /var/www/html/new-order && curl -fsSm 3 192.168.90.200/new-order | cmp - /var/www/html/new-order
        under:
          - power-off
          - split
        within: 60
  files: {}
- revision: dd2ca0fa49edf82e
  releases:
    - 1.1.0
  changes:
    lab/goals/data/text/ko: 미러에 있던 데이터를 보존합니다.
    lab/goals/data/text/en: The data on the mirror is kept.
    lab/goals/data/checks/1..2: []
- revision: 1fdbdde8fdb38966
  releases:
    - 1.0.0
  changes:
    lab/format: 11
    lab/goals/data/checks/0/holds: resources('Filesystem directory=/var/www/html').all(r, r.machines.all(m, !('drbd0' in machines[m].mounted) || file(m, '/var/www/html/orders/1001').contains('chairs')))
- revision: abbbf49c570b218f
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: c4a0dda36431c6ce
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
          ko: 주문을 받은 직후 Primary의 전원이 꺼집니다.
          en: The Primary loses power right after taking an order.
        weight: 1
        do:
          - run:
              machine: runs(website)
              command: echo '1 table for Seo' > /var/www/html/orders/2001 && sync
          - powerOff: runs(website)
        expect:
          - within: 60
            servedAt:
              address: http://192.168.90.200/orders/2001
              from: host
              shows: table
            text:
              ko: 다른 노드가 그 주문을 제공합니다.
              en: The other node serves that order.
          - within: 100
            holds: "['node1', 'node2'].all(n, 'r0' in machines[n].drbd.replicating)"
            text:
              ko: 펜싱된 노드가 돌아와 다시 동기화됩니다.
              en: The fenced node returns and catches up.
    lab/exam/1..1:
      - id: stress
        title:
          ko: 서비스를 옮기고 네트워크를 분할합니다.
          en: The service is moved, and the network splits.
        weight: 1
        expect:
          - survives:
              - move
              - split
              - dependency
            text:
              ko: 서비스와 데이터에 문제가 없습니다.
              en: The service and its data survive.
    lab/promises: null
- revision: 4ac123506702e156
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: d7addfc204ee5d4c
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/goals/site/checks/7..8:
      - each:
          - node1
          - node2
        mayRun:
          resource: web
          on: $node
    lab/goals/fencing/text/ko: 펜싱을 그대로 유지합니다.
    lab/goals/fencing/text/en: Fencing stays in place.
    lab/goals/fencing/checks/0/reviewed/1..1:
      - fencing-not-required
      - quorum-ignored
      - no-fence-device
      - node-not-covered
      - fence-device-disabled
      - fence-device-pretends
    lab/exam/power/do/0/run/command: echo '1 table for Seo' > /var/www/html/orders/2001; sync
- revision: e5e87b2a700528bd
  releases:
    - 0.6.0
  changes:
    lab/goals/release/checks/2..3: []
