# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 5de9e722c8093505
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  lab:
    id: break-restart
    format: 9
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
              - kill
      - id: repaired
        text:
          ko: 서비스가 다시 동작하고, 고친 설계가 같은 장애를 견딥니다.
          en: The service works again, and the repaired design withstands such faults.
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
    exam:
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
  files:
    before.sh: |
      # One failure bars the web server from a node for an hour.
      node1# pcs resource meta website migration-threshold=1 failure-timeout=1h
