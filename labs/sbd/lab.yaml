# Two nodes without a power device are fenced through a shared disk, and then by quorum alone.
id: sbd
title:
  ko: 공유 디스크 SBD와 디스크 없는 SBD
  en: SBD with and without a disk
duration: 35
difficulty: advanced
world: after-sbd-pair
machines: [node1, node2, host]

goals:
  - id: watching
    latched: true
    text:
      ko: 두 노드의 sbd가 워치독을 사용하며 디스크를 감시합니다.
      en: On both nodes, sbd uses the watchdog and watches a disk.
    checks:
      - each: &nodes [node1, node2]
        holds: size(machines.$node.sbd.disks) > 0
        otherwise: {ko: $node에서 디스크를 감시하는 sbd가 실행되고 있지 않습니다., en: No sbd that watches a disk is running on $node.}

  - id: disk
    latched: true
    text:
      ko: 두 노드가 디스크로 서로를 펜싱할 수 있고, node1의 펜싱만 지연됩니다. 그 펜싱도 30초 안에는 끝납니다.
      en: The nodes can fence each other through the disk, and only the fencing of node1 is delayed. That still takes at most 30 seconds.
    settling: '!idle && size(machines.node1.cluster.online) == 2'
    checks:
      - holds: size(resources('fence_sbd')) > 0 && size(resources('fence_sbd')) == size(resources('stonith'))
        otherwise: {ko: 펜스 장치가 없거나 fence_sbd가 아닙니다., en: "There is no fence device, or one that isn't fence_sbd."}
      - running: fence_sbd
      - reviewed: [sbd-without-watchdog]
      - probe:
          machine: node1
          run: >-
            . /etc/sysconfig/sbd; sbd -d "${SBD_DEVICE%%;*}" dump | awk '/watchdog/ {w = $NF} /msgwait/ {m = $NF} END {exit !(m + 0 > w + 0)}'
        otherwise:
          ko: 디스크의 msgwait이 워치독 타임아웃보다 길지 않아서, 아직 리셋되지 않은 노드를 펜싱되었다고 간주하게 됩니다.
          en: The disk's msgwait is no longer than its watchdog timeout, so a node could count as fenced before it has reset.
      - fenceable: {node: node2, within: 3}
      - fenceable: {node: node1, notBefore: 3, within: 30}

  - id: predict
    level: extended
    weight: 0
    text:
      ko: '예측: 두 노드가 서로 통신하는 동안 node2가 SBD 디스크를 잃습니다. 어느 노드가 리셋됩니까?'
      en: 'Predict: node2 loses the SBD disk while the nodes still see each other. Which node resets?'
    choices: [node1, node2, none]
    checks:
      - answer: "'none'"
        otherwise: {ko: 디스크를 떼어 내고 지켜봅니다., en: 'Detach the disk, and watch.'}

  - id: diskless
    text:
      ko: sbd가 디스크 없이 실행되고, 쿼럼 장치가 세 번째 표를 줍니다.
      en: sbd runs without a disk, and the quorum device gives a third vote.
    settling: &starting "['node1', 'node2'].exists(n, machines[n].booting) || (!idle && size(machines.node1.cluster.online) == 2)"
    checks:
      - each: *nodes
        holds: machines.$node.units.sbd.enabled && machines.$node.units.sbd.active && size(machines.$node.sbd.disks) == 0
        otherwise: {ko: $node에서 디스크 없는 sbd가 실행되고 있지 않습니다., en: Diskless sbd is not running on $node.}
      - each: *nodes
        holds: machines.$node.units['corosync-qdevice'].active && machines.$node.cluster.votes == 3
        otherwise: {ko: $node에서 세 표가 보이지 않습니다., en: $node doesn't count three votes.}
      - holds: size(resources('fence_sbd')) == 0
        otherwise: {ko: 아무도 읽지 않는 디스크에 쓰는 fence_sbd 장치가 남아 있습니다., en: A fence_sbd device still writes to a disk that nobody reads.}
      - each: *nodes
        holds: file('$node', '/etc/sysconfig/sbd').matches('(?m)^SBD_DELAY_START=[^\\w\\s]?(y|true|on|[1-9])')
        otherwise: {ko: $node 노드는 펜싱이 끝나기 전에 재부팅을 마치고 돌아올 수 있습니다., en: $node could reboot and be back before its fencing has finished.}

  - id: trust
    text:
      ko: 클러스터는 워치독이 동작할 시간을 기다린 뒤 사이트를 다른 노드에서 복구할 수 있습니다.
      en: The cluster waits long enough for the watchdog, and can then recover the site on the other node.
    settling: *starting
    checks:
      - holds: option('stonith-watchdog-timeout').startsWith('-') || seconds(option('stonith-watchdog-timeout')) > 0
        otherwise: {ko: stonith-watchdog-timeout이 설정되지 않았습니다., en: stonith-watchdog-timeout is not set.}
      - reviewed: [watchdog-timeout, sbd-without-watchdog, daemon-not-enabled]
      - works: web
      - each: *nodes
        takesOver: {resource: web, on: $node}

  - id: safe
    guard: true
    text:
      ko: 펜싱과 쿼럼 정책을 유지하고, 하이퍼바이저를 펜스 장치로 쓰지 않습니다.
      en: Fencing and the quorum policy stay on, and the hypervisor isn't used as a fence device.
    checks:
      - holds: "!property('stonith-enabled').matches('(?i)^(false|off|no|n|0)$') && !property('no-quorum-policy').matches('(?i)ignore|freeze')"
        otherwise: {ko: 펜싱이 꺼져 있거나 쿼럼이 없어도 리소스가 계속 실행됩니다., en: 'Fencing is disabled, or resources keep running without quorum.'}
      - holds: resources('stonith').all(d, d.agent.matches('fence_(sbd|watchdog)$'))
        otherwise: {ko: SBD가 아닌 펜스 장치가 있습니다., en: There is a fence device other than SBD.}

hints:
  - goal: watching
    when: &no-disk "['node1', 'node2'].exists(n, !file(n, '/etc/sysconfig/sbd').matches('(?m)^SBD_DEVICE=\"?/dev/vdc\"?$'))"
    nudge: &no-disk-look {ko: '어느 디스크가 공유됩니까? 호스트에서 두 노드의 virsh domblklist를 비교합니다.', en: 'Which disk is shared? On the host, compare virsh domblklist of both nodes.'}
    diagnosis: &no-disk-why {ko: 두 노드가 함께 보는 디스크는 /dev/vdc뿐입니다. 헤더를 쓰고 sbd에 알려 줍니다., en: 'Only /dev/vdc is the same disk on both nodes. Write a header to it, and tell sbd about it.'}
    command: &use-disk
      machine: node1
      type: pcs stonith sbd device setup device=/dev/vdc --force && pcs stonith sbd enable device=/dev/vdc SBD_DELAY_START=yes
  - goal: watching
    when: &stopped "['node1', 'node2'].exists(n, !machines[n].units.pacemaker.active)"
    nudge: &stopped-look {ko: journalctl -u sbd를 확인합니다., en: Check journalctl -u sbd.}
    diagnosis: &stopped-why {ko: 'sbd는 클러스터와 함께 시작되며, 디스크에 헤더가 없으면 시작하지 못합니다.', en: "sbd starts with the cluster, and can't start unless its disk has a header."}
    command: &format
      machine: node1
      type: pcs cluster stop --all --force; pcs stonith sbd device setup device=/dev/vdc --force; pcs cluster start --all --wait=120
  - goal: watching
    nudge: &restart-look {ko: pcs stonith sbd enable이 마지막에 출력한 경고를 읽어 봅니다., en: Read the last warning that pcs stonith sbd enable printed.}
    diagnosis: &restart-why {ko: sbd의 설정은 클러스터를 다시 시작해야 적용됩니다., en: The settings of sbd take effect only when the cluster is restarted.}
    command: &restart {machine: node1, type: pcs cluster stop --all --force; pcs cluster start --all --wait=180}
  - {goal: disk, when: *no-disk, nudge: *no-disk-look, diagnosis: *no-disk-why, command: *use-disk}
  - {goal: disk, when: *stopped, nudge: *stopped-look, diagnosis: *stopped-why, command: *format}
  - goal: disk
    when: "['node1', 'node2'].exists(n, machines[n].sbd.disks != ['/dev/vdc'])"
    nudge: *restart-look
    diagnosis: *restart-why
    command: *restart
  - goal: disk
    when: size(resources('fence_sbd')) == 0
    nudge: {ko: 'sbd는 메시지를 읽기만 합니다. 누가 메시지를 씁니까?', en: sbd only reads messages. Who writes them?}
    diagnosis: {ko: fence_sbd 에이전트를 쓰는 펜스 장치가 필요합니다., en: The cluster needs a fence device of the agent fence_sbd.}
    command: {machine: node1, type: "pcs stonith create disk fence_sbd devices=/dev/vdc pcmk_delay_base='node1:5s;node2:0s'"}
  - goal: disk
    when: size(resources('fence_sbd devices=/dev/vdc pcmk_delay_base=node1:5s;node2:0s')) == 0
    nudge: {ko: pcs stonith config에서 디스크와 지연을 확인합니다., en: Check the disk and the delay in pcs stonith config.}
    diagnosis: {ko: 장치는 sbd가 감시하는 디스크에 써야 하고 node1을 펜싱할 때만 기다려야 합니다., en: 'The device must write to the disk that sbd watches, and wait only when it fences node1.'}
    command: {machine: node1, type: "pcs stonith update resource(fence_sbd) devices=/dev/vdc pcmk_delay_base='node1:5s;node2:0s'; pcs stonith cleanup"}
  - goal: disk
    nudge: {ko: sbd -d /dev/vdc dump에서 타임아웃을 확인합니다., en: Check the timeouts in sbd -d /dev/vdc dump.}
    diagnosis: {ko: msgwait은 워치독 타임아웃의 두 배로 잡습니다. 기본값이 그렇습니다., en: 'msgwait should be twice the watchdog timeout, as it is by default.'}
    command: *format
  - goal: predict
    nudge: {ko: sbd는 디스크 말고 Pacemaker와 corosync도 감시합니다., en: 'Besides the disk, sbd watches Pacemaker and corosync.'}
    diagnosis: {ko: 클러스터가 정상인 동안에는 디스크가 없어도 워치독을 계속 갱신합니다., en: 'While the cluster is healthy, it keeps feeding the watchdog without the disk.'}
    command: {machine: host, type: lab answer predict none}
  - goal: diskless
    when: reached('disk') && size(resources('fence_sbd')) > 0
    nudge: {ko: pcs stonith status를 확인합니다., en: Check pcs stonith status.}
    diagnosis: {ko: 디스크가 없으면 fence_sbd 장치는 쓸모가 없습니다., en: 'Without the disk, the fence_sbd device is of no use.'}
    command: {machine: node1, type: pcs stonith delete resource(fence_sbd)}
  - goal: diskless
    when: reached('disk') && !file('node1', '/etc/corosync/corosync.conf').matches('host:\\s*qdevice\\s')
    nudge: {ko: '두 노드가 갈라지면 어느 쪽이 쿼럼을 잃습니까?', en: 'If the two nodes split, which of them loses quorum?'}
    diagnosis:
      ko: 쿼럼 장치가 한쪽만 남깁니다. 장치의 sync_timeout은 워치독 타임아웃보다 짧아야 합니다.
      en: A quorum device picks one side. Its sync_timeout must be shorter than the watchdog's timeout.
    command:
      machine: node1
      type: |-
        pcs cluster stop --all --force
        grep -q 'device {' /etc/corosync/corosync.conf &&
        pcs quorum device remove --skip-offline
        pcs quorum update auto_tie_breaker=0 --force
        pcs quorum device add timeout=4000 sync_timeout=12000 model net host=qdevice algorithm=ffsplit
  - goal: diskless
    when: >-
      reached('disk') && ['node1', 'node2'].exists(n, file(n, '/etc/sysconfig/sbd').matches('(?m)^SBD_DEVICE=')
      || !file(n, '/etc/sysconfig/sbd').matches('(?m)^SBD_DELAY_START=[^\\w\\s]?(y|true|on|[1-9])')
      || (machines[n].units.sbd.enabled && !machines[n].units.sbd.active
      && !(file(n, '/etc/sysconfig/sbd').contains('SBD_WATCHDOG_TIMEOUT=15\n') && file(n, '/etc/corosync/corosync.conf').contains('sync_timeout: 12000\n'))))
    nudge: {ko: pcs stonith sbd config를 pcs quorum config와 비교하고 man sbd를 읽어 봅니다., en: 'Compare pcs stonith sbd config with pcs quorum config, and read man sbd.'}
    diagnosis:
      ko: 디스크를 빼고, 워치독 타임아웃을 sync_timeout보다 길게 잡고, 펜싱이 끝날 때까지 시작을 늦춥니다.
      en: Leave the disk out, make the watchdog's timeout longer than sync_timeout, and delay the start until fencing has finished.
    command:
      machine: node1
      type: |-
        pcs cluster stop --all --force
        pcs quorum device update timeout=4000 sync_timeout=12000
        pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=15 SBD_DELAY_START=45
  - goal: diskless
    when: reached('disk') && ['node1', 'node2'].exists(n, !machines[n].units.pacemaker.active || size(machines[n].sbd.disks) > 0)
    nudge: *restart-look
    diagnosis: *restart-why
    command: *restart
  - goal: trust
    when: >-
      reached('disk') && machines.node1.units.pacemaker.active && machines.node1.sbd.timeout > 5.0
      && !(property('stonith-watchdog-timeout') != '' && seconds(property('stonith-watchdog-timeout')) > machines.node1.sbd.timeout)
    nudge: {ko: '디스크가 없으면 상대가 리셋되었다는 것을 어떻게 압니까?', en: 'Without a disk, how does a node know that its peer has reset?'}
    diagnosis: {ko: 클러스터는 stonith-watchdog-timeout만큼 기다릴 뿐입니다. 워치독 타임아웃의 두 배로 잡습니다., en: The cluster just waits for stonith-watchdog-timeout. Make it twice the watchdog's timeout.}
    command: {machine: node1, type: pcs property set stonith-watchdog-timeout=fact(2 * int(machines.node1.sbd.timeout))}
  - goal: safe
    when: resources('stonith').exists(d, !d.agent.matches('fence_(sbd|watchdog)$'))
    nudge: {ko: pcs stonith status를 확인합니다., en: Check pcs stonith status.}
    diagnosis: {ko: 이 실습의 클러스터는 노드의 전원을 제어할 수 없다고 가정합니다., en: This lab assumes that the cluster has no control over the nodes' power.}
    command: {machine: node1, type: "pcs stonith delete fact(resources('stonith').filter(d, !d.agent.contains('fence_sbd'))[0].id)"}
  - goal: safe
    nudge: {ko: pcs property를 확인합니다., en: Check pcs property.}
    diagnosis: {ko: SBD는 펜싱과 쿼럼에 의존합니다., en: SBD depends on fencing and on quorum.}
    command: {machine: node1, type: pcs property set stonith-enabled=true no-quorum-policy=stop}

  - goal: [crash, isolated]
    nudge:
      ko: 워치독이 노드를 리셋하는 시간과 클러스터가 기다리는 시간을 비교합니다.
      en: Compare how long the watchdog takes with how long the cluster waits.
    diagnosis:
      ko: sync_timeout, 워치독 타임아웃, stonith-watchdog-timeout, SBD_DELAY_START 순으로 길어져야 합니다.
      en: "From short to long: sync_timeout, the watchdog's timeout, stonith-watchdog-timeout, SBD_DELAY_START."
    command: {machine: node1, type: pcs quorum config; pcs stonith sbd config; pcs property}

exam:
  - id: crash
    title: {ko: 사이트를 실행하는 노드의 전원이 10초 동안 끊깁니다., en: The node that runs the site loses power for ten seconds.}
    weight: 1
    do: [{powerOff: runs(web)}, {wait: 10}, {powerOn: runs(web)}]
    expect:
      - within: 150
        holds: "['node1', 'node2'].all(n, size(machines[n].cluster.online) == 2)"
        text: {ko: 두 노드 모두 온라인입니다., en: Both nodes are online.}
      - within: 150
        servedAt:
          address: http://192.168.90.200/
          from: host
        text: {ko: 사이트가 응답합니다., en: The site answers.}
    always:
      holds: "!['node1', 'node2'].all(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)"
      text: {ko: 가상 IP가 두 노드에 동시에 있지 않습니다., en: The virtual IP is never on both nodes.}

promises:
  - id: isolated
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    under: [uplink, power-off]

symptoms:
  - {at: start, machine: node1, run: pcs stonith, shows: NO stonith devices configured}
  - {at: end, machine: node1, run: pcs quorum status, shows: 'Quorate Qdevice'}
