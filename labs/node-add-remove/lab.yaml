# The second exercise: node4 joins, and node3 leaves and rejoins.
id: node-add-remove
exercise: ex02
title:
  ko: 노드 추가와 제거
  en: Add and remove a node
duration: 20
subject: cluster
difficulty: beginner
world: bare
after: cluster-lab
machines: [node1, node2, node3, node4, host]

# Fencing comes later in the course.
tolerated: [no-fence-device, not-fenceable, fencing-disabled]

goals:
  - id: node4-ready
    text:
      ko: node4에 internal 주소와 호스트 이름이 설정되어 있고, 방화벽이 열려 있으며, pcsd가 실행 중입니다.
      en: node4 has its internal address and host name, its firewall is open, and pcsd is running there.
    checks:
      - holds: "'192.168.90.140/24' in machines.node4.cidrs.eth1"
        otherwise: {ko: node4의 eth1에 192.168.90.140/24 주소가 없습니다., en: eth1 of node4 does not have the address 192.168.90.140/24.}
      - holds: machines.node4.hostname == 'node4.example.com'
        otherwise: {ko: node4의 호스트 이름이 node4.example.com이 아닙니다., en: The host name of node4 is not node4.example.com.}
      - holds: machines.node4.units.pcsd.active && machines.node4.units.pcsd.enabled
        otherwise: {ko: node4에서 pcsd가 실행 중이 아니거나 부팅할 때 시작되지 않습니다., en: pcsd is not both running and enabled on node4.}
      - holds: machines.node4.units.firewalld.active && machines.node4.units.firewalld.enabled
        otherwise: {ko: node4에서 firewalld가 지금 또는 재부팅 뒤에 실행되지 않습니다., en: firewalld is not both running and enabled on node4.}
      - admits: {machine: node4, from: 192.168.90.110, port: 2224}
        otherwise: {ko: node4의 방화벽이 지금 또는 재부팅 뒤에 클러스터 통신을 막습니다., en: 'The firewall of node4 blocks cluster traffic, now or after a reboot.'}

  - id: node4-member
    text:
      ko: node4가 클러스터의 멤버이고, node4에서도 클러스터 상태를 볼 수 있습니다.
      en: node4 is a member, and the cluster can be seen from node4.
    settling: machines.node4.cluster.running && machines.node4.units.pacemaker.active && size(machines.node1.cluster.nodes) > 2 && size(machines.node4.cluster.nodes) > 2
    checks:
      - holds: machines.node4.cluster.configured
        otherwise:
          ko: node4에 클러스터 설정이 없습니다. 노드 추가 명령은 기존 멤버에서 실행합니다.
          en: node4 has no cluster configuration. Run the command that adds a node on an existing member.
      - holds: machines.node1.cluster.nodes.exists(name, name.startsWith('node4'))
        otherwise: {ko: node4가 다른 클러스터에 속해 있습니다., en: node4 belongs to a different cluster.}
      - holds: machines.node4.cluster.quorate && machines.node4.cluster.online.exists(name, name.startsWith('node4'))
        otherwise: {ko: node4가 아직 Online이 아닙니다., en: node4 is not online yet.}

  - id: node3-removed
    text:
      ko: node3을 클러스터에서 한 번 제거했습니다.
      en: node3 has been removed from the cluster once.
    latched: true
    checks:
      - holds: machines.node1.cluster.configured && !machines.node1.cluster.nodes.exists(name, name.startsWith('node3'))
        otherwise: {ko: node3이 아직 corosync.conf에 있습니다. 중지하는 것만으로는 제거되지 않습니다., en: node3 is still in corosync.conf. Stopping a node does not remove it.}
      - holds: '!machines.node3.cluster.configured'
        otherwise: {ko: node3에 클러스터 설정 파일이 남아 있습니다., en: node3 still has its cluster configuration.}
      - holds: >-
          !machines.node3.cluster.running && machines.node1.cluster.running
          && machines.all(m, !machines[m].cluster.link0.exists(name, name.startsWith('node3')))
        otherwise:
          ko: 설정 파일만 바뀌었고, 실행 중인 클러스터에서는 node3이 빠지지 않았습니다.
          en: Only the files have changed. The running cluster hasn't let node3 go.

  - id: four-nodes
    text:
      ko: 네 노드가 모두 Online이고, 부팅할 때 클러스터가 시작됩니다.
      en: All four nodes are online and start the cluster at boot.
    settling: machines.node3.units.pacemaker.active && machines.node4.units.pacemaker.active && size(machines.node1.cluster.online) < size(machines.node1.cluster.nodes)
    checks:
      - each: &nodes [node1, node2, node3, node4]
        holds: machines.node1.cluster.nodes.exists(name, name.startsWith('$node'))
        otherwise: {ko: $node 노드가 클러스터에 속해 있지 않습니다., en: $node is not a node of the cluster.}
      - each: *nodes
        holds: machines.node1.cluster.online.exists(name, name.startsWith('$node') && !(name in machines.node1.cluster.standby))
        otherwise: {ko: $node 노드가 Online이 아닙니다., en: $node is not online.}
      - each: *nodes
        holds: machines.$node.units.pacemaker.enabled
        otherwise: {ko: $node 노드가 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster does not start at boot on $node.}

  - id: votes
    text:
      ko: 쿼럼 계산에 네 표가 사용됩니다.
      en: Quorum is calculated from four votes.
    settling: machines.node3.cluster.running && machines.node4.cluster.running && size(machines.node1.cluster.members) < size(machines.node1.cluster.nodes)
    checks:
      - holds: machines.node1.cluster.expectedVotes == 4 && machines.node1.cluster.votes == 4
        otherwise: {ko: Expected votes 또는 Total votes가 4가 아닙니다., en: Expected votes and Total votes are not both 4.}
      - holds: >-
          !file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*quorum_votes:\s*[02-9]')
        otherwise:
          ko: 투표 수가 1이 아닌 노드가 있습니다.
          en: Not every node has exactly one vote.

  - id: quorum
    guard: true
    text:
      ko: 노드를 바꾸는 동안 클러스터가 한 번도 쿼럼을 잃지 않습니다.
      en: The cluster never loses quorum while its nodes change.
    checks:
      # A partition with quorum has one of the two nodes that stay, and a cluster that node4 makes for itself has neither.
      - always: machines.node1.cluster.quorate || machines.node2.cluster.quorate
        otherwise: {ko: 쿼럼을 가진 노드가 하나도 없었습니다., en: No node had quorum.}

hints:
  - goal: node4-ready
    when: "!('192.168.90.140/24' in machines.node4.cidrs.eth1) && file('node4', '/etc/NetworkManager/system-connections/eth1.nmconnection') != ''"
    nudge: {ko: node4에서 nmcli con show eth1의 주소와 상태를 확인합니다., en: Check the address and state in nmcli con show eth1 on node4.}
    diagnosis:
      ko: nmcli con add는 같은 이름의 프로필을 또 만들므로, 기존 프로필을 고칩니다.
      en: nmcli con add would make a second profile of that name, so change the existing one.
    command:
      machine: node4
      type: |-
        nmcli con mod eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual connection.autoconnect yes connection.interface-name eth1 &&
        nmcli con up eth1
  - goal: node4-ready
    when: "!('192.168.90.140/24' in machines.node4.cidrs.eth1)"
    nudge: {ko: node4에서 ip -br addr로 네트워크 인터페이스를 확인합니다., en: List the network interfaces of node4 with ip -br addr.}
    diagnosis: {ko: node4의 eth1에 192.168.90.140/24 주소를 설정해야 합니다., en: eth1 of node4 needs the address 192.168.90.140/24.}
    command:
      machine: node4
      type: |-
        nmcli con add con-name eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1 &&
        nmcli con up eth1
  - goal: node4-ready
    when: machines.node4.hostname != 'node4.example.com'
    nudge: {ko: node4에서 hostname 명령은 어떤 이름을 출력합니까?, en: Which name does the command hostname print on node4?}
    diagnosis: {ko: 호스트 이름은 hostnamectl로 설정합니다., en: Set the host name with hostnamectl.}
    command: {machine: node4, type: hostnamectl set-hostname node4.example.com}
  - goal: node4-ready
    when: "!['pcs', 'pacemaker', 'firewalld'].all(name, name in machines.node4.packages)"
    nudge: {ko: 다른 노드에는 어떤 패키지를 설치했습니까?, en: Which packages did the other nodes need?}
    diagnosis:
      ko: node4에는 firewalld와, highavailability 저장소의 pacemaker와 pcs가 필요합니다.
      en: node4 needs firewalld, and pacemaker and pcs from the highavailability repository.
    command: {machine: node4, type: dnf --enablerepo=highavailability -y install pacemaker pcs firewalld}
  - goal: node4-ready
    when: "!machines.node4.units.firewalld.active || !machines.node4.units.firewalld.enabled || !allows('node4', '192.168.90.110', 2224)"
    nudge: {ko: node4에서 firewall-cmd --permanent --list-services를 확인합니다., en: Check firewall-cmd --permanent --list-services on node4.}
    diagnosis: {ko: 방화벽을 활성화하고 high-availability 서비스를 영구 규칙에 추가합니다., en: 'Enable the firewall, and add the service high-availability to its permanent rules.'}
    command: {machine: node4, type: systemctl enable --now firewalld && firewall-cmd --permanent --add-service=high-availability && firewall-cmd --reload}
  - goal: node4-ready
    when: "!machines.node4.units.pcsd.enabled || !machines.node4.units.pcsd.active"
    nudge: {ko: node4에서 systemctl status pcsd를 확인합니다., en: Check systemctl status pcsd on node4.}
    diagnosis: {ko: 다른 노드의 pcs는 node4의 pcsd와 통신합니다. 지금도 재부팅 후에도 실행되어야 합니다., en: 'pcs on the other nodes talks to pcsd on node4, so it must run now and after every boot.'}
    command: {machine: node4, type: systemctl enable --now pcsd}

  - goal: node4-member
    when: machines.node4.units.pcsd.active && !machines.node4.cluster.configured && !password('node4', 'hacluster', 'centos')
    nudge: {ko: pcs host auth는 어느 계정의 암호를 사용합니까?, en: Whose password does pcs host auth use?}
    diagnosis:
      ko: 계정은 노드마다 따로 있으므로 node4에서도 hacluster의 암호를 설정합니다.
      en: Each node has its own accounts, so set the password of hacluster on node4 too.
    command: {machine: node4, type: echo centos | passwd --stdin hacluster}
  - goal: node4-member
    when: machines.node4.cluster.configured && !machines.node1.cluster.nodes.exists(name, name.startsWith('node4'))
    nudge: {ko: node4에 /etc/corosync/corosync.conf가 있습니까?, en: Does node4 have an /etc/corosync/corosync.conf?}
    diagnosis: {ko: 다른 클러스터의 설정이 남은 노드는 추가할 수 없습니다., en: A node that has the configuration of another cluster can't be added.}
    command: {machine: node4, type: pcs cluster destroy}
  - goal: node4-member
    when: machines.node4.units.pcsd.active && !machines.node1.cluster.nodes.exists(name, name.startsWith('node4'))
    nudge: {ko: 노드 추가 명령은 어느 노드에서 실행해야 합니까?, en: On which node do you run the command that adds a node?}
    diagnosis: {ko: 기존 멤버에서 node4에 인증한 다음 추가합니다., en: 'On an existing member, authenticate to node4 and then add it.'}
    command:
      machine: node1
      type: |-
        pcs host auth -u hacluster -p centos node4.example.com addr=192.168.90.140 &&
        pcs cluster node add node4.example.com addr=192.168.90.140 --enable --start --wait=60
  - goal: node4-member
    when: machines.node4.cluster.configured && !file('node4', '/etc/corosync/corosync.conf').contains('192.168.90.140')
    nudge: {ko: pcs cluster config에서 node4의 링크 주소를 확인합니다., en: Check the link address of node4 in pcs cluster config.}
    diagnosis:
      ko: node4의 링크 주소가 192.168.90.140이 아니므로, 노드를 제거하고 다시 추가합니다.
      en: The link address of node4 isn't 192.168.90.140, so remove the node and add it again.
    command: {machine: node1, type: pcs cluster node remove node4.example.com --force}
  - goal: node4-member
    when: machines.node4.cluster.configured && !machines.node4.units.pacemaker.active
    nudge: &status {ko: pcs cluster status에서 각 노드의 상태를 확인합니다., en: Check the state of each node in pcs cluster status.}
    diagnosis: &stopped {ko: 노드를 추가한 뒤에는 그 노드에서 클러스터를 시작해야 합니다., en: 'After a node is added, the cluster must be started on it.'}
    command: &start {machine: node1, type: pcs cluster start --all --wait=60}

  - goal: node3-removed
    when: machines.node1.cluster.nodes.exists(name, name.startsWith('node3'))
    nudge: {ko: pcs cluster stop과 pcs cluster node remove는 다릅니다., en: pcs cluster stop is not the same as pcs cluster node remove.}
    diagnosis: {ko: 노드를 제거하면 그 노드의 설정이 삭제되고 나머지 노드의 corosync.conf에서도 빠집니다., en: Removing a node deletes its configuration and takes it out of corosync.conf on the others.}
    command: {machine: node1, type: pcs cluster node remove node3.example.com}
  - goal: node3-removed
    when: machines.node3.cluster.configured
    nudge: {ko: node3에 /etc/corosync/corosync.conf가 남아 있습니까?, en: Does node3 still have an /etc/corosync/corosync.conf?}
    diagnosis: {ko: 다른 노드에서는 제거되었지만 node3에는 설정이 남아 있습니다., en: 'The other nodes have removed node3, but its own configuration remains.'}
    command: {machine: node3, type: pcs cluster destroy}
  - goal: node3-removed
    when: machines.node3.cluster.running
    nudge: {ko: node3에서 corosync가 아직 실행 중입니까?, en: Does corosync still run on node3?}
    diagnosis: {ko: 설정 파일을 지워도 데몬은 계속 실행됩니다., en: A daemon goes on running when its file is gone.}
    command: {machine: node3, type: systemctl stop pacemaker corosync}
  - goal: node3-removed
    when: machines.node1.cluster.link0.exists(name, name.startsWith('node3'))
    nudge: {ko: corosync-cmapctl nodelist를 확인합니다., en: Check corosync-cmapctl nodelist.}
    diagnosis: {ko: 바꾼 파일은 모든 노드에 복사하고 다시 읽어야 적용됩니다., en: 'A changed file counts once every node has it, and has reloaded it.'}
    command: {machine: node1, type: pcs cluster sync; pcs cluster reload corosync}

  - goal: four-nodes
    when: "!machines.node1.cluster.nodes.exists(name, name.startsWith('node3'))"
    nudge: {ko: node3을 다시 추가할 차례입니다., en: Now add node3 again.}
    diagnosis: {ko: --enable을 붙여야 재부팅 후에도 클러스터에 복귀합니다., en: 'With --enable, it also rejoins after a reboot.'}
    command: {machine: node1, type: pcs cluster node add node3.example.com addr=192.168.90.130 --enable --start --wait=60}
  - goal: four-nodes
    when: >-
      machines.node3.cluster.configured
      && !file('node3', '/etc/corosync/corosync.conf').matches(r'ring0_addr: (192\.168\.90\.130|node3)')
    nudge: {ko: pcs cluster config에서 node3의 링크 주소를 확인합니다., en: Check the link address of node3 in pcs cluster config.}
    diagnosis: {ko: node3의 링크 주소가 192.168.90.130이 아닙니다. 제거한 뒤 다시 추가합니다., en: 'The link address of node3 is not 192.168.90.130. Remove the node, then add it again.'}
    command: {machine: node1, type: pcs cluster node remove node3.example.com --force}
  - goal: four-nodes
    when: size(machines.node1.cluster.standby) > 0
    nudge: *status
    diagnosis: {ko: standby 상태인 노드는 리소스를 실행하지 않습니다., en: A node in standby runs no resources.}
    command: {machine: node1, type: pcs node unstandby --all}
  - goal: four-nodes
    when: "['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].cluster.configured && !machines[n].units.pacemaker.active)"
    nudge: *status
    diagnosis: *stopped
    command: *start
  - goal: four-nodes
    when: "['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].cluster.configured && !machines[n].units.pacemaker.enabled)"
    nudge: {ko: 각 노드에서 systemctl is-enabled corosync pacemaker를 확인합니다., en: Check systemctl is-enabled corosync pacemaker on each node.}
    diagnosis: {ko: 지금은 실행 중이지만 재부팅하면 클러스터가 시작되지 않는 노드가 있습니다., en: 'The cluster is running now, but it would not start on every node after a reboot.'}
    command: {machine: node1, type: pcs cluster enable --all}

  - goal: votes
    when: size(machines.node1.cluster.online) == 4
    nudge: {ko: corosync-quorumtool -s를 확인합니다., en: Check corosync-quorumtool -s.}
    diagnosis: {ko: 노드마다 한 표이므로 기대 표 수는 4여야 합니다., en: 'Each node has one vote, so four votes should be expected.'}
    command: {machine: node1, type: pcs quorum expected-votes 4}

  - goal: quorum
    nudge: {ko: 노드를 빼거나 중지한 뒤에 몇 표가 남았습니까?, en: How many votes were left after you removed or stopped a node?}
    diagnosis:
      ko: 노드는 한 번에 하나씩만 바꾸고, 쿼럼을 잃었다면 그 전으로 되돌립니다.
      en: Change one node at a time, and go back to before any loss of quorum.
    command: {machine: node1, type: pcs quorum status}
  - goal: node4-reboot
    each: [node4]
    when: >-
      '$node' in machines && machines.$node.running && 'eth1' in machines.$node.cidrs && size(machines.$node.cidrs.eth1) == 1
      && ['/etc/NetworkManager/system-connections', '/etc/sysconfig/network-scripts'].all(folder, !files('$node', folder).contains(machines.$node.addresses.eth1[0]))
    nudge: {ko: $node에서 nmcli con 출력을 확인합니다., en: Check nmcli con on $node.}
    diagnosis:
      ko: eth1의 주소가 어느 연결 프로필에도 없어 재부팅하면 사라질 수 있습니다.
      en: No connection profile has the address of eth1, so a reboot can lose it.
    command:
      machine: $node
      type: nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses fact(machines.$node.cidrs.eth1[0]) ipv4.never-default yes
  - goal: node4-reboot
    each: [node4]
    when: >-
      '$node' in machines
      && file('$node', '/etc/NetworkManager/system-connections/eth1.nmconnection').contains('autoconnect=false')
    nudge: {ko: $node에서 nmcli con show eth1 출력을 확인합니다., en: Check nmcli con show eth1 on $node.}
    diagnosis:
      ko: autoconnect가 꺼져 있어 부팅할 때 이 프로필이 활성화되지 않습니다.
      en: With autoconnect off, this profile isn't activated at boot.
    command: {machine: $node, type: nmcli con mod eth1 connection.autoconnect yes}
  - goal: node4-reboot
    each: [node4]
    when: >-
      '$node' in machines && machines.$node.hostname == '$node.example.com'
      && !file('$node', '/etc/hostname').contains('$node.example.com')
    nudge: {ko: $node의 /etc/hostname을 읽어 봅니다., en: Read /etc/hostname on $node.}
    diagnosis: {ko: 재부팅한 뒤에는 정적 호스트 이름만 남습니다., en: Only the static host name survives a reboot.}
    command: {machine: $node, type: hostnamectl set-hostname $node.example.com}
  - goal: [node3-off, node4-reboot, weaknesses]
    each: [node1, node2, node3, node4]
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent))
      || machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 영구 설정에 없는 규칙이 있어 재부팅하면 사라집니다., en: "A rule isn't permanent, so a reboot loses it."}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: [node3-off, weaknesses]
    when: same(option('no-quorum-policy'), 'ignore')
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: no-quorum-policy가 ignore이면 쿼럼을 잃은 쪽도 리소스를 실행합니다.
      en: With no-quorum-policy=ignore, a side without quorum runs resources too.
    command: {machine: node1, type: pcs property set no-quorum-policy=stop}
  - goal: node3-off
    nudge: {ko: 노드 하나가 빠지면 몇 표가 남습니까?, en: How many votes are left without one node?}
    diagnosis:
      ko: 남은 노드들이 서로 통신하고, Expected votes의 과반을 가져야 합니다.
      en: The remaining nodes must reach each other, and hold more than half of the expected votes.
    command: {machine: node1, type: pcs quorum status}
  - goal: node4-reboot
    nudge: {ko: node4의 설정 가운데 재부팅하면 사라지는 것은 무엇입니까?, en: Which of node4's settings does a reboot lose?}
    diagnosis:
      ko: node4의 주소와 호스트 이름, 방화벽 규칙이 영구적이고, 서비스가 enable되어 있어야 합니다.
      en: The address, host name and firewall rules of node4 must be permanent, and the services enabled.
    command: {machine: node4, type: nmcli con; firewall-cmd --permanent --list-all}

promises:
  - id: node3-off
    keepsQuorum: true
    under: [power-off]
    within: 30
  - id: node4-reboot
    keepsGoals: [node4-ready, four-nodes, votes]
    under: [restart]

symptoms:
  - {at: start, machine: node4, run: pcs cluster status, shows: 'pcs: command not found'}
  - {at: end, machine: node4, run: pcs cluster status, shows: 'node4\.example\.com'}
