# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: d41f3dd673b62ab4
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: self-fencing
    format: 12
    enforcesLabels: false
    title:
      ko: 워치독을 이용한 자체 펜싱
      en: Self-fencing with a watchdog
    world: ready
    machines:
      - node1
      - node2
      - node3
    goals:
      - id: sbd
        text:
          ko: 세 노드 모두에서 sbd가 워치독과 함께 실행됩니다.
          en: sbd is running with a watchdog on all three nodes.
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.units.sbd.enabled
            otherwise:
              ko: $node에서 sbd가 활성화되어 있지 않습니다.
              en: sbd is not enabled on $node.
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.units.sbd.active
            otherwise:
              ko: $node에서 sbd가 실행되고 있지 않습니다. sbd는 클러스터와 함께 시작됩니다.
              en: sbd is not running on $node. It starts together with the cluster.
      - id: trust
        text:
          ko: 클러스터는 워치독이 만료될 때까지 기다린 뒤에 사라진 노드가 리셋되었다고 간주합니다.
          en: The cluster waits for the watchdog of a lost node, and then assumes that the node has reset itself.
        checks:
          - holds: option('stonith-watchdog-timeout').startsWith('-') || seconds(option('stonith-watchdog-timeout')) > 0
            otherwise:
              ko: stonith-watchdog-timeout이 설정되지 않았거나 0입니다. 이 속성은 sbd가 실행 중일 때만 설정할 수 있습니다.
              en: stonith-watchdog-timeout is unset or 0. It can only be set while sbd is running.
          - each:
              - node1
              - node2
              - node3
            holds: option('stonith-watchdog-timeout').startsWith('-') || seconds(option('stonith-watchdog-timeout')) > machines.$node.sbd.timeout
            otherwise:
              ko: stonith-watchdog-timeout이 $node의 워치독 타임아웃보다 길지 않습니다.
              en: stonith-watchdog-timeout is no longer than the timeout of the watchdog on $node.
          - holds: "!property('stonith-enabled').matches('(?i)^(false|off|no|n|0)$')"
            otherwise:
              ko: 펜싱이 꺼져 있습니다.
              en: Fencing is disabled.
      - id: service
        text:
          ko: 워치독을 사용하는 클러스터에서 web이 실행되고, 어느 노드로든 옮길 수 있습니다.
          en: web is running in the watchdog-protected cluster, and can be moved to any node.
        settling: "!idle"
        checks:
          - holds: property('have-watchdog') == 'true'
            otherwise:
              ko: 클러스터가 아직 워치독을 사용하지 않습니다.
              en: The cluster does not use a watchdog yet.
          - each:
              - node1
              - node2
              - node3
            holds: "'$node.example.com' in machines.$node.cluster.online && machines.$node.cluster.quorate"
            otherwise:
              ko: $node 노드가 온라인이 아닙니다.
              en: $node is not online.
          - running: web
          - each:
              - node1
              - node2
              - node3
            takesOver:
              resource: web
              on: $node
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
            otherwise:
              ko: 리소스가 관리 대상이 아니거나 쿼럼을 요구하지 않습니다.
              en: The resource is unmanaged, or does not require quorum.
    promises:
      - id: isolated
        weight: 3
        served: web
        oneHolder: web
        fencedBy: watchdog
        under:
          - split
          - power-off
        within: 60
      - id: reboot
        keepsGoals:
          - sbd
          - trust
        under:
          - reboot
        on:
          - node1
  files:
    before.sh: |
      # Three nodes whose power nobody can switch, with the service on node3.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
      node1# dnf install -y --enablerepo=highavailability sbd
      node2# dnf install -y --enablerepo=highavailability sbd
      node3# dnf install -y --enablerepo=highavailability sbd
      node1# pcs cluster setup trio node1.example.com node2.example.com node3.example.com --enable --start --wait=120
      node1# pcs property set stonith-enabled=false
      node1# pcs resource create web ocf:pacemaker:Dummy --wait=30
      node1# pcs constraint location web prefers node3.example.com=100
      node1# pcs property set stonith-enabled=true
- revision: 7c3e4e477efa87c3
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 700c0d4f46e5ab04
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/trust/text/ko: 클러스터는 사라진 노드가 10초 안에 스스로 리셋된다고 간주합니다.
    lab/goals/trust/text/en: The cluster assumes that a lost node has reset itself within 10 seconds.
    lab/goals/trust/checks/0..2:
      - holds: "option('stonith-watchdog-timeout').startsWith('-') ? ['node1', 'node2', 'node3'].all(n, machines[n].sbd.timeout == 5.0) : seconds(option('stonith-watchdog-timeout')) == 10"
        otherwise:
          ko: stonith-watchdog-timeout이 10초가 아닙니다. 이 속성은 sbd가 실행 중일 때만 설정할 수 있습니다.
          en: stonith-watchdog-timeout is not 10 seconds. It can only be set while sbd is running.
    lab/goals/service/text/ko: 워치독을 사용하는 클러스터에서 web이 실행되고, 어느 노드든 넘겨받을 수 있습니다.
    lab/goals/service/text/en: web is running in the watchdog-protected cluster, and any node can take it over.
- revision: 19568e066c4e5721
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
    lab/exam:
      - id: isolated
        title:
          ko: web을 실행하는 노드가 고립됩니다.
          en: The node that runs web is isolated.
        weight: 1
        do:
          - fault:
              kind: split
              network: internal
              island:
                - runs(web)
        expect:
          - within: 60
            holds: machines[runs('web')].cluster.quorate
            text:
              ko: web이 다른 노드로 페일오버됩니다.
              en: web fails over to another node.
        always:
          holds: size(['node1', 'node2', 'node3'].filter(n, 'web' in machines[n].cluster.resources && (n + '.example.com') in machines[n].cluster.resources.web.running)) <= 1
          text:
            ko: web이 두 노드에서 동시에 실행되지 않습니다.
            en: web never runs on two nodes at once.
      - id: power
        title:
          ko: web을 실행하는 노드의 전원이 꺼집니다.
          en: The node that runs web loses power.
        weight: 1
        do:
          - powerOff: runs(web)
        expect:
          - within: 60
            running: web
            text:
              ko: 워치독 타임아웃이 지난 뒤 web이 페일오버됩니다.
              en: web fails over after the watchdog timeout.
      - id: fencing
        title:
          ko: 각 노드를 차례로 펜싱합니다.
          en: Each node is fenced in turn.
        weight: 1
        expect:
          - fenceable: all
            text:
              ko: 모든 노드가 스스로 리셋됩니다.
              en: Every node resets itself.
      - id: reboot
        title:
          ko: web을 실행하는 노드를 재부팅합니다.
          en: The node that runs web reboots.
        weight: 1
        do:
          - reboot: runs(web)
        expect:
          - within: 120
            holds: "['node1', 'node2', 'node3'].all(n, size(machines[n].cluster.online) == 3 && machines[n].units.sbd.active)"
            text:
              ko: 노드가 다시 합류하고 sbd가 실행됩니다.
              en: It rejoins, and sbd is running.
- revision: "94527394e3523542"
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: bac08a026c016f60
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/goals/trust/checks/0/holds: seconds(property('stonith-watchdog-timeout')) == 10
    lab/goals/service/checks/3..4:
      - each:
          - node1
          - node2
          - node3
        mayRun:
          resource: web
          on: $node
- revision: 4f4a3ae7b125fd50
  releases:
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/safe/checks/0..2:
      - holds: "!property('no-quorum-policy').matches('(?i)ignore')"
        otherwise:
          ko: no-quorum-policy=ignore이면 고립된 노드가 스스로 리셋되지 않습니다.
          en: With no-quorum-policy=ignore, an isolated node does not reset itself.
    lab/exam/3..4: []
- revision: 59e6ba834526f6aa
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/service/text/ko: 워치독을 사용하는 클러스터에서 web이 실행됩니다.
    lab/goals/service/text/en: web is running in the watchdog-protected cluster.
    lab/goals/service/checks/3..4: []
- revision: c7a2c92104602503
  releases:
    - 0.1.0
    - 0.2.0
  print: fef9e3d911a9930c
  changes:
    lab/format: null
    lab/title/ko: 스스로를 펜싱하는 노드
    lab/title/en: The node that must shoot itself
    lab/goals/sbd/text/ko: 세 노드에서 sbd가 워치독과 함께 실행됩니다.
    lab/goals/sbd/text/en: sbd runs on all three nodes, with their watchdogs.
    lab/goals/sbd/checks/0..2:
      - probe:
          machine: node1
          run: pcs stonith sbd status | grep -c "YES | YES | YES"
          shows: ^3$
        otherwise:
          ko: sbd가 모든 노드에서 실행되고 있지 않습니다(pcs stonith sbd status). sbd는 클러스터와 함께 시작합니다.
          en: sbd doesn't run on all nodes (pcs stonith sbd status). It starts together with the cluster.
    lab/goals/sbd/level: required
    lab/goals/trust/text/ko: 클러스터는 사라진 노드가 10초 안에 스스로 리셋한다고 믿습니다.
    lab/goals/trust/text/en: The cluster relies on it that a lost node has reset itself after 10 seconds.
    lab/goals/trust/checks/0..2:
      - holds: cib('node1', "//nvpair[@name='stonith-watchdog-timeout' and (@value='10' or @value='10s')]")
        otherwise:
          ko: stonith-watchdog-timeout이 10이 아닙니다. sbd가 실행된 뒤에만 설정할 수 있습니다.
          en: stonith-watchdog-timeout isn't 10. It can be set only once sbd runs.
      - holds: "!cib('node1', \"//nvpair[@name='stonith-enabled' and @value='false']\")"
        otherwise:
          ko: stonith-enabled가 false입니다.
          en: stonith-enabled is false.
    lab/goals/trust/level: required
    lab/goals/service/text/ko: 그렇게 구성된 클러스터에서 web이 실행됩니다.
    lab/goals/service/text/en: web runs, in a cluster that is set up so.
    lab/goals/service/checks/0..3:
      - holds: cib('node1', "//nvpair[@name='have-watchdog' and @value='true']")
        otherwise:
          ko: 클러스터에 아직 워치독이 없습니다.
          en: The cluster has no watchdog yet.
      - holds: size(machines.node1.cluster.online) == 3 && size(machines.node1.cluster.resources.web.running) == 1
        otherwise:
          ko: web이 실행되지 않거나 세 노드가 모두 온라인이 아닙니다.
          en: web doesn't run, or not all three nodes are online.
    lab/goals/service/level: required
    lab/goals/3..4: []
    lab/exam/isolated/title/ko: node3이 고립됩니다.
    lab/exam/isolated/title/en: node3 is cut off.
    lab/exam/isolated/weight: null
    lab/exam/isolated/do/0/fault/island/0..1:
      - node3
    lab/exam/isolated/expect/0..1:
      - within: 60
        holds: "'node1.example.com' in machines.node1.cluster.resources.web.running || 'node2.example.com' in machines.node1.cluster.resources.web.running"
        text:
          ko: 서비스는 다른 노드로 옮겨집니다.
          en: The service moves to another node.
    lab/exam/isolated/always/holds: "!('web' in machines.node3.cluster.resources) || !('node3.example.com' in machines.node3.cluster.resources.web.running) || size(machines.node1.cluster.resources.web.running) == 0 || 'node3.example.com' in machines.node1.cluster.resources.web.running"
    lab/exam/isolated/always/text/ko: web은 한 번도 두 곳에서 실행되지 않습니다.
    lab/exam/isolated/always/text/en: web never runs in two places.
    lab/exam/power/title/ko: node3의 전원이 끊깁니다.
    lab/exam/power/title/en: node3 loses its power.
    lab/exam/power/weight: null
    lab/exam/power/do/0..1:
      - powerOff: node3
    lab/exam/power/expect/0..1:
      - within: 60
        holds: size(machines.node1.cluster.resources.web.running) == 1 && !('node3.example.com' in machines.node1.cluster.resources.web.running)
        text:
          ko: 스스로 리셋했다고 보고, 서비스가 옮겨집니다.
          en: It counts as reset, and the service moves.
    lab/exam/2..3: []
