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
          ko: 복사본에서 케이블을 하나씩 뽑아 보니 $node의 주소가 응답하지 않았습니다.
          en: In a copy, the cables were pulled one at a time, and the address of $node didn't answer.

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
      ko: 두 케이블을 모두 꽂고 miimon을 설정한 뒤, 프로필을 다시 활성화해야 합니다.
      en: Both cables must be in, and the profile needs miimon and a new activation.
    command:
      machine: node2
      type: |-
        pcs cluster stop
        nmcli con mod bond0 bond.options mode=active-backup,miimon=100
        nmcli con up bond0
        pcs cluster start --wait
  - goal: build
    when: "!files('node1', '/etc/NetworkManager/system-connections').contains('bond')"
    nudge: {ko: 두 노드의 nmcli con과 ip -br addr을 비교합니다., en: Compare nmcli con and ip -br addr on the two nodes.}
    diagnosis:
      ko: 기존 eth1 프로필 대신 본드의 프로필이 주소를 갖고, 포트마다 주소 없는 프로필을 둡니다.
      en: The bond takes the address from the old profile eth1, and each port gets a profile without one.
    command:
      machine: node1
      type: |-
        pcs cluster stop --force
        nmcli con delete eth1
        nmcli con add type bond ifname bond0 con-name bond0 bond.options mode=active-backup,miimon=100 ipv4.method manual ipv4.addresses 192.168.90.110/24
        nmcli con add type ethernet ifname eth1 con-name bond0-eth1 master bond0
        nmcli con add type ethernet ifname eth2 con-name bond0-eth2 master bond0
        pcs cluster start --wait
  - goal: build
    when: >-
      file('node1', '/etc/NetworkManager/system-connections/bond0.nmconnection').contains('type=bond')
      && !files('node1', '/etc/NetworkManager/system-connections').contains('192.168.90.110/24')
    nudge: {ko: node1에서 ip -br addr을 확인합니다., en: Check ip -br addr on node1.}
    diagnosis: {ko: 본드에는 node1의 원래 주소가 필요합니다., en: The bond needs the old address of node1.}
    command:
      machine: node1
      type: nmcli con mod bond0 ipv4.method manual ipv4.addresses 192.168.90.110/24 && nmcli con up bond0
  - goal: build
    when: >-
      file('node1', '/etc/NetworkManager/system-connections/bond0.nmconnection').contains('type=bond')
      && !(file('node1', '/etc/NetworkManager/system-connections/bond0.nmconnection').matches('miimon=[1-9]')
      && file('node1', '/etc/NetworkManager/system-connections/bond0.nmconnection').matches('mode=(active-backup|balance-[at]lb|[156])'))
    nudge: {ko: node1의 /proc/net/bonding/bond0을 읽어 봅니다., en: Read /proc/net/bonding/bond0 on node1.}
    diagnosis:
      ko: 본드는 miimon으로 끊어진 케이블을 알아채고, active-backup 모드에서는 스위치 설정이 필요 없습니다.
      en: With miimon the bond notices a dead cable, and active-backup needs no help from the switches.
    command:
      machine: node1
      type: |-
        pcs cluster stop --force
        nmcli con mod bond0 bond.options mode=active-backup,miimon=100
        nmcli con up bond0
        pcs cluster start --wait
  - goal: build
    nudge: {ko: 두 노드의 nmcli con과 ip -br addr을 비교합니다., en: Compare nmcli con and ip -br addr on the two nodes.}
    diagnosis:
      ko: 본드의 프로필만 주소를 갖고, 두 포트가 모두 본드에 속해야 합니다. 이 명령은 eth0 외의 프로필을 지우고 처음부터 다시 만듭니다.
      en: Only the bond may have the address, and both ports must belong to it. This starts over, and replaces every profile but eth0's.
    command:
      machine: node1
      type: |-
        pcs cluster stop --force
        for profile in $(nmcli -g UUID,DEVICE con | grep -vE ':(eth0|lo)$' | cut -d: -f1); do nmcli con delete $profile; done
        nmcli con add type bond ifname bond0 con-name bond0 bond.options mode=active-backup,miimon=100 ipv4.method manual ipv4.addresses 192.168.90.110/24
        for port in eth1 eth2; do nmcli con add type ethernet ifname $port con-name bond0-$port master bond0; nmcli con up bond0-$port; done
        pcs cluster start --wait
  - goal: back
    nudge: {ko: pcs status에서 두 노드의 상태를 확인합니다., en: Check both nodes in pcs status.}
    diagnosis: {ko: 작업을 마친 노드에서 클러스터를 다시 시작합니다., en: Start the cluster again on the node that you worked on.}
    command: {machine: node1, type: pcs cluster start --all --wait}

  - goal: safe
    nudge: {ko: 두 노드의 클러스터를 동시에 중지한 적이 있습니까?, en: Has the cluster been stopped on both nodes at once?}
    diagnosis:
      ko: 이 목표는 한 번 어기면 고칠 수 없으므로, 어기기 전으로 되돌려야 합니다.
      en: Once this goal is broken, only going back to before that moment restores it.
    command: {machine: node1, type: pcs status}
  - goal: [switches, reboot-eth1]
    each: [node1, node2]
    when: file('$node', '/etc/NetworkManager/system-connections/bond0-eth2.nmconnection').contains('autoconnect=false')
    nudge: {ko: $node에서 nmcli con show bond0-eth2 출력을 확인합니다., en: Check nmcli con show bond0-eth2 on $node.}
    diagnosis:
      ko: autoconnect가 꺼져 있어 재부팅하면 이 포트가 본드에서 빠집니다.
      en: With autoconnect off, this port is missing from the bond after a reboot.
    command: {machine: $node, type: nmcli con mod bond0-eth2 connection.autoconnect yes}
  - goal: [switches, reboot-eth1]
    nudge: {ko: 재부팅한 뒤에도 본드에 포트가 두 개 있습니까?, en: Does each bond still have two ports after a reboot?}
    diagnosis:
      ko: 모든 프로필이 자동으로 연결되고, miimon이 토큰 타임아웃보다 훨씬 짧아야 합니다.
      en: Every profile must connect automatically, and miimon must be far shorter than the token timeout.
    command: {machine: node1, type: nmcli con; cat /proc/net/bonding/*}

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
