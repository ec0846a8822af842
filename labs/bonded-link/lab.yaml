# A bond is only redundant if it notices a dead link, so the goals pull each cable in a copy.
id: bonded-link
title: {ko: 케이블 두 개를 묶는 본딩, en: A bonded link}
duration: 20
difficulty: intermediate
world: after-practice-pair
machines: [node1, node2]

goals:
  - id: predict
    level: extended
    weight: 0
    text:
      ko: "예측: 동료가 만든 본드를 그대로 두고 node2의 eth1 케이블을 뽑습니다. node2는 어떻게 됩니까? (online: 그대로 동작, fenced: 펜싱됨)"
      en: "Predict: with the bond as your colleague left it, the cable of node2's eth1 is pulled. What is node2 then?"
    choices: [online, fenced]
    checks:
      - answer: "'fenced'"
        otherwise: {ko: 이 본드는 링크를 얼마나 자주 검사합니까?, en: How often does this bond check its links?}

  - id: repair
    text: {ko: node2는 어느 케이블을 뽑아도 응답합니다., en: node2 answers whichever cable is pulled.}
    checks:
      - each: [node2]
        probe: &mode {machine: $node, run: cat /proc/net/bonding/*, shows: 'Mode: .*(active-backup|transmit load|adaptive load)[\s\S]*Slave Interface[\s\S]*Slave Interface'}
        otherwise: &no-bond {ko: $node에는 스위치 설정 없이 동작하는 모드로 두 포트를 묶은 본드가 없습니다., en: $node has no bond of two ports in a mode that works without help from the switches.}
      - each: [node2]
        probe: &pull
          machine: host
          run: |
            case $node in node1) address=192.168.90.110;; *) address=192.168.90.120;; esac
            cables=$(virsh domiflist $node | awk '/internal/ {print $1}')
            [ -n "$cables" ] || exit 1
            for cable in $cables; do
              virsh domif-setlink $node $cable down; sleep 2
              ping -c1 -W1 $address || exit 1
              virsh domif-setlink $node $cable up
            done
        otherwise: &silent
          ko: 복사본에서 케이블을 하나씩 뽑아 보니 $node의 응답이 끊겼습니다.
          en: In a copy, the cables were pulled one at a time, and $node stopped answering.

  - id: build
    text: {ko: node1은 어느 케이블을 뽑아도 응답합니다., en: node1 answers whichever cable is pulled.}
    checks:
      - {each: [node1], probe: *mode, otherwise: *no-bond}
      - {each: [node1], probe: *pull, otherwise: *silent}

  - id: back
    text: {ko: 본드를 갖춘 두 노드 모두 웹 사이트를 제공할 수 있습니다., en: 'With their bonds, both nodes can serve the website.'}
    settling: '!idle'
    checks:
      - {each: [node1], probe: *mode, otherwise: *no-bond}
      - takesOver: {resource: apache, on: all}

  - id: safe
    guard: true
    text: {ko: 작업하는 내내 클러스터가 실행됩니다., en: The cluster keeps running throughout.}
    checks:
      - always: "['node1', 'node2'].exists(n, machines[n].cluster.running && machines[n].units.pacemaker.active)"
        otherwise: {ko: 두 노드 모두에서 클러스터가 중지되었습니다., en: The cluster was stopped on both nodes.}

hints:
  - goal: predict
    nudge: &state {ko: node2의 /proc/net/bonding/bond0에서 MII Polling Interval을 봅니다., en: Look at MII Polling Interval in /proc/net/bonding/bond0 on node2.}
    diagnosis: {ko: 0은 검사하지 않는다는 뜻입니다. 본드는 끊어진 케이블로 계속 보냅니다., en: 0 means never. The bond keeps sending into the dead cable.}
    command: {machine: node1, type: lab answer predict fenced}
  - goal: repair
    nudge: *state
    diagnosis:
      ko: 케이블을 모두 꽂고 miimon을 설정합니다. 바꾼 프로필은 다시 활성화해야 적용됩니다.
      en: Plug in both cables, and set miimon. A changed profile takes effect when it is activated again.
    command:
      machine: node2
      type: pcs cluster stop; nmcli con mod bond0 bond.options mode=active-backup,miimon=100; nmcli con up bond0; pcs cluster start --wait
  - goal: build
    nudge: {ko: 두 노드의 nmcli con과 ip -br addr을 비교합니다., en: Compare nmcli con and ip -br addr on the two nodes.}
    diagnosis:
      ko: 주소는 본드의 프로필에 두고, 포트마다 주소 없는 프로필을 만듭니다. 기존 eth1 프로필이 남아 있으면 포트를 차지합니다.
      en: The bond's profile has the address, and each port has a profile without one. The old profile eth1 would keep its interface.
    command:
      machine: node1
      type: >-
        pcs cluster stop --force; for profile in $(nmcli -g UUID,DEVICE con | grep -vE ':(eth0|lo)$' | cut -d: -f1); do nmcli con delete $profile; done;
        nmcli con add type bond ifname bond0 con-name bond0 bond.options mode=active-backup,miimon=100 ipv4.method manual ipv4.addresses 192.168.90.110/24;
        for port in eth1 eth2; do nmcli con add type ethernet ifname $port con-name bond0-$port master bond0; nmcli con up bond0-$port; done;
        pcs cluster start --wait
  - goal: back
    nudge: {ko: pcs status에서 두 노드의 상태를 확인합니다., en: Check both nodes in pcs status.}
    diagnosis: {ko: 작업을 마친 노드에서 클러스터를 다시 시작합니다., en: Start the cluster again on the node that you worked on.}
    command: {machine: node1, type: pcs cluster start --all --wait}

exam:
  - id: switches
    title: {ko: 두 스위치가 차례로 고장 납니다., en: 'One switch fails, and later the other.'}
    weight: 1
    do: [{unplug: node1 eth1}, {unplug: node2 eth1}, {wait: 20}, {plug: node1 eth1}, {plug: node2 eth1}, {wait: 5}, {unplug: node1 eth2}, {unplug: node2 eth2}]
    expect:
      - within: 20
        servedAt: {address: 'http://192.168.90.200/', from: host}
        text: {ko: 웹 사이트가 응답합니다., en: The website answers.}
    always:
      holds: size(machines.node1.cluster.members) == 2
      text: {ko: 두 노드 모두 멤버로 남습니다., en: Both nodes remain members.}

promises:
  - id: reboot-eth1
    weight: 2
    served: 192.168.90.200
    staysUp: [node1, node2]
    under: [uplink]
    within: 20

symptoms:
  - {at: start, machine: node2, run: cat /proc/net/bonding/bond0, shows: 'Active Slave: eth1\nMII Status: up\nMII Polling Interval \(ms\): 0'}
