# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 5f8be916a97ec495
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: break-reboot
    format: 12
    title:
      ko: "무너뜨리기: 잠깐의 재부팅"
      en: "Break it: just a quick reboot"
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
                - power-off
                - reset
                - reboot
                - freeze
                - kill
              harm: stays-down
              text:
                ko: "`shutdown-lock`은 정상 종료한 노드의 리소스를 그 노드에 묶어 둡니다. 장애로 보지 않으므로 펜싱도 페일오버도 일어나지 않습니다. 돌아오지 않는 노드를 얼마나 기다릴지 정하십시오. 5분 넘게 중단되면 테스트를 통과하지 못합니다."
                en: "`shutdown-lock` ties resources to a node that was shut down cleanly. That is no failure, so nothing is fenced and nothing fails over. Decide how long to wait for a node that never returns. An outage of five minutes fails the test."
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
          - reboot
          - power-off
  files:
    before.sh: |
      # Resources wait half an hour for a node that was shut down.
      node1# pcs property set shutdown-lock=true shutdown-lock-limit=30min
- revision: 9717f12fa793d5c9
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 1782300dba9eac04
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/repaired/text/ko: 서비스가 다시 동작하고, 고친 설계가 같은 장애를 견딥니다.
    lab/goals/repaired/text/en: The service works again, and the repaired design withstands such faults.
- revision: d20ccc773d0dc8e6
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/broken/checks/0..1:
      - brokenBy:
          - reboot
          - power-off
    lab/promises: null
    lab/exam:
      - id: search
        title:
          ko: "탐색: 재부팅에 이어 노드의 전원이 끊깁니다."
          en: "Search: a node reboots, and then one loses power."
        weight: 2
        expect:
          - withstands:
              - reboot
              - power-off
            text:
              ko: 시도한 어느 시점에도 피해가 없습니다. 다른 장애는 탐색하지 않았습니다.
              en: No harm at any moment that was tried. Other faults were not searched.
