# Without a fence device, an isolated node has to reset itself.
id: self-fencing
exercise: quorum6
title:
  ko: 워치독을 이용한 자체 펜싱
  en: Self-fencing with a watchdog
duration: 20
difficulty: intermediate
world: ready
machines: [node1, node2, node3]

goals:
  - id: sbd
    text:
      ko: 세 노드 모두에서 sbd가 워치독과 함께 실행됩니다.
      en: sbd is running with a watchdog on all three nodes.
    checks:
      - each: &nodes [node1, node2, node3]
        holds: machines.$node.units.sbd.enabled
        otherwise: {ko: $node에서 sbd가 활성화되어 있지 않습니다., en: sbd is not enabled on $node.}
      - each: *nodes
        holds: machines.$node.units.sbd.active
        otherwise:
          ko: $node에서 sbd가 실행되고 있지 않습니다. sbd는 클러스터와 함께 시작됩니다.
          en: sbd is not running on $node. It starts together with the cluster.

  - id: trust
    text:
      ko: 클러스터는 워치독이 만료될 때까지 기다린 뒤에 사라진 노드가 리셋되었다고 간주합니다.
      en: The cluster waits for the watchdog of a lost node, and then assumes that the node has reset itself.
    checks:
      # A negative value stands for twice the watchdog's own timeout. The promise limits how long the wait may be.
      - holds: option('stonith-watchdog-timeout').startsWith('-') || seconds(option('stonith-watchdog-timeout')) > 0
        otherwise:
          ko: stonith-watchdog-timeout이 설정되지 않았거나 0이거나, 클러스터가 실행되고 있지 않습니다. 이 속성은 sbd가 실행 중일 때만 설정할 수 있습니다.
          en: stonith-watchdog-timeout is unset or 0, or the cluster is down. It can only be set while sbd is running.
      - each: *nodes
        holds: option('stonith-watchdog-timeout').startsWith('-') || seconds(option('stonith-watchdog-timeout')) > machines.$node.sbd.timeout
        otherwise:
          ko: stonith-watchdog-timeout이 $node의 워치독 타임아웃보다 길지 않습니다.
          en: stonith-watchdog-timeout is no longer than the timeout of the watchdog on $node.
      - holds: "!property('stonith-enabled').matches('(?i)^(false|off|no|n|0)$')"
        otherwise: {ko: 펜싱이 꺼져 있습니다., en: Fencing is disabled.}

  - id: service
    text:
      ko: 워치독을 사용하는 클러스터에서 web이 실행되고, 어느 노드로든 옮길 수 있습니다.
      en: web is running in the watchdog-protected cluster, and can be moved to any node.
    settling: '!idle'
    checks:
      - holds: property('have-watchdog') == 'true'
        otherwise: {ko: 클러스터가 아직 워치독을 사용하지 않습니다., en: The cluster does not use a watchdog yet.}
      - each: *nodes
        holds: "'$node.example.com' in machines.$node.cluster.online && machines.$node.cluster.quorate"
        otherwise: {ko: $node 노드가 온라인이 아닙니다., en: $node is not online.}
      - running: web
      - each: *nodes
        takesOver: {resource: web, on: $node}

  - id: safe
    guard: true
    text:
      ko: 쿼럼을 잃은 노드는 리소스를 계속 실행하지 않습니다.
      en: A node that loses quorum does not keep running its resources.
    checks:
      - holds: "!property('no-quorum-policy').matches('(?i)ignore|freeze')"
        otherwise:
          ko: 이 no-quorum-policy에서는 고립된 노드가 리소스를 계속 실행합니다.
          en: With this no-quorum-policy, an isolated node keeps its resources running.
      - holds: resources('web').all(r, r.managed && !('requires' in r.meta && r.meta.requires == 'nothing'))
        otherwise: {ko: 리소스가 관리 대상이 아니거나 쿼럼을 요구하지 않습니다., en: 'The resource is unmanaged, or does not require quorum.'}

hints:
  - goal: sbd
    when: "['node1', 'node2', 'node3'].exists(n, !machines[n].units.sbd.enabled)"
    nudge: {ko: pcs stonith sbd status를 확인합니다., en: Check pcs stonith sbd status.}
    diagnosis: {ko: 공유 디스크가 없어도 sbd는 워치독과 쿼럼만으로 동작합니다., en: 'sbd needs no shared disk: the watchdog and quorum are enough.'}
    command: {machine: node1, type: pcs stonith sbd enable}
  - goal: sbd
    each: *nodes
    when: machines.$node.cluster.running && !machines.$node.units.sbd.active
    nudge: {ko: pcs stonith sbd enable이 마지막에 출력한 경고를 읽어 봅니다., en: Read the last warning that pcs stonith sbd enable printed.}
    diagnosis: {ko: $node의 클러스터는 sbd를 활성화하기 전에 시작되었습니다. 모든 노드에서 다시 시작합니다., en: The cluster on $node was started before sbd was enabled. Restart it on all nodes.}
    command: &restart {machine: node1, type: pcs cluster stop --all && pcs cluster start --all --wait=120}
  - goal: sbd
    when: "['node1', 'node2', 'node3'].exists(n, !machines[n].cluster.running)"
    nudge: {ko: 모든 노드에서 클러스터가 실행 중인지 확인합니다., en: Check whether the cluster is running on all nodes.}
    diagnosis: {ko: sbd는 클러스터와 함께 시작됩니다., en: sbd starts together with the cluster.}
    command: {machine: node1, type: pcs cluster start --all --wait=120}
  - goal: trust
    when: machines.node1.units.sbd.active && property('stonith-enabled').matches('(?i)^(false|off|no|n|0)$')
    nudge: {ko: pcs property에서 stonith-enabled를 확인합니다., en: Check stonith-enabled in pcs property.}
    diagnosis: {ko: 펜싱이 꺼져 있으면 클러스터는 워치독을 기다리지 않고 리소스를 복구합니다., en: 'With fencing disabled, the cluster recovers resources without waiting for the watchdog.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: trust
    nudge: {ko: pcs property에서 stonith-watchdog-timeout을 확인합니다., en: Check stonith-watchdog-timeout in pcs property.}
    diagnosis: {ko: stonith-watchdog-timeout 값은 워치독 자체의 타임아웃보다 길어야 합니다. 보통 두 배로 설정합니다., en: stonith-watchdog-timeout must be longer than the watchdog's own timeout. Twice that is usual.}
    command: {machine: node1, type: pcs property set stonith-watchdog-timeout=fact(int(machines.node1.sbd.timeout) * 2)}
  - goal: service
    when: machines.node1.units.sbd.active && property('have-watchdog') != 'true'
    nudge: {ko: pcs property에서 have-watchdog을 확인합니다., en: Check have-watchdog in pcs property.}
    diagnosis: {ko: Pacemaker는 시작할 때 sbd를 감지합니다. 클러스터를 다시 시작합니다., en: Pacemaker detects sbd when it starts. Restart the cluster.}
    command: *restart
  - goal: service
    nudge: {ko: pcs status를 확인합니다., en: Check pcs status.}
    diagnosis: {ko: 모든 노드에서 클러스터가 실행 중이어야 합니다., en: The cluster must be running on all nodes.}
    command: {machine: node1, type: pcs cluster start --all --wait=120}
  - goal: safe
    when: property('no-quorum-policy').matches('(?i)ignore|freeze')
    nudge: {ko: pcs property에서 no-quorum-policy를 확인합니다., en: Check no-quorum-policy in pcs property.}
    diagnosis: {ko: 디스크 없는 sbd는 쿼럼에 의존합니다. 기본값인 stop으로 되돌립니다., en: 'Diskless sbd depends on quorum. Restore the default, stop.'}
    command: {machine: node1, type: pcs property set no-quorum-policy=stop}

  - goal: [reboot, isolated, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge: {ko: $node에서 pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status on $node.}
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster doesn't start at boot on $node.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: isolated
    nudge: {ko: 고립된 노드가 리셋되었다는 것을 다른 노드는 어떻게 압니까?, en: How do the others know that an isolated node has reset?}
    diagnosis:
      ko: 다른 노드는 stonith-watchdog-timeout만큼 기다리므로, 워치독보다 길되 복구를 늦출 만큼 길면 안 됩니다.
      en: The other nodes wait for stonith-watchdog-timeout, which must exceed the watchdog's but not by much.
    command: {machine: node1, type: pcs stonith sbd config; pcs property}
  - goal: reboot
    nudge: {ko: 재부팅한 노드에서 sbd가 다시 시작됩니까?, en: Does sbd start again on a rebooted node?}
    diagnosis:
      ko: sbd와 클러스터가 enable되어 있고, 워치독 장치가 부팅할 때 있어야 합니다.
      en: sbd and the cluster must be enabled, and the watchdog device must exist at boot.
    command: {machine: node1, type: pcs stonith sbd status}

promises:
  - id: isolated
    weight: 3
    served: web
    oneHolder: web
    fencedBy: watchdog
    under: [split, power-off]
    within: 60
  - id: reboot
    keepsGoals: [sbd, trust]
    under: [reboot]
    on: [node1]

symptoms:
  - {at: start, machine: node1, run: pcs stonith sbd status, shows: 'node1.example.com: YES \|  NO \|  NO'}
  - {at: start, machine: node1, run: pcs property set stonith-watchdog-timeout=10, shows: 'while SBD is disabled'}
  - {at: end, machine: node1, run: pcs property, shows: 'have-watchdog(: |=)true'}
