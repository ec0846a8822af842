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
    when: "!('192.168.110.110/24' in machines.node1.cidrs.eth2) || file('node1', '/etc/NetworkManager/system-connections/heartbeat.nmconnection').matches('^$|autoconnect=false')"
    nudge: {ko: node1에서 nmcli device와 nmcli con을 확인합니다., en: Check nmcli device and nmcli con on node1.}
    diagnosis: &profile
      ko: eth2에 고정 주소를 가진 연결 프로필이 필요합니다. ip addr add로 넣은 주소는 재부팅하면 사라집니다.
      en: eth2 needs a connection profile with a static address. An address from ip addr add is gone after a reboot.
    command:
      machine: node1
      type: >-
        nmcli con delete heartbeat;
        nmcli con add type ethernet ifname eth2 con-name heartbeat ipv4.method manual ipv4.addresses 192.168.110.110/24 && nmcli con up heartbeat
  - goal: addresses
    when: "!('192.168.110.120/24' in machines.node2.cidrs.eth2) || file('node2', '/etc/NetworkManager/system-connections/heartbeat.nmconnection').matches('^$|autoconnect=false')"
    nudge: {ko: node2에서 nmcli device와 nmcli con을 확인합니다., en: Check nmcli device and nmcli con on node2.}
    diagnosis: *profile
    command:
      machine: node2
      type: >-
        nmcli con delete heartbeat;
        nmcli con add type ethernet ifname eth2 con-name heartbeat ipv4.method manual ipv4.addresses 192.168.110.120/24 && nmcli con up heartbeat
  - goal: links
    when: "!file('node1', '/etc/corosync/corosync.conf').contains('ring0_addr')"
    nudge: &status {ko: corosync-cfgtool -s로 링크마다 주소와 상태를 확인합니다., en: Check the address and state of each link with corosync-cfgtool -s.}
    diagnosis: {ko: 원래 있던 링크 0이 제거되었습니다. 링크는 두 개 모두 필요합니다., en: The original link 0 was removed. You need both links.}
    command: {machine: node1, type: pcs cluster link add node1=192.168.90.110 node2=192.168.90.120 options linknumber=0 && sleep 5}
  - goal: links
    when: file('node1', '/etc/corosync/corosync.conf').matches('ring[1-7]_addr')
    nudge: *status
    diagnosis:
      ko: 새 링크가 연결되지 않습니다. 실행 중에는 주소를 바꿀 수 없으므로 링크를 제거한 뒤 다시 추가합니다.
      en: The new link does not connect. Its addresses can't be changed while the cluster runs, so remove it and add it again.
    command: {machine: node1, type: "pcs cluster link remove $(grep -om1 'ring[1-7]' /etc/corosync/corosync.conf | cut -c5)"}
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
