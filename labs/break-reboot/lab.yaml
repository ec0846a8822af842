id: break-reboot
title:
  ko: "무너뜨리기: 잠깐의 재부팅"
  en: "Break it: just a quick reboot"
duration: 20
difficulty: intermediate
world: after-practice-qdevice
machines: [node1, node2]

goals:
  - id: broken
    text:
      ko: 쿼럼을 가진 노드가 있는데도 웹 사이트가 복구되지 않게 합니다.
      en: Keep the web site down although a node with quorum is left.
    latched: true
    # The check itself says when waiting won't help.
    settling: 'true'
    checks:
      - brokenBy:
          faults: [power-off, reset, reboot, freeze, kill]
          harm: stays-down
          text:
            ko: >-
              `shutdown-lock`은 정상 종료한 노드의 리소스를 그 노드에 묶어 둡니다.
              장애로 보지 않으므로 펜싱도 페일오버도 일어나지 않습니다.
              돌아오지 않는 노드를 얼마나 기다릴지 정하십시오.
              5분 넘게 중단되면 테스트를 통과하지 못합니다.
            en: >-
              `shutdown-lock` ties resources to a node that was shut down cleanly.
              That is no failure, so nothing is fenced and nothing fails over.
              Decide how long to wait for a node that never returns.
              An outage of five minutes fails the test.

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
      ko: pcs property config를 확인합니다. 이 클러스터는 어떤 경우에 페일오버하지 않고 노드를 기다립니까?
      en: Read pcs property config. When does this cluster wait for a node instead of failing over?
    diagnosis: &window
      ko: node1을 재부팅합니다. 클러스터를 정상적으로 떠난 뒤, 다시 합류하기 전에 전원을 끊습니다.
      en: Reboot node1. Cut its power after it has left the cluster cleanly, and before it joins again.
    do: &run
      - fault: {kind: power, machine: node1, action: reboot}
      - wait: 8
      - fault: {kind: power, machine: node1, action: off}
      - wait: 40
      - fault: {kind: power, machine: node1, action: on}
      - wait: 60
  - {goal: repaired, when: "!reached('broken')", nudge: *look, diagnosis: *window, do: *run}
  - goal: repaired
    when: size(machines.node1.cluster.online) == 2 && property('shutdown-lock') == 'true' && property('shutdown-lock-limit') != '60s'
    nudge:
      ko: pcs property config에서 종료와 관련된 속성을 찾습니다.
      en: Look for the properties about shutdown in pcs property config.
    diagnosis:
      ko: 잠금이 재부팅에 걸리는 시간보다 훨씬 오래 유지됩니다. 시간을 줄이거나 잠금을 끕니다.
      en: The lock lasts far longer than a reboot. Shorten it, or switch it off.
    command:
      machine: node1
      type: >-
        pcs property set shutdown-lock-limit=60s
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
    underBoth: [reboot, power-off]
