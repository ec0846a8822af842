# No power switch anywhere: a node that is cut off has to reset itself.
id: self-fencing
format: 2
exercise: quorum6
title:
  ko: 스스로를 펜싱하는 노드
  en: The node that must shoot itself
world: ready
machines: [node1, node2, node3]

goals:
  - id: sbd
    level: required
    text:
      ko: 세 노드에서 sbd가 워치독과 함께 실행됩니다.
      en: sbd runs on all three nodes, with their watchdogs.
    checks:
      - probe: {machine: node1, run: 'pcs stonith sbd status | grep -c "YES | YES | YES"', shows: '^3$'}
        otherwise:
          ko: sbd가 모든 노드에서 실행되고 있지 않습니다(pcs stonith sbd status). sbd는 클러스터와 함께 시작합니다.
          en: sbd doesn't run on all nodes (pcs stonith sbd status). It starts together with the cluster.

  - id: trust
    level: required
    text:
      ko: 클러스터는 사라진 노드가 10초 안에 스스로 리셋한다고 믿습니다.
      en: The cluster relies on it that a lost node has reset itself after 10 seconds.
    checks:
      - holds: cib('node1', "//nvpair[@name='stonith-watchdog-timeout' and (@value='10' or @value='10s')]")
        otherwise:
          ko: stonith-watchdog-timeout이 10이 아닙니다. sbd가 실행된 뒤에만 설정할 수 있습니다.
          en: stonith-watchdog-timeout isn't 10. It can be set only once sbd runs.
      - holds: "!cib('node1', \"//nvpair[@name='stonith-enabled' and @value='false']\")"
        otherwise:
          ko: stonith-enabled가 false입니다.
          en: stonith-enabled is false.

  - id: service
    level: required
    text:
      ko: 그렇게 구성된 클러스터에서 web이 실행됩니다.
      en: web runs, in a cluster that is set up so.
    settling: '!idle'
    checks:
      - holds: cib('node1', "//nvpair[@name='have-watchdog' and @value='true']")
        otherwise:
          ko: 클러스터에 아직 워치독이 없습니다.
          en: The cluster has no watchdog yet.
      - holds: size(machines.node1.cluster.online) == 3 && size(machines.node1.cluster.resources.web.running) == 1
        otherwise:
          ko: web이 실행되지 않거나 세 노드가 모두 온라인이 아닙니다.
          en: web doesn't run, or not all three nodes are online.

hints:
  - goal: sbd
    when: "['node1', 'node2', 'node3'].exists(n, machines[n].cluster.running) && !file('node1', '/etc/sysconfig/sbd').contains('SBD_OPTS=\"-n')"
    nudge: {ko: pcs stonith sbd status를 봅니다., en: Look at pcs stonith sbd status.}
    diagnosis: {ko: sbd는 클러스터와 함께만 시작하므로 먼저 모두 멈춥니다., en: 'sbd starts only together with the cluster, so stop that first.'}
    command: &stop {machine: node1, type: pcs cluster stop --all}
  - goal: sbd
    when: "['node1', 'node2', 'node3'].exists(n, machines[n].cluster.running)"
    nudge: {ko: pcs stonith sbd enable의 마지막 줄이 무엇이었습니까?, en: What was the last line of pcs stonith sbd enable?}
    diagnosis: {ko: 클러스터를 다시 시작해야 합니다., en: The cluster has to be restarted.}
    command: {machine: node1, type: pcs cluster stop --all && pcs cluster start --all --wait=120}
  - goal: sbd
    when: "!file('node1', '/etc/sysconfig/sbd').contains('SBD_OPTS=\"-n')"
    nudge: {ko: pcs stonith sbd status를 봅니다., en: Look at pcs stonith sbd status.}
    diagnosis: {ko: 공유 디스크 없이도 sbd는 워치독과 정족수만으로 일합니다., en: Without a shared disk sbd works with the watchdog and quorum alone.}
    command: &enable {machine: node1, type: pcs stonith sbd enable}
  - goal: sbd
    nudge: {ko: 클러스터가 실행되고 있습니까?, en: Does the cluster run?}
    diagnosis: {ko: sbd는 클러스터와 함께 시작합니다., en: sbd starts with the cluster.}
    command: &start {machine: node1, type: pcs cluster start --all --wait=120}
  - goal: trust
    when: "!file('node1', '/etc/sysconfig/sbd').contains('SBD_OPTS=\"-n') && machines.node1.cluster.running"
    nudge: &first {ko: 먼저 sbd가 실행되어야 합니다., en: sbd has to run first.}
    diagnosis: {ko: 워치독을 믿으려면 워치독이 켜져 있어야 합니다., en: Who relies on watchdogs has to arm them.}
    command: *stop
  - goal: trust
    when: "!file('node1', '/etc/sysconfig/sbd').contains('SBD_OPTS=\"-n')"
    nudge: *first
    diagnosis: {ko: sbd를 켭니다., en: Switch sbd on.}
    command: *enable
  - goal: trust
    when: "!machines.node1.cluster.running"
    nudge: *first
    diagnosis: {ko: 클러스터를 시작합니다., en: Start the cluster.}
    command: *start
  - goal: trust
    when: "!cib('node1', \"//nvpair[@name='have-watchdog' and @value='true']\")"
    nudge: *first
    diagnosis: {ko: 클러스터를 다시 시작해야 합니다., en: The cluster has to be restarted.}
    command: {machine: node1, type: pcs cluster stop --all && pcs cluster start --all --wait=120}
  - goal: trust
    nudge: {ko: pcs property를 봅니다., en: Look at pcs property.}
    diagnosis: {ko: 워치독의 시간(5초)보다 길어야 합니다., en: It must be longer than the watchdog's own time (5 seconds).}
    command: {machine: node1, type: pcs property set stonith-watchdog-timeout=10 stonith-enabled=true}
  - goal: service
    when: "machines.node1.cluster.running && !file('node1', '/etc/sysconfig/sbd').contains('SBD_OPTS=\"-n')"
    nudge: *first
    diagnosis: {ko: 펜싱할 방법이 없으면 클러스터는 아무것도 시작하지 않습니다., en: A cluster that can't fence starts nothing.}
    command: *stop
  - goal: service
    when: "!file('node1', '/etc/sysconfig/sbd').contains('SBD_OPTS=\"-n')"
    nudge: *first
    diagnosis: {ko: sbd를 켭니다., en: Switch sbd on.}
    command: *enable
  - goal: service
    when: "!machines.node1.cluster.running"
    nudge: {ko: 클러스터가 실행되고 있습니까?, en: Does the cluster run?}
    diagnosis: {ko: 클러스터를 시작합니다., en: Start the cluster.}
    command: *start
  - goal: service
    nudge: {ko: pcs status를 봅니다., en: Look at pcs status.}
    diagnosis: {ko: 클러스터를 다시 시작해야 합니다., en: The cluster has to be restarted.}
    command: {machine: node1, type: pcs cluster stop --all && pcs cluster start --all --wait=120}

exam:
  - id: isolated
    title: {ko: node3이 고립됩니다., en: node3 is cut off.}
    do: [{fault: {kind: split, network: internal, island: [node3]}}]
    expect:
      - within: 60
        holds: "'node1.example.com' in machines.node1.cluster.resources.web.running || 'node2.example.com' in machines.node1.cluster.resources.web.running"
        text: {ko: 서비스는 다른 노드로 옮겨집니다., en: The service moves to another node.}
    always:
      holds: >-
        !('web' in machines.node3.cluster.resources) || !('node3.example.com' in machines.node3.cluster.resources.web.running)
        || size(machines.node1.cluster.resources.web.running) == 0
        || 'node3.example.com' in machines.node1.cluster.resources.web.running
      text: {ko: web은 한 번도 두 곳에서 실행되지 않습니다., en: web never runs in two places.}
  - id: power
    title: {ko: node3의 전원이 끊깁니다., en: node3 loses its power.}
    do: [{powerOff: node3}]
    expect:
      - within: 60
        holds: size(machines.node1.cluster.resources.web.running) == 1 && !('node3.example.com' in machines.node1.cluster.resources.web.running)
        text: {ko: '스스로 리셋했다고 보고, 서비스가 옮겨집니다.', en: 'It counts as reset, and the service moves.'}

symptoms:
  - {at: start, machine: node1, run: pcs stonith sbd status, shows: 'node1.example.com: YES \|  NO \|  NO'}
  - {at: start, machine: node1, run: pcs property set stonith-watchdog-timeout=10, shows: 'while SBD is disabled'}
  - {at: end, machine: node1, run: pcs property, shows: 'have-watchdog: true'}
