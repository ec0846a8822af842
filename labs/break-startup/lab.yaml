id: break-startup
title:
  ko: "무너뜨리기: 기억을 잃은 노드"
  en: "Break it: the node that forgot"
duration: 20
difficulty: advanced
world: after-practice-qdevice
machines: [node1, node2]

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
          faults: [power-off, reset, kill, corosync]
          harm: active-twice
          text:
            ko: >-
              방금 부팅한 노드는 보이지 않는 노드가 무엇을 실행하는지 모릅니다.
              그래서 Pacemaker는 기본적으로 그런 노드를 먼저 펜싱합니다.
              이 클러스터에서는 `startup-fencing`이 꺼져 있습니다.
              corosync가 죽은 노드는 리셋하여 되살립니다.
            en: >-
              A node that has just booted cannot know what an unseen node is running, so by default Pacemaker fences that node first.
              Here, `startup-fencing` has been switched off.
              Reset the node that lost corosync to bring it back.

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
      ko: 노드는 클러스터에서 빠지는데 리소스는 계속 실행되는 장애는 무엇입니까? 그 노드를 펜싱해야 한다는 것은 누가 기억합니까?
      en: Which fault takes a node out of the cluster but leaves its resources running? Who remembers that it must be fenced?
    diagnosis: &window
      ko: node1의 corosync를 강제 종료하고, node1이 펜싱되기 전에 node2를 리셋합니다.
      en: Kill corosync on node1, and reset node2 before it has fenced node1.
    do: &run
      - fault: {kind: process, machine: node1, name: corosync, action: kill}
      - wait: 3
      - fault: {kind: power, machine: node2, action: reset}
      - wait: 90
      - fault: {kind: power, machine: node1, action: reset}
      - wait: 60
  - {goal: repaired, when: "!reached('broken')", nudge: *look, diagnosis: *window, do: *run}
  - goal: repaired
    when: size(machines.node1.cluster.online) == 2 && property('startup-fencing') == 'false'
    nudge:
      ko: pcs property config에서 펜싱과 관련된 속성을 찾습니다.
      en: Look for a property about fencing in pcs property config.
    diagnosis:
      ko: startup-fencing이 꺼져 있으면 보이지 않는 노드를 꺼진 것으로 간주합니다.
      en: Without startup-fencing, an unseen node is assumed to be off.
    command:
      machine: node1
      type: >-
        pcs property set startup-fencing=true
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
    underBoth: [corosync, reset]
