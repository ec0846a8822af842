# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 4e3c92f764ec5901
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: break-fencing
    format: 12
    title:
      ko: "무너뜨리기: 성급한 클러스터"
      en: "Break it: the impatient cluster"
    world: after-practice-qdevice
    machines:
      - node1
      - node2
    goals:
      - id: broken
        text:
          ko: 쿼럼을 가진 노드가 있는데도 웹 사이트가 복구되지 않게 합니다.
          en: Keep the web site down although a node with quorum is left.
        latched: true
        settling: "true"
        checks:
          - brokenBy:
              faults:
                - reset
                - freeze
                - kill
                - fence-outage
                - corosync
              harm: stays-down
              fenceOutage: 10
              text:
                ko: 펜싱이 `stonith-max-attempts`번 실패하면 Pacemaker는 다른 변화가 생기거나 `cluster-recheck-interval`(기본값 15분)이 지날 때까지 다시 시도하지 않습니다. 타임아웃이 짧으면 시도 횟수가 금방 바닥납니다. 테스트에서는 펜스 장치가 10초 동안 실패합니다.
                en: After `stonith-max-attempts` failures, Pacemaker stops trying until something else changes or `cluster-recheck-interval` (15 minutes by default) has passed. A short timeout uses the attempts up quickly. In the test, the fence device fails for ten seconds.
      - id: repaired
        text:
          ko: 서비스가 다시 동작하고, 모든 노드를 펜싱할 수 있습니다. 설계를 고쳤는지는 테스트로 확인합니다.
          en: The service works again, and every node can be fenced. The test shows whether the design is repaired.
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
          - fenceable: all
    promises:
      - id: search
        weight: 2
        served: website
        oneHolder: website
        underBoth:
          - freeze
          - fence-outage
  files:
    before.sh: |
      # Fencing is given up after two short attempts.
      node1# pcs property set stonith-max-attempts=2; pcs stonith update fence pcmk_reboot_timeout=5s
- revision: 0cea98d65702a46e
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 1b2791d862378b57
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/repaired/text/ko: 서비스가 다시 동작하고, 고친 설계가 같은 장애를 견딥니다.
    lab/goals/repaired/text/en: The service works again, and the repaired design withstands such faults.
    lab/goals/repaired/checks/4..5: []
- revision: 7bc97d577c82a93f
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/broken/text/ko: 펜스 장치가 복구된 뒤에도 웹 사이트가 복구되지 않게 합니다.
    lab/goals/broken/text/en: Keep the web site down even after the fence device works again.
    lab/goals/broken/checks/0..1:
      - brokenBy:
          - freeze
          - fence-outage
    lab/promises: null
    lab/exam:
      - id: search
        title:
          ko: "탐색: 노드가 멈춘 뒤 그 노드의 펜싱이 10초 동안 실패합니다."
          en: "Search: a node freezes, and then its fencing fails for ten seconds."
        weight: 2
        expect:
          - withstands:
              - freeze
              - fence-outage
            text:
              ko: 시도한 어느 시점에도 피해가 없습니다. 다른 장애는 탐색하지 않았습니다.
              en: No harm at any moment that was tried. Other faults were not searched.
