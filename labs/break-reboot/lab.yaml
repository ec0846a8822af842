id: break-reboot
format: 9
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
      - brokenBy: [reboot, power-off]

  - id: repaired
    text:
      ko: 서비스가 다시 동작하고, 고친 설계가 같은 장애를 견딥니다.
      en: The service works again, and the repaired design withstands such faults.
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
      ko: node1을 재부팅하고 node2에서 pcs status를 확인합니다. 리소스는 무엇을 기다립니까?
      en: Reboot node1, and read pcs status on node2. What are the resources waiting for?
    diagnosis: &window
      ko: node1이 클러스터를 정상적으로 떠난 뒤, 다시 합류하기 전에 전원을 뽑습니다.
      en: Pull node1's plug after it has left the cluster cleanly, and before it joins again.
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

exam:
  - id: search
    title:
      ko: "탐색: 재부팅에 이어 노드의 전원이 끊깁니다."
      en: "Search: a node reboots, and then one loses power."
    weight: 2
    expect:
      - withstands: [reboot, power-off]
        text:
          ko: 시도한 어느 시점에도 피해가 없습니다. 다른 장애는 탐색하지 않았습니다.
          en: No harm at any moment that was tried. Other faults were not searched.
