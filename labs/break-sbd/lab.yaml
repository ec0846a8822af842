id: break-sbd
title:
  ko: "무너뜨리기: 읽지 못한 메시지"
  en: "Break it: the unread message"
duration: 20
difficulty: advanced
world: after-shared
machines: [node1, node2, node3]

goals:
  - id: broken
    text:
      ko: 가상 IP가 두 노드에서 동시에 실행되게 합니다.
      en: Make the virtual IP active on two nodes at once.
    latched: true
    # The check itself says when waiting won't help.
    settling: 'true'
    checks:
      - brokenBy:
          faults: [power-off, reset, storage-path, kill, corosync]
          harm: active-twice
          text:
            ko: >-
              SBD는 메시지를 쓰고 `msgwait`가 지나면 펜싱에 성공했다고 보고합니다.
              메시지를 읽지 못한 노드는 워치독이 만료되어야 멈추므로, `msgwait`는 워치독 타임아웃의 두 배로 잡습니다.
              두 값은 디스크 헤더에 있고, `stonith-timeout`은 `msgwait`보다 길어야 합니다.
            en: >-
              SBD reports success `msgwait` seconds after writing its message.
              A node that cannot read it stops only when its watchdog expires, so `msgwait` should be twice the watchdog timeout.
              Both are in the disk's header, and `stonith-timeout` must be longer than `msgwait`.

  - id: repaired
    text:
      ko: 서비스가 다시 동작합니다. 설계를 고쳤는지는 테스트로 확인합니다.
      en: The service works again. The test shows whether the design is repaired.
    latent: true
    settling: reached('broken') && !idle
    checks:
      - holds: reached('broken')
        otherwise: {ko: 먼저 클러스터를 무너뜨리십시오., en: Break the cluster first.}
      - holds: size(machines.node1.cluster.online) == 3
        otherwise: {ko: 온라인이 아닌 노드가 있습니다., en: Not every node is online.}
      - works: vip
      - probe: {machine: node1, run: 'ping -c 1 -W 2 192.168.90.200'}
        otherwise:
          ko: 192.168.90.200 주소가 응답하지 않습니다.
          en: The address 192.168.90.200 doesn't answer.

hints:
  - goal: broken
    nudge: &look
      ko: SBD는 디스크에 메시지를 쓰고 기다리기만 합니다. 대상 노드가 그 메시지를 읽지 못하면 어떻게 됩니까?
      en: SBD only writes a message to the disk, and waits. What if its target cannot read it?
    diagnosis: &window
      ko: vip를 실행하는 node2의 corosync를 강제 종료하고, 펜싱이 요청되기 전에 node2와 node4 사이의 링크를 끊습니다.
      en: Kill corosync on node2, which runs vip. Cut its link to node4 before fencing is requested.
    do: &run
      - fault: {kind: process, machine: node2, name: corosync, action: kill}
      - wait: 2
      - fault: {kind: link, from: node2, to: node4, cut: true}
      - wait: 25
      - fault: {kind: heal}
      - wait: 90
  - {goal: repaired, when: "!reached('broken')", nudge: *look, diagnosis: *window, do: *run}
  - goal: repaired
    when: size(machines.node1.cluster.online) == 3 && machines.node1.sbd.timeout == 30
    nudge:
      ko: sbd -d /dev/sdb dump에서 타임아웃을 비교합니다.
      en: Compare the timeouts in sbd -d /dev/sdb dump.
    diagnosis:
      ko: 펜싱은 10초 뒤에 끝난 것으로 간주되지만 워치독은 30초가 걸립니다. 클러스터를 중지하고 헤더를 다시 씁니다.
      en: Fencing counts as done after 10 seconds, but the watchdog takes 30. Stop the cluster, and write the header again.
    command:
      machine: node1
      type: >-
        pcs cluster stop --all; sbd -d /dev/sdb -1 10 -4 20 create; pcs cluster start --all --wait=200
  - goal: repaired
    nudge: {ko: 아직 남아 있는 장애가 있습니까?, en: Is a fault still active?}
    diagnosis:
      ko: 모든 장애를 해제하고 꺼진 노드를 켠 뒤, 노드가 합류할 때까지 시계를 진행시킵니다.
      en: Clear all faults, power on any node that is off, and let the clock run until it has joined.
    do: *run

promises:
  - id: search
    weight: 2
    served: vip
    oneHolder: vip
    underBoth: [storage-path, corosync]
