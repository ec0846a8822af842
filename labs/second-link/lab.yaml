# A second corosync link keeps one broken cable from costing a node. It protects nothing else.
id: second-link
title:
  ko: 두 번째 Corosync 링크
  en: A second corosync link
duration: 20
difficulty: intermediate
world: after-practice-pair
machines: [node1, node2]

goals:
  - id: addresses
    text:
      ko: 두 노드의 eth2에 재부팅해도 유지되는 주소가 있습니다.
      en: eth2 of each node has an address that survives a reboot.
    checks:
      - holds: "'192.168.110.110/24' in machines.node1.cidrs.eth2"
        otherwise: {ko: node1의 eth2에 192.168.110.110/24가 없습니다., en: eth2 of node1 does not have 192.168.110.110/24.}
      - holds: "'192.168.110.120/24' in machines.node2.cidrs.eth2"
        otherwise: {ko: node2의 eth2에 192.168.110.120/24가 없습니다., en: eth2 of node2 does not have 192.168.110.120/24.}
      - each: &nodes [node1, node2]
        probe:
          machine: $node
          run: for profile in $(nmcli -g UUID c); do nmcli -g connection.autoconnect,ipv4.addresses c show $profile; done
          shows: 'yes\n.*192\.168\.110\.1[12]0/24'
        otherwise: {ko: $node에는 부팅할 때 이 주소를 설정하는 연결 프로필이 없습니다., en: No connection profile on $node sets this address at boot.}

  - id: links
    text:
      ko: Corosync가 두 네트워크 모두로 연결되어 있습니다.
      en: Corosync is connected over both networks.
    checks:
      - each: *nodes
        probe:
          machine: $node
          # A new link takes a few seconds to come up.
          run: corosync-cfgtool -s | grep -q disconnected && sleep 5; corosync-cfgtool -s
          shows: '= 192\.168\.110\.1[12]0\s+status:(\s+nodeid:\s+\d+:\s+(localhost|connected)){2}'
        otherwise: {ko: $node에는 192.168.110.0/24로 연결된 링크가 없습니다., en: $node has no connected link on 192.168.110.0/24.}
      - probe: {machine: node1, run: corosync-cfgtool -s, shows: '= 192\.168\.90\.110\s+status:(\s+nodeid:\s+\d+:\s+(localhost|connected)){2}'}
        otherwise: {ko: 192.168.90.0/24로 연결된 링크가 없습니다., en: There is no connected link on 192.168.90.0/24.}

  - id: predict
    level: extended
    weight: 0
    text:
      ko: "예측: 링크가 두 개일 때 web을 실행하는 node1의 eth1 케이블이 뽑힙니다. 1분 뒤 가상 IP는 어디에 있습니까? (none: 어디에도 없음)"
      en: "Predict: with two links, the cable of eth1 is pulled at node1, which runs web. Where is the virtual IP a minute later?"
    choices: [node1, node2, none]
    checks:
      - answer: "'node1'"
        otherwise: {ko: 클러스터가 보기에 무엇이 실패했습니까?, en: 'As far as the cluster can see, what has failed?'}

  - id: safe
    guard: true
    text:
      ko: 작업하는 내내 클러스터가 실행됩니다.
      en: The cluster keeps running throughout.
    checks:
      - always: "['node1', 'node2'].exists(n, machines[n].cluster.running && machines[n].units.pacemaker.active)"
        otherwise: {ko: 두 노드 모두에서 클러스터가 중지되었습니다., en: The cluster was stopped on both nodes.}

hints:
  - goal: addresses
    each: [node1, node2]
    when: >-
      ['$node' == 'node1' ? '192.168.110.110/24' : '192.168.110.120/24'].exists(wanted, !(wanted in machines.$node.cidrs.eth2)
      && [files('$node', '/etc/NetworkManager/system-connections')].exists(profiles, profiles.contains(wanted)
      && machines.$node.cidrs.eth2.exists(present, present.contains('.') && !profiles.contains(present))))
    nudge: {ko: $node에서 ip -br addr 출력을 연결 프로필과 비교합니다., en: Compare ip -br addr on $node with its connection profile.}
    diagnosis:
      ko: 프로필에는 올바른 주소가 있지만, 변경한 프로필은 다시 적용해야 반영됩니다.
      en: A profile has the right address, but a change takes effect only when it is applied again.
    command: {machine: $node, type: nmcli device reapply eth2}
  - goal: addresses
    when: >-
      !('192.168.110.110/24' in machines.node1.cidrs.eth2)
      || !files('node1', '/etc/NetworkManager/system-connections').contains('192.168.110.110/24')
      || file('node1', '/etc/NetworkManager/system-connections/heartbeat.nmconnection').matches('^$|autoconnect=false')
      && files('node1', '/etc/NetworkManager/system-connections').contains('autoconnect=false')
    nudge: {ko: node1에서 nmcli device와 nmcli con을 확인합니다., en: Check nmcli device and nmcli con on node1.}
    diagnosis: &profile
      ko: ip addr add로 붙인 주소는 재부팅하면 사라지므로, eth2에 고정 주소 프로필이 필요합니다.
      en: eth2 needs a profile with a static address, since one from ip addr add is lost at a reboot.
    command:
      machine: node1
      type: |-
        fact(files('node1', '/etc/NetworkManager/system-connections').contains('id=heartbeat') ? 'nmcli con delete heartbeat; ' : '')nmcli con add type ethernet ifname eth2 con-name heartbeat ipv4.method manual ipv4.addresses 192.168.110.110/24 &&
        nmcli con up heartbeat
  - goal: addresses
    when: >-
      !('192.168.110.120/24' in machines.node2.cidrs.eth2)
      || !files('node2', '/etc/NetworkManager/system-connections').contains('192.168.110.120/24')
      || file('node2', '/etc/NetworkManager/system-connections/heartbeat.nmconnection').matches('^$|autoconnect=false')
      && files('node2', '/etc/NetworkManager/system-connections').contains('autoconnect=false')
    nudge: {ko: node2에서 nmcli device와 nmcli con을 확인합니다., en: Check nmcli device and nmcli con on node2.}
    diagnosis: *profile
    command:
      machine: node2
      type: |-
        fact(files('node2', '/etc/NetworkManager/system-connections').contains('id=heartbeat') ? 'nmcli con delete heartbeat; ' : '')nmcli con add type ethernet ifname eth2 con-name heartbeat ipv4.method manual ipv4.addresses 192.168.110.120/24 &&
        nmcli con up heartbeat
  - goal: links
    when: "!file('node1', '/etc/corosync/corosync.conf').contains('ring0_addr')"
    nudge: &status {ko: corosync-cfgtool -s로 링크마다 주소와 상태를 확인합니다., en: Check the address and state of each link with corosync-cfgtool -s.}
    diagnosis: {ko: 원래 있던 링크 0이 제거되었습니다. 링크는 두 개 모두 필요합니다., en: The original link 0 was removed. You need both links.}
    command: {machine: node1, type: pcs cluster link add node1=192.168.90.110 node2=192.168.90.120 options linknumber=0 && sleep 5}
  - goal: links
    when: file('node1', '/etc/corosync/corosync.conf').matches(r'ring0_addr:\s*(node1|192\.168\.90\.110)[^}]*ring1_addr:\s*192\.168\.110\.120')
    nudge: *status
    diagnosis:
      ko: 링크 1에서 node1에 node2의 주소가 지정되어 있습니다. 실행 중에는 바꿀 수 없으므로 제거하고 다시 추가합니다.
      en: Link 1 gives node1 the address of node2. It can't be changed while running, so add it again.
    command:
      machine: node1
      type: pcs cluster link remove 1 && pcs cluster link add node1=192.168.110.110 node2=192.168.110.120 && sleep 5
  - goal: links
    when: file('node1', '/etc/corosync/corosync.conf').matches('ring[1-7]_addr')
    nudge: *status
    diagnosis:
      ko: 추가한 링크가 연결되지 않으면, 실행 중에는 주소를 바꿀 수 없으므로 제거하고 다시 추가합니다.
      en: An added link that doesn't connect can't be changed while running, so remove it and add it again.
    command:
      machine: node1
      type: pcs cluster link remove fact(['1', '2', '3', '4', '5', '6', '7'].filter(n, file('node1', '/etc/corosync/corosync.conf').contains('ring' + n))[0])
  - goal: links
    nudge: {ko: pcs cluster link --help를 읽어 봅니다., en: Read pcs cluster link --help.}
    diagnosis: {ko: 링크는 클러스터가 실행 중일 때도 추가할 수 있습니다. 노드마다 주소를 하나씩 지정합니다., en: A link can be added while the cluster runs. It takes one address for each node.}
    command: {machine: node1, type: pcs cluster link add node1=192.168.110.110 node2=192.168.110.120 && sleep 5}
  - goal: predict
    nudge: {ko: IPaddr2의 모니터는 무엇을 검사합니까?, en: What does the monitor of IPaddr2 check?}
    diagnosis:
      ko: node1은 두 번째 링크로 멤버십을 유지하고 주소도 eth1에 그대로 있습니다. 클라이언트는 접속할 수 없지만 아무것도 옮겨지지 않습니다.
      en: node1 stays a member over the second link, and the address is still on eth1. Clients can't reach it, but nothing moves.
    command: {machine: node1, type: lab answer predict node1}

  - goal: safe
    nudge: {ko: 두 노드의 클러스터를 동시에 중지한 적이 있습니까?, en: Has the cluster been stopped on both nodes at once?}
    diagnosis:
      ko: 이 목표는 한 번 어기면 고칠 수 없으므로, 어기기 전으로 되돌려야 합니다.
      en: Once this goal is broken, only going back to before that moment restores it.
    command: {machine: node1, type: pcs status}
  - goal: [both, weaknesses]
    when: same(option('stonith-enabled'), 'false') && size(resources('stonith')) > 0
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 응답 없는 노드를 펜싱하지 않고 죽었다고 가정합니다.
      en: While stonith-enabled is false, the cluster takes a silent node for dead without fencing it.
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: [first, both, weaknesses]
    when: file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*token:\s*([3-9]\d{4}|\d{6})')
    nudge: {ko: pcs cluster config에서 token을 확인합니다., en: Check token in pcs cluster config.}
    diagnosis:
      ko: 토큰 타임아웃이 30초 이상이어서 장애를 그만큼 늦게 발견합니다.
      en: The token timeout is 30 seconds or more, so every failure goes unnoticed that long.
    command: {machine: node1, type: pcs cluster config update totem token=3000}
  - goal: first
    nudge: {ko: 두 링크는 서로 다른 케이블을 씁니까?, en: Do the two links use different cables?}
    diagnosis:
      ko: 한 링크는 eth1에, 다른 링크는 eth2에 있어야 함께 끊기지 않습니다.
      en: The links fail separately only if one is on eth1 and the other on eth2.
    command: {machine: node1, type: corosync-cfgtool -s; ip -br addr}
  - goal: both
    nudge: {ko: 두 링크가 모두 응답하지 않으면 무엇이 서비스를 지킵니까?, en: What protects the service when both links are silent?}
    diagnosis: {ko: 링크가 둘이어도 펜싱은 여전히 필요합니다., en: Two links still need working fencing.}
    command: {machine: node1, type: pcs stonith config; pcs property}

promises:
  - id: first
    weight: 3
    served: 192.168.90.200
    staysUp: [node1, node2]
    keepsGoals: [links]
    under: [link]
    within: 25
  - id: both
    weight: 2
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    under: [split, freeze]
    within: 60

symptoms:
  - {at: start, machine: node1, run: pcs status, shows: 'vip.*Started node1'}
  - {at: start, machine: node1, run: corosync-cfgtool -s | grep -c LINK, shows: '^1'}
  - {at: end, machine: node1, run: corosync-cfgtool -s | grep -c LINK, shows: '^2'}
