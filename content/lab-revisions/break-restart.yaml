# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: a156786c3d236dad
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: break-restart
    format: 12
    title:
      ko: "무너뜨리기: 재시작은 없다"
      en: "Break it: no second chance"
    world: after-practice-qdevice
    machines:
      - node1
      - node2
    goals:
      - id: broken
        text:
          ko: 두 노드가 정상인데도 웹 사이트가 복구되지 않게 합니다.
          en: Keep the web site down although both nodes are healthy.
        latched: true
        settling: "true"
        checks:
          - brokenBy:
              faults:
                - reset
                - freeze
                - kill
                - corosync
              harm: stays-down
              text:
                ko: Pacemaker는 리소스의 실패를 노드별로 셉니다. 실패 횟수가 `migration-threshold`에 도달한 노드는 `failure-timeout`이 지나거나 기록을 지울 때까지 그 리소스를 실행하지 못합니다. 기록을 지우면 서비스는 돌아오지만 약점은 남습니다.
                en: Pacemaker counts a resource's failures on each node. At `migration-threshold`, the node is barred until `failure-timeout` has passed or the failures are cleaned up. A cleanup brings the service back, but leaves the weakness.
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
    promises:
      - id: search
        weight: 2
        served: website
        oneHolder: website
        underBoth:
          - kill
          - kill
  files:
    before.sh: |
      # One failure bars the web server from a node for an hour.
      node1# pcs resource meta website migration-threshold=1 failure-timeout=1h
- revision: bb6fc79a3bd21706
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 83c689f2bd55941a
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/repaired/text/ko: 서비스가 다시 동작하고, 고친 설계가 같은 장애를 견딥니다.
    lab/goals/repaired/text/en: The service works again, and the repaired design withstands such faults.
- revision: 5de9e722c8093505
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/broken/checks/0..1:
      - brokenBy:
          - kill
    lab/promises: null
    lab/exam:
      - id: search
        title:
          ko: "탐색: 리소스가 두 번 강제 종료됩니다."
          en: "Search: resources are killed twice in a row."
        weight: 2
        expect:
          - withstands:
              - kill
              - kill
            text:
              ko: 시도한 어느 시점에도 피해가 없습니다. 다른 장애는 탐색하지 않았습니다.
              en: No harm at any moment that was tried. Other faults were not searched.
