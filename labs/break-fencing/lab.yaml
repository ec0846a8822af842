id: break-fencing
title:
  ko: "무너뜨리기: 성급한 클러스터"
  en: "Break it: the impatient cluster"
duration: 20
difficulty: advanced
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
          faults: [reset, freeze, kill, fence-outage, corosync]
          harm: stays-down
          fenceOutage: 10
          text:
            ko: >-
              펜싱이 `stonith-max-attempts`번 실패하면 Pacemaker는 다른 변화가 생기거나 `cluster-recheck-interval`(기본값 15분)이 지날 때까지 다시 시도하지 않습니다.
              타임아웃이 짧으면 시도 횟수가 금방 바닥납니다.
              테스트에서는 펜스 장치가 10초 동안 실패합니다.
            en: >-
              After `stonith-max-attempts` failures, Pacemaker stops trying until something else changes or `cluster-recheck-interval` (15 minutes by default) has passed.
              A short timeout uses the attempts up quickly.
              In the test, the fence device fails for ten seconds.

  - id: repaired
    text:
      ko: 서비스가 다시 동작하고, 모든 노드를 펜싱할 수 있습니다. 설계를 고쳤는지는 테스트로 확인합니다.
      en: The service works again, and every node can be fenced. The test shows whether the design is repaired.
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
      - fenceable: all

hints:
  - goal: broken
    nudge: &look
      ko: pcs property config와 pcs stonith config를 확인합니다. 펜싱은 언제 시작되고, 클러스터는 얼마 동안 시도합니까?
      en: Read pcs property config and pcs stonith config. When does fencing begin, and how long does the cluster keep trying?
    diagnosis: &window
      ko: node1을 멈추고, 토큰 손실이 보이면 node1의 펜싱이 실패하게 합니다. 10초 동안의 장애가 두 번의 시도에 모두 걸쳐야 합니다. 그다음 펜싱 장애만 해제합니다.
      en: Freeze node1, and make its fencing fail once the token is lost. The ten seconds of that fault must catch both attempts. Then clear only that fault.
    do: &run
      - fault: {kind: power, machine: node1, action: freeze}
      - wait: 5
      - fault: {kind: fence, machine: node1, state: fails}
      - wait: 10
      - fault: {kind: fence, machine: node1, state: works}
      - wait: 40
      - fault: {kind: heal}
      - wait: 90
  - {goal: repaired, when: "!reached('broken')", nudge: *look, diagnosis: *window, do: *run}
  - goal: repaired
    when: size(machines.node1.cluster.online) == 2 && property('stonith-max-attempts') == '2'
    nudge:
      ko: pcs property config와 pcs stonith config를 확인합니다.
      en: Read pcs property config and pcs stonith config.
    diagnosis:
      ko: 5초짜리 시도 두 번이면 클러스터가 포기합니다. 기본값인 열 번과 기본 타임아웃으로 되돌립니다.
      en: The cluster gives up after two attempts of 5 seconds. Go back to ten attempts and the default timeout.
    command:
      machine: node1
      type: >-
        pcs property set stonith-max-attempts=10; pcs stonith update fence pcmk_reboot_timeout=
  - goal: repaired
    when: size(machines.node1.cluster.online) == 2
    nudge:
      ko: pcs stonith config에서 펜스 장치의 타임아웃을 확인합니다.
      en: Look for the fence device's timeout in pcs stonith config.
    diagnosis:
      ko: 실행 중인 노드를 펜싱하면 결과가 확인되기 전에 5초 타임아웃이 만료됩니다. pcmk_reboot_timeout을 지워 기본값으로 되돌립니다.
      en: The timeout of 5 seconds expires before the fencing of a running node is confirmed. Remove pcmk_reboot_timeout to go back to the default.
    command:
      machine: node1
      type: >-
        pcs stonith update fence pcmk_reboot_timeout=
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
    underBoth: [freeze, fence-outage]
