# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: e5c998a8804b8cee
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: sbd
    format: 12
    grading: 13
    title:
      ko: 공유 디스크 SBD와 디스크 없는 SBD
      en: SBD with and without a disk
    world: after-sbd-pair
    machines:
      - node1
      - node2
      - host
    goals:
      - id: watching
        latched: true
        text:
          ko: 두 노드의 sbd가 워치독을 사용하며 디스크를 감시합니다.
          en: On both nodes, sbd uses the watchdog and watches a disk.
        checks:
          - each:
              - node1
              - node2
            holds: size(machines.$node.sbd.disks) > 0
            otherwise:
              ko: $node에서 디스크를 감시하는 sbd가 실행되고 있지 않습니다.
              en: No sbd that watches a disk is running on $node.
      - id: disk
        latched: true
        text:
          ko: 두 노드가 디스크로 서로를 펜싱할 수 있고, node1의 펜싱만 지연됩니다. 그 펜싱도 30초 안에는 끝납니다.
          en: The nodes can fence each other through the disk, and only the fencing of node1 is delayed. That still takes at most 30 seconds.
        settling: "!idle && size(machines.node1.cluster.online) == 2"
        checks:
          - holds: size(resources('fence_sbd')) > 0 && size(resources('fence_sbd')) == size(resources('stonith'))
            otherwise:
              ko: 펜스 장치가 없거나 fence_sbd가 아닙니다.
              en: There is no fence device, or one that isn't fence_sbd.
          - running: fence_sbd
          - reviewed:
              - sbd-without-watchdog
          - probe:
              machine: node1
              run: . /etc/sysconfig/sbd; sbd -d "${SBD_DEVICE%%;*}" dump | awk '/watchdog/ {w = $NF} /msgwait/ {m = $NF} END {exit !(m + 0 > w + 0)}'
            otherwise:
              ko: 디스크의 msgwait이 워치독 타임아웃보다 길지 않아서, 아직 리셋되지 않은 노드를 펜싱되었다고 간주하게 됩니다.
              en: The disk's msgwait is no longer than its watchdog timeout, so a node could count as fenced before it has reset.
          - fenceable:
              node: node2
              within: 3
          - fenceable:
              node: node1
              notBefore: 3
              within: 30
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: 두 노드가 서로 통신하는 동안 node2가 SBD 디스크를 잃습니다. 어느 노드가 리셋됩니까?"
          en: "Predict: node2 loses the SBD disk while the nodes still see each other. Which node resets?"
        choices:
          - node1
          - node2
          - none
        checks:
          - answer: "'none'"
            otherwise:
              ko: 디스크를 떼어 내고 지켜봅니다.
              en: Detach the disk, and watch.
      - id: diskless
        text:
          ko: sbd가 디스크 없이 실행되고, 쿼럼 장치가 세 번째 표를 줍니다.
          en: sbd runs without a disk, and the quorum device gives a third vote.
        settling: "['node1', 'node2'].exists(n, machines[n].booting) || (!idle && size(machines.node1.cluster.online) == 2)"
        checks:
          - each:
              - node1
              - node2
            holds: machines.$node.units.sbd.enabled && machines.$node.units.sbd.active && size(machines.$node.sbd.disks) == 0
            otherwise:
              ko: $node에서 디스크 없는 sbd가 실행되고 있지 않습니다.
              en: Diskless sbd is not running on $node.
          - each:
              - node1
              - node2
            holds: machines.$node.units['corosync-qdevice'].active && machines.$node.cluster.votes == 3
            otherwise:
              ko: $node에서 세 표가 보이지 않습니다.
              en: $node doesn't count three votes.
          - holds: size(resources('fence_sbd')) == 0
            otherwise:
              ko: 아무도 읽지 않는 디스크에 쓰는 fence_sbd 장치가 남아 있습니다.
              en: A fence_sbd device still writes to a disk that nobody reads.
          - each:
              - node1
              - node2
            holds: file('$node', '/etc/sysconfig/sbd').matches('(?m)^SBD_DELAY_START=[^\\w\\s]?(y|true|on|[1-9])')
            otherwise:
              ko: $node 노드는 펜싱이 끝나기 전에 재부팅을 마치고 돌아올 수 있습니다.
              en: $node could reboot and be back before its fencing has finished.
      - id: trust
        text:
          ko: 클러스터는 워치독이 동작할 시간을 기다린 뒤 사이트를 다른 노드에서 복구할 수 있습니다.
          en: The cluster waits long enough for the watchdog, and can then recover the site on the other node.
        settling: "['node1', 'node2'].exists(n, machines[n].booting) || (!idle && size(machines.node1.cluster.online) == 2)"
        checks:
          - holds: option('stonith-watchdog-timeout').startsWith('-') || seconds(option('stonith-watchdog-timeout')) > 0
            otherwise:
              ko: stonith-watchdog-timeout이 설정되지 않았습니다.
              en: stonith-watchdog-timeout is not set.
          - reviewed:
              - watchdog-timeout
              - sbd-without-watchdog
              - daemon-not-enabled
          - works: web
          - each:
              - node1
              - node2
            takesOver:
              resource: web
              on: $node
      - id: safe
        guard: true
        text:
          ko: 펜싱과 쿼럼 정책을 유지하고, 하이퍼바이저를 펜스 장치로 쓰지 않습니다.
          en: Fencing and the quorum policy stay on, and the hypervisor isn't used as a fence device.
        checks:
          - holds: "!property('stonith-enabled').matches('(?i)^(false|off|no|n|0)$') && !property('no-quorum-policy').matches('(?i)ignore|freeze')"
            otherwise:
              ko: 펜싱이 꺼져 있거나 쿼럼이 없어도 리소스가 계속 실행됩니다.
              en: Fencing is disabled, or resources keep running without quorum.
          - holds: resources('stonith').all(d, d.agent.matches('fence_(sbd|watchdog)$'))
            otherwise:
              ko: SBD가 아닌 펜스 장치가 있습니다.
              en: There is a fence device other than SBD.
    exam:
      - id: crash
        title:
          ko: 사이트를 실행하는 노드의 전원이 10초 동안 끊깁니다.
          en: The node that runs the site loses power for ten seconds.
        weight: 1
        do:
          - powerOff: runs(web)
          - wait: 10
          - powerOn: runs(web)
        expect:
          - within: 150
            holds: "['node1', 'node2'].all(n, size(machines[n].cluster.online) == 2)"
            text:
              ko: 펜싱이 끝난 뒤에 다시 합류합니다.
              en: It rejoins after its fencing has finished.
          - within: 150
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 사이트가 응답합니다.
              en: The site answers.
        always:
          holds: "!['node1', 'node2'].all(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)"
          text:
            ko: 가상 IP가 두 노드에 동시에 있지 않습니다.
            en: The virtual IP is never on both nodes.
    promises:
      - id: isolated
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        under:
          - uplink
          - power-off
  files: {}
- revision: b828cc297dcee02a
  releases:
    - 1.1.0
  changes:
    lab/grading: null
- revision: c0405430371e44cc
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 8096571a1c406f98
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/disk/text/ko: 두 노드가 디스크로 서로를 펜싱할 수 있고, node1의 펜싱은 5초 지연됩니다.
    lab/goals/disk/text/en: The nodes can fence each other through the disk, and fencing node1 is delayed by 5 seconds.
    lab/goals/disk/checks/5..6:
      - fenceable:
          node: node1
          notBefore: 5
          within: 8
- revision: 164c0ee6cfc40309
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/exam/0..0:
      - id: isolated
        title:
          ko: 사이트를 실행하는 노드가 고립됩니다.
          en: The node that runs the site is isolated.
        weight: 1
        do:
          - unplug: runs(web) eth1
        expect:
          - within: 120
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 그 노드는 스스로 리셋하고 다른 노드가 이어받습니다.
              en: It resets itself, and the other node takes over.
        always:
          holds: "!['node1', 'node2'].all(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)"
          text:
            ko: 가상 IP가 두 노드에 동시에 있지 않습니다.
            en: The virtual IP is never on both nodes.
    lab/promises: null
- revision: f57e60823c2e20c2
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/disk/checks/4/fenceable/within: 4
    lab/goals/disk/checks/5/fenceable/within: 10
- revision: d7c03a9108ebc2f5
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/goals/diskless/checks/3/holds: file('$node', '/etc/sysconfig/sbd').matches('(?m)^SBD_DELAY_START="?(yes|true|[1-9])')
    lab/goals/trust/checks/0/holds: seconds(property('stonith-watchdog-timeout')) > 0
    lab/goals/trust/checks/3..4:
      - each:
          - node1
          - node2
        mayRun:
          resource: web
          on: $node
