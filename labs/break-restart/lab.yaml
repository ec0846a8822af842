id: break-restart
title:
  ko: "무너뜨리기: 재시작은 없다"
  en: "Break it: no second chance"
duration: 20
difficulty: intermediate
world: after-practice-qdevice
machines: [node1, node2]

goals:
  - id: broken
    text:
      ko: 두 노드가 정상인데도 웹 사이트가 복구되지 않게 합니다.
      en: Keep the web site down although both nodes are healthy.
    latched: true
    # The check itself says when waiting won't help.
    settling: 'true'
    checks:
      - brokenBy:
          faults: [reset, freeze, kill, corosync]
          harm: stays-down
          text:
            ko: >-
              Pacemaker는 리소스의 실패를 노드별로 셉니다.
              실패 횟수가 `migration-threshold`에 도달한 노드는 `failure-timeout`이 지나거나 기록을 지울 때까지 그 리소스를 실행하지 못합니다.
              기록을 지우면 서비스는 돌아오지만 약점은 남습니다.
            en: >-
              Pacemaker counts a resource's failures on each node.
              At `migration-threshold`, the node is barred until `failure-timeout` has passed or the failures are cleaned up.
              A cleanup brings the service back, but leaves the weakness.

  - id: repaired
    text:
      ko: 서비스가 다시 동작합니다. 설계를 고쳤는지는 테스트로 확인합니다.
      en: The service works again. The test shows whether the design is repaired.
    latent: true
    settling: reached('broken') && !idle
    checks:
      - holds: reached('broken')
        otherwise: {ko: 먼저 클러스터를 무너뜨리십시오., en: Break the cluster first.}
      - holds: size(machines.node1.cluster.online) == 2
        otherwise: {ko: 온라인이 아닌 노드가 있습니다., en: Not every node is online.}
      - works: website
      - probe: {machine: node1, run: 'curl -fs -m 3 http://192.168.90.200/'}
        otherwise:
          ko: 192.168.90.200의 웹 사이트가 응답하지 않습니다.
          en: The website at 192.168.90.200 doesn't answer.

hints:
  - goal: broken
    nudge: &look
      ko: pcs resource config website를 확인합니다. 한 번 실패한 노드는 어떻게 되고, 그 상태는 얼마나 이어집니까?
      en: Read pcs resource config website. What does one failure cost a node, and for how long?
    diagnosis: &window
      ko: website를 강제 종료하면 node1은 한 시간 동안 이를 실행할 수 없습니다. node2에서 시작할 때까지 기다렸다가 그곳에서도 강제 종료합니다.
      en: Kill website, and node1 may not run it for an hour. Wait until it has started on node2, and kill it there too.
    do: &run
      - fault: {kind: process, machine: node1, resource: website, action: kill}
      - wait: 20
      - fault: {kind: process, machine: node2, resource: website, action: kill}
      - wait: 40
  - {goal: repaired, when: "!reached('broken')", nudge: *look, diagnosis: *window, do: *run}
  - goal: repaired
    when: size(machines.node1.cluster.online) == 2 && meta('website', 'migration-threshold') == '1'
    nudge:
      ko: pcs resource config website에서 메타 속성을 확인합니다.
      en: Read the meta attributes in pcs resource config website.
    diagnosis:
      ko: 실패 한 번으로 노드가 제외됩니다. 같은 노드에서 몇 번은 재시작하도록 허용합니다.
      en: A single failure bars a node. Allow a few restarts in place.
    command:
      machine: node1
      type: >-
        pcs resource meta website migration-threshold=3 --wait
  - goal: repaired
    nudge: {ko: 아직 남아 있는 장애가 있습니까?, en: Is a fault still active?}
    diagnosis:
      ko: 모든 장애를 해제하고 꺼진 노드를 켠 뒤, 노드가 합류할 때까지 시계를 진행시킵니다.
      en: Clear all faults, power on any node that is off, and let the clock run until it has joined.
    do: *run

promises:
  - id: search
    weight: 2
    served: website
    oneHolder: website
    underBoth: [kill, kill]
