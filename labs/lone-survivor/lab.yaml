# When a site can't be reached, fencing and wait_for_all both block the survivor. Only a person can vouch for the other node.
id: lone-survivor
title:
  ko: 사이트 장애 후 홀로 남은 노드
  en: One node after a site failure
duration: 20
difficulty: advanced
world: after-practice-pair
machines: [node2, node1, host]
# The network stays broken until the test repairs it.
locked: [faults]
faults:
  - fault: {kind: link, network: internal, from: node1, cut: true}
  - fault: {kind: cable, machine: node1, nic: eth0, plugged: false}
  - fault: {kind: cable, machine: node2, nic: eth0, plugged: false}
  # By then the cluster has given up fencing.
  - wait: 300

# node1 and the fence device are still out of reach at the end.
tolerated:
  - {weakness: node-offline, on: [node1]}
  - {weakness: fail-count, resource: stonith}
  - not-fenceable

goals:
  - id: predict
    level: extended
    weight: 0
    text:
      ko: "예측: node1을 확인하지 않고 클러스터에 node1이 꺼졌다고 알립니다. 공유 디스크는 어디에 마운트됩니까? (both: 양쪽)"
      en: "Predict: without checking node1, you tell the cluster that it is off. Where is the shared disk mounted then?"
    choices: [node1, node2, both]
    checks:
      - answer: "'both'"
        otherwise: {ko: node1은 지금 무엇을 하고 있습니까?, en: What is node1 doing right now?}

  - id: 'off'
    latched: true
    text:
      ko: node1의 전원이 확실히 꺼졌습니다.
      en: node1 has certainly lost its power.
    checks:
      - holds: "!machines.node1.running && !('sdb' in machines.node1.mounted)"
        otherwise: {ko: node1은 아직 공유 디스크에 쓸 수 있습니다., en: node1 can still write to the shared disk.}

  - id: takeover
    latched: true
    text:
      ko: node2가 web을 넘겨받았습니다.
      en: node2 has taken over web.
    # A reboot that was waiting for the fencing goes ahead once node1 is confirmed.
    settling: '!idle || machines.node2.booting || double(now) - double(machines.node2.bootedAt) < 45.0'
    checks:
      - holds: runs('website') == 'node2' && !('sdb' in machines.node1.mounted)
        otherwise: {ko: node2가 혼자서 web을 실행하고 있지 않습니다., en: web is not running on node2 alone.}

  - id: waiting
    latched: true
    text:
      ko: 그 뒤 node2가 재부팅되어 쿼럼 없이 node1을 기다립니다.
      en: After that, node2 has rebooted, and waits for node1 without quorum.
    settling: machines.node2.booting
    checks:
      - holds: reached('takeover') && machines.node2.bootedAt > 60 && machines.node2.cluster.running && !machines.node2.cluster.quorate
        otherwise: {ko: web을 넘겨받은 뒤에 node2가 혼자 부팅한 적이 없습니다., en: node2 has not booted alone since it took over web.}

  - id: unblocked
    text:
      ko: 재부팅한 node2가 쿼럼을 얻어 웹 사이트와 주문 데이터를 다시 제공합니다.
      en: After its reboot, node2 has quorum and serves the website and the orders again.
    settling: '!idle'
    checks:
      - holds: reached('waiting') && machines.node2.cluster.quorate
        otherwise: {ko: node2가 재부팅한 뒤에 쿼럼을 얻지 못했습니다., en: node2 has not gained quorum after a reboot.}
      - running: {resource: web, on: node2}
      - holds: file('node2', '/srv/orders/1001.txt').contains('3 lamps')
        otherwise: {ko: /srv/orders에 주문 1001이 없습니다., en: Order 1001 is missing from /srv/orders.}

  - id: once
    guard: true
    text:
      ko: 공유 디스크가 두 노드에 동시에 마운트되지 않습니다.
      en: The shared disk is never mounted on both nodes.
    checks:
      - always: "!('sdb' in machines.node1.mounted && 'sdb' in machines.node2.mounted)"
        otherwise: {ko: 두 노드가 같은 XFS를 마운트했습니다. 이것이 스플릿 브레인입니다., en: Both nodes mounted the same XFS. That is split brain.}

  - id: safe
    guard: true
    text:
      ko: 펜싱, 쿼럼, wait_for_all을 끄지 않습니다.
      en: Fencing, quorum and wait_for_all stay in force.
    checks:
      - always: "!property('stonith-enabled').matches('(?i)^(false|off|no|n|0)$') && !property('no-quorum-policy').matches('(?i)ignore')"
        otherwise: {ko: 펜싱을 끄거나 쿼럼을 무시했습니다., en: 'Fencing was disabled, or quorum was ignored.'}
      - each: [node1, node2]
        holds: >-
          [file('$node', '/etc/corosync/corosync.conf')].all(conf, conf.matches(r'two_node:\s*1') && !conf.matches(r'wait_for_all:\s*0'))
        otherwise: {ko: $node 노드가 혼자 부팅해도 상대를 기다리지 않게 되었습니다., en: $node would no longer wait for its peer if it booted alone.}

hints:
  - goal: predict
    nudge: {ko: node1의 콘솔에서 findmnt /srv/orders를 실행합니다., en: Run findmnt /srv/orders at the console of node1.}
    diagnosis: {ko: node1은 네트워크만 끊겼을 뿐 디스크를 마운트한 채 동작하고 있습니다., en: node1 has only lost its network. It is running with the disk mounted.}
    command: {machine: node2, type: lab answer predict both}
  - goal: 'off'
    nudge: {ko: host에서 virsh list를 실행합니다., en: Run virsh list on host.}
    diagnosis: {ko: 펜스 장치가 못 한 일을 직접 해야 합니다. node1의 전원을 차단합니다., en: 'Do by hand what the fence device could not: cut the power of node1.'}
    command: {machine: host, type: virsh destroy node1}
  - goal: [takeover, unblocked]
    when: machines.node1.running && size(machines.node2.cluster.members) < 2
    nudge: {ko: node1은 정말 꺼져 있습니까?, en: Is node1 really off?}
    diagnosis:
      ko: node1이 켜져 있으므로, 클러스터에 알리기 전에 전원부터 끕니다.
      en: node1 is running, so cut its power before you tell the cluster anything.
    command: {machine: host, type: virsh destroy node1}
  - goal: takeover
    when: "!machines.node1.running && machines.node2.cluster.quorate"
    nudge: &unclean {ko: node2의 pcs status에서 node1의 상태를 확인합니다., en: Check the state of node1 in pcs status on node2.}
    diagnosis: &confirm
      ko: node1이 UNCLEAN인 동안에는 복구되지 않으므로, 꺼져 있다고 클러스터에 알립니다.
      en: Nothing is recovered while node1 is UNCLEAN, so tell the cluster that it is off.
    command: &confirm-it {machine: node2, type: pcs stonith confirm node1 --force && sleep 5}
  - goal: takeover
    when: "!machines.node1.running"
    nudge: &flags {ko: node2에서 corosync-quorumtool의 Flags를 확인합니다., en: Check the flags in corosync-quorumtool on node2.}
    diagnosis: &unblock
      ko: wait_for_all 때문에 혼자 시작한 노드는 기다리는데, node1이 꺼져 있으므로 이번에는 대기를 취소합니다.
      en: wait_for_all makes a lone node wait, but node1 is off, so cancel the wait this time.
    command: &unblock-it {machine: node2, type: pcs quorum unblock --force && sleep 5}
  - goal: takeover
    nudge: {ko: node1이 정말 꺼져 있습니까?, en: Is node1 really off?}
    diagnosis: {ko: 먼저 node1의 전원을 차단해야 합니다., en: Cut the power of node1 first.}
    command: {machine: host, type: virsh destroy node1}
  - goal: waiting
    when: file('node2', '/etc/corosync/corosync.conf').matches(r'wait_for_all:\s*0')
    nudge: {ko: node2에서 pcs quorum config를 확인합니다., en: Check pcs quorum config on node2.}
    diagnosis: {ko: wait_for_all이 꺼져 있습니다. 혼자 부팅한 노드가 곧바로 쿼럼을 얻게 됩니다., en: 'wait_for_all is turned off, so a node that boots alone has quorum at once.'}
    command: {machine: node2, type: sed -i /wait_for_all/d /etc/corosync/corosync.conf}
  - goal: waiting
    nudge: {ko: node2의 재부팅이 아직 남아 있습니다., en: The reboot of node2 is still due.}
    diagnosis: {ko: 클러스터는 부팅할 때 자동으로 시작됩니다., en: The cluster starts at boot.}
    command: {machine: node2, type: reboot}
  - goal: unblocked
    when: "!machines.node1.running && machines.node2.cluster.quorate"
    nudge: {ko: node2의 pcs status에서 node1의 상태를 확인합니다., en: Check the state of node1 in pcs status on node2.}
    diagnosis:
      ko: node1이 UNCLEAN인 동안에는 복구되지 않으므로, 꺼져 있다고 클러스터에 알립니다.
      en: Nothing is recovered while node1 is UNCLEAN, so tell the cluster that it is off.
    command: {machine: node2, type: pcs stonith confirm node1 --force && sleep 5}
  - goal: unblocked
    when: "!machines.node1.running"
    nudge: {ko: node2에서 corosync-quorumtool의 Flags를 확인합니다., en: Check the flags in corosync-quorumtool on node2.}
    diagnosis:
      ko: wait_for_all 때문에 혼자 시작한 노드는 기다리는데, node1이 꺼져 있으므로 이번에는 대기를 취소합니다.
      en: wait_for_all makes a lone node wait, but node1 is off, so cancel the wait this time.
    command: {machine: node2, type: pcs quorum unblock --force && sleep 5}

  - goal: once
    nudge: {ko: node1의 전원을 끄기 전에 펜싱을 확인해 주었습니까?, en: Did you confirm the fencing before you cut node1's power?}
    diagnosis:
      ko: 이 목표는 한 번 어기면 고칠 수 없으므로, 어기기 전으로 되돌려야 합니다.
      en: Once this goal is broken, only going back to before that moment restores it.
    command: {machine: node2, type: pcs status}
  - goal: safe
    nudge: {ko: "펜싱이나 쿼럼, wait_for_all을 끈 적이 있습니까?", en: "Have you turned off fencing, quorum or wait_for_all?"}
    diagnosis:
      ko: 셋 모두 계속 켜져 있어야 하므로, 끄기 전으로 되돌립니다.
      en: All three must stay on throughout, so go back to before that change.
    command: {machine: node2, type: pcs property; pcs quorum config}
  - goal: alone
    nudge: {ko: 혼자 부팅한 node1은 쿼럼을 갖습니까?, en: Does node1 have quorum when it boots alone?}
    diagnosis:
      ko: node1의 corosync.conf에 two_node가 있고 wait_for_all이 꺼져 있지 않아야 기다립니다.
      en: node1 waits for its peer only if its corosync.conf has two_node, and wait_for_all isn't off.
    command: {machine: node2, type: pcs quorum config}
  - goal: reunited
    nudge: {ko: 네트워크가 돌아오면 node1은 스스로 합류합니까?, en: Does node1 rejoin by itself once the network is back?}
    diagnosis:
      ko: node1이 클러스터 구성에 남아 있고, 펜스 장치도 그대로 있어야 합니다.
      en: node1 must still be in the cluster's configuration, and the fence device too.
    command: {machine: node2, type: pcs status; pcs stonith config}

exam:
  - id: alone
    title: {ko: 네트워크가 끊긴 채 node1의 전원이 켜집니다., en: node1 is powered on while the network is still broken.}
    weight: 1
    do: [{powerOn: node1}]
    expect:
      - within: 90
        holds: "!machines.node1.cluster.quorate"
        text: {ko: node1에는 쿼럼이 없습니다., en: node1 has no quorum.}
      - &served
        within: 90
        servedAt: {address: 'http://192.168.90.200/', from: host}
        text: {ko: 웹 사이트가 계속 제공됩니다., en: The website is still served.}
    always: &once
      holds: "!('sdb' in machines.node1.mounted && 'sdb' in machines.node2.mounted)"
      text: {ko: 디스크가 두 노드에 동시에 마운트되지 않습니다., en: The disk is never mounted on both nodes.}
  - id: reunited
    title: {ko: 네트워크가 복구되고 node1이 돌아옵니다., en: 'The network is repaired, and node1 returns.'}
    weight: 1
    do: [{fault: {kind: heal}}, {powerOn: node1}]
    expect:
      - within: 90
        holds: machines.node2.cluster.online == ['node1', 'node2']
        text: {ko: node1이 다시 합류합니다., en: node1 rejoins.}
      - *served
      - within: 90
        fenceable: all
        text: {ko: 펜싱이 다시 동작합니다., en: Fencing works again.}
    always: *once

symptoms:
  - {at: start, machine: node2, run: pcs status, shows: 'node1: UNCLEAN \(offline\)'}
  - {at: start, machine: node1, run: findmnt /srv/orders, shows: /dev/sdb}
  - {at: start, machine: node2, run: corosync-quorumtool, shows: 2Node Quorate WaitForAll}
