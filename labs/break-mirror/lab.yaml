id: break-mirror
title:
  ko: "무너뜨리기: 사라진 주문"
  en: "Break it: the missing order"
duration: 20
difficulty: advanced
world: after-mirror-service
machines: [node1, node2]

goals:
  - id: broken
    text:
      ko: 완료 응답을 받은 쓰기가 사라지게 합니다.
      en: Make the cluster lose a confirmed write.
    latched: true
    # The check itself says when waiting won't help.
    settling: 'true'
    checks:
      - brokenBy:
          faults: [power-off, reset, link, kill, corosync]
          harm: lost-writes
          text:
            ko: >-
              노드 펜싱은 두 노드가 동시에 쓰는 것을 막을 뿐, 어느 사본이 최신인지는 모릅니다.
              DRBD에 `fencing` 정책과 `fence-peer`, `unfence-peer` 핸들러를 설정하면 뒤처진 사본의 승격을 막습니다.
              오래된 데이터를 제공하는 대신 서비스를 멈추는 선택입니다.
              사본이 갈라졌다면 먼저 한쪽을 버리고 다시 연결합니다.
            en: >-
              Node fencing prevents two writers, but does not know which replica is current.
              DRBD's `fencing` policy, with the handlers `fence-peer` and `unfence-peer`, bars a stale replica from promotion.
              The service then stops rather than serve old data.
              If the replicas have diverged, first discard one and reconnect them.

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
      - reviewed: [drbd-disconnected]

hints:
  - goal: broken
    nudge: &look
      ko: 복제만 끊어지면 Pacemaker가 그 사실을 압니까?
      en: If only replication fails, does Pacemaker know?
    diagnosis: &window
      ko: node1의 eth2 케이블을 뽑습니다. node1이 혼자 쓰도록 시계를 진행시킨 뒤 node1의 전원을 끊습니다.
      en: Pull node1's eth2 cable. Let the clock run so that node1 writes alone, and then cut its power.
    do: &run
      - fault: {kind: cable, machine: node1, nic: eth2, plugged: false}
      - wait: 20
      - fault: {kind: power, machine: node1, action: off}
      - wait: 60
      - fault: {kind: heal}
      - wait: 30
  - {goal: repaired, when: "!reached('broken')", nudge: *look, diagnosis: *window, do: *run}
  - goal: repaired
    when: size(machines.node1.drbd.standAlone + machines.node2.drbd.standAlone) > 0 && runs('fs') == 'node2'
    nudge: {ko: 두 노드에서 drbdadm status를 확인합니다., en: Read drbdadm status on both nodes.}
    diagnosis:
      ko: 사본이 갈라졌습니다. node2가 서비스 중이므로 node1의 변경을 버리고 다시 연결합니다.
      en: The replicas have diverged. node2 is serving, so discard node1's changes and reconnect.
    command:
      machine: node1
      type: |-
        drbdadm disconnect r0
        drbdadm connect --discard-my-data r0
        sshpass -p centos ssh -o StrictHostKeyChecking=no node2 drbdadm adjust r0; sleep 20
  - goal: repaired
    each: [node1, node2]
    when: >-
      size(machines.node1.cluster.online) == 2 && 'r0' in machines.$node.drbd.replicating
      && !('fence-peer' in machines.$node.drbd.options.r0)
    nudge: {ko: $node에서 drbdadm dump 출력을 확인합니다., en: Check drbdadm dump on $node.}
    diagnosis:
      ko: 정책과 핸들러가 뒤처진 사본의 승격을 막으며, 이 명령은 global_common.conf를 /root에 복사해 두고 새로 씁니다.
      en: A policy and its handlers bar a stale copy from promotion; this copies global_common.conf to /root and rewrites it.
    command:
      machine: $node
      type: |-
        cp /etc/drbd.d/global_common.conf /root/global_common.conf.$(date +%s)
        cat > /etc/drbd.d/global_common.conf <<EOF
        common {
          net { fencing resource-only; }
          handlers {
            fence-peer /usr/lib/drbd/crm-fence-peer.9.sh;
            unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh;
          }
        }
        EOF
        drbdadm adjust r0
  - goal: repaired
    each: [node1, node2]
    when: >-
      size(machines.node1.cluster.online) == 2 && 'r0' in machines.$node.drbd.replicating
      && !('fencing' in machines.$node.drbd.options.r0)
    nudge: {ko: $node에서 drbdadm dump 출력을 확인합니다., en: Check drbdadm dump on $node.}
    diagnosis:
      ko: 핸들러는 fencing 정책이 있어야 호출되며, 이 명령은 global_common.conf를 /root에 복사해 두고 새로 씁니다.
      en: DRBD calls its handlers only under a fencing policy; this copies global_common.conf to /root and rewrites it.
    command:
      machine: $node
      type: |-
        cp /etc/drbd.d/global_common.conf /root/global_common.conf.$(date +%s)
        cat > /etc/drbd.d/global_common.conf <<EOF
        common {
          net { fencing resource-only; }
          handlers {
            fence-peer /usr/lib/drbd/crm-fence-peer.9.sh;
            unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh;
          }
        }
        EOF
        drbdadm adjust r0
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
    keepsWrites: website
    under: [link]
    underBoth: [link, power-off]
