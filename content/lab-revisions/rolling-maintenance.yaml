# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 563fdac457797991
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: rolling-maintenance
    format: 12
    title:
      ko: 쿼럼과 서비스를 지키는 롤링 유지보수
      en: Rolling maintenance
    world: after-practice-trio
    machines:
      - node1
      - node2
      - node3
    tolerated:
      - manual-start
    goals:
      - id: ready
        latched: true
        text:
          ko: 세 노드 모두 web을 넘겨받을 수 있는 상태로 만들었습니다.
          en: All three nodes have been made fit to take over web.
        checks:
          - each:
              - node1
              - node2
              - node3
            mayRun:
              resource: web
              on: $node
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: node3이 재부팅되었지만 아직 합류하지 않았습니다. 이때 node2를 재부팅하면 node1에 있던 web은 어디에서 실행됩니까? (none: 어디에도 없음)"
          en: "Predict: node3 has rebooted, but hasn't rejoined yet. If you reboot node2 now, where does web run, which was on node1?"
        choices:
          - node1
          - node3
          - none
        checks:
          - answer: "'none'"
            otherwise:
              ko: node1에는 세 표 중 몇 표가 남습니까?
              en: How many of the three votes does node1 have left?
      - id: node3
        text:
          ko: node3 노드가 새 커널로 실행되고 클러스터에 복귀했습니다.
          en: node3 runs the new kernel, and is back in service.
        settling: "!idle"
        checks:
          - holds: file('node3', '/proc/version').contains('5.14.0-299')
            otherwise:
              ko: node3 노드의 커널이 5.14.0-299가 아닙니다.
              en: node3 is not running kernel 5.14.0-299.
          - holds: "'node3' in machines.node3.cluster.online"
            otherwise:
              ko: node3 노드가 온라인이 아닙니다.
              en: node3 is not online.
          - takesOver:
              resource: web
              on: node3
      - id: node2
        text:
          ko: node2 노드가 새 커널로 실행되고 클러스터에 복귀했습니다.
          en: node2 runs the new kernel, and is back in service.
        settling: "!idle"
        checks:
          - holds: file('node2', '/proc/version').contains('5.14.0-299')
            otherwise:
              ko: node2 노드의 커널이 5.14.0-299가 아닙니다.
              en: node2 is not running kernel 5.14.0-299.
          - holds: "'node2' in machines.node2.cluster.online"
            otherwise:
              ko: node2 노드가 온라인이 아닙니다.
              en: node2 is not online.
          - takesOver:
              resource: web
              on: node2
      - id: node1
        text:
          ko: node1 노드가 새 커널로 실행되고 클러스터에 복귀했습니다.
          en: node1 runs the new kernel, and is back in service.
        settling: "!idle"
        checks:
          - holds: file('node1', '/proc/version').contains('5.14.0-299')
            otherwise:
              ko: node1 노드의 커널이 5.14.0-299가 아닙니다.
              en: node1 is not running kernel 5.14.0-299.
          - holds: "'node1' in machines.node1.cluster.online"
            otherwise:
              ko: node1 노드가 온라인이 아닙니다.
              en: node1 is not online.
          - takesOver:
              resource: web
              on: node1
      - id: quorum
        guard: true
        text:
          ko: 적어도 두 노드가 항상 쿼럼을 유지합니다.
          en: At least two nodes have quorum at all times.
        checks:
          - always: machines.exists(n, machines[n].cluster.quorate && size(machines[n].cluster.members) >= 2)
            otherwise:
              ko: 두 노드가 동시에 클러스터에서 빠졌습니다.
              en: Two nodes were out of the cluster at once.
      - id: service
        guard: true
        text:
          ko: 웹 사이트는 다른 노드로 옮겨지는 동안에만 중단됩니다.
          en: The website is down only while it moves.
        checks:
          - always: "!idle || ['node1', 'node2', 'node3'].exists(n, '192.168.90.200' in machines[n].addresses.eth1 && '*:80' in machines[n].listening)"
            otherwise:
              ko: 웹 사이트가 중단되었는데 클러스터가 다른 노드에서 시작하지 않았습니다.
              en: The website was down, and the cluster was not starting it elsewhere.
    promises:
      - id: power
        weight: 2
        served: 192.168.90.200
        fencedBy: stonith
        under:
          - power-off
        within: 60
  files:
    before.sh: |
      # The last maintenance left a ban and a standby behind, and the cluster is started by hand.
      node1# pcs cluster disable --all; pcs resource ban web node2; pcs node standby node3 --wait
- revision: 8e4a3bb76e091260
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: edac89829f5eb8a6
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 7acaef77ee5cacf2
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
    lab/exam:
      - id: power
        title:
          ko: web을 실행하는 노드의 전원이 꺼집니다.
          en: The node that runs web loses power.
        weight: 1
        do:
          - powerOff: runs(vip)
        expect:
          - within: 60
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 다른 노드가 웹 사이트를 넘겨받습니다.
              en: Another node takes over the website.
      - id: fencing
        title:
          ko: 각 노드를 차례로 펜싱합니다.
          en: Each node is fenced in turn.
        weight: 1
        expect:
          - fenceable: all
            text:
              ko: 펜싱이 여전히 동작합니다.
              en: Fencing still works.
- revision: 619e55cec02bc368
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: a9764e4a36b5819e
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/tolerated: null
    lab/goals/node3/checks/2..3:
      - mayRun:
          resource: web
          on: node3
    lab/goals/node2/checks/2..3:
      - mayRun:
          resource: web
          on: node2
    lab/goals/node1/checks/2..3:
      - mayRun:
          resource: web
          on: node1
    lab/goals/service/text/ko: 웹 사이트는 다른 노드로 옮겨지는 동안에만 중단되고, 펜싱과 모니터는 그대로입니다.
    lab/goals/service/text/en: The website is down only while it moves, and fencing and monitors stay as they are.
    lab/goals/service/checks/1..1:
      - reviewed:
          - fencing-disabled
          - quorum-ignored
          - fence-device-pretends
          - no-monitor
          - maintenance-mode
          - unmanaged
