# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 429ce7c5a937e206
  releases:
    - 1.4.0
  lab:
    id: break-startup
    format: 12
    title:
      ko: "무너뜨리기: 기억을 잃은 노드"
      en: "Break it: the node that forgot"
    world: after-practice-qdevice
    machines:
      - node1
      - node2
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
                - kill
                - corosync
              harm: active-twice
              text:
                ko: 방금 부팅한 노드는 보이지 않는 노드가 무엇을 실행하는지 모릅니다. 그래서 Pacemaker는 기본적으로 그런 노드를 먼저 펜싱합니다. 이 클러스터에서는 `startup-fencing`이 꺼져 있습니다. corosync가 죽은 노드는 리셋하여 되살립니다.
                en: A node that has just booted cannot know what an unseen node is running, so by default Pacemaker fences that node first. Here, `startup-fencing` has been switched off. Reset the node that lost corosync to bring it back.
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
          - corosync
          - reset
  files:
    before.sh: |
      # A node that starts alone takes the other for dead.
      node1# pcs property set startup-fencing=false
      # Restarting the quorum device's service would also bring back a killed corosync.
      node1-2# mkdir /etc/systemd/system/corosync-qdevice.service.d; printf '[Service]\nRestart=no\n' > /etc/systemd/system/corosync-qdevice.service.d/override.conf; systemctl daemon-reload
- revision: f145babc6c550cd1
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
  changes:
    files/before.sh: |
      # A node that starts alone takes the other for dead.
      node1# pcs property set startup-fencing=false
- revision: da69328e2e32229a
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 7613f222bd593a13
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/repaired/text/ko: 서비스가 다시 동작하고, 고친 설계가 같은 장애를 견딥니다.
    lab/goals/repaired/text/en: The service works again, and the repaired design withstands such faults.
- revision: bb3a9a6e29711217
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
          - reset
    lab/promises: null
    lab/exam:
      - id: search
        title:
          ko: "탐색: corosync가 강제 종료된 뒤 노드가 리셋됩니다."
          en: "Search: corosync is killed, and then a node is reset."
        weight: 2
        expect:
          - withstands:
              - corosync
              - reset
            text:
              ko: 시도한 어느 시점에도 피해가 없습니다. 다른 장애는 탐색하지 않았습니다.
              en: No harm at any moment that was tried. Other faults were not searched.
