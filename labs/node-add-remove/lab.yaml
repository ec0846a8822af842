# The second exercise: node4 joins, node3 leaves and comes back.
id: node-add-remove
format: 2
exercise: ex02
title:
  ko: 노드 추가와 제거
  en: Add and remove a node
world: bare
after: cluster-lab
machines: [node1, node2, node3, node4, host]

goals:
  - id: node4-ready
    level: required
    text:
      ko: node4에 internal 주소와 이름이 있고, pcsd가 실행됩니다.
      en: node4 has its internal address and its name, and pcsd runs there.
    checks:
      - holds: "'192.168.90.140' in machines.node4.addresses.eth1"
        otherwise:
          ko: node4의 eth1에 192.168.90.140이 없습니다.
          en: eth1 of node4 doesn't have 192.168.90.140.
      - holds: machines.node4.hostname == 'node4.example.com'
        otherwise:
          ko: node4의 호스트 이름이 node4.example.com이 아닙니다.
          en: node4's host name isn't node4.example.com.
      - holds: machines.node4.units.pcsd.active && machines.node4.units.pcsd.enabled
        otherwise:
          ko: node4에서 pcsd가 실행되지 않거나 부팅할 때 시작하지 않습니다.
          en: pcsd doesn't run on node4, or doesn't start at boot.
      - holds: machines.node4.units.firewalld.enabled && 'high-availability' in machines.node4.firewall.permanent
        otherwise:
          ko: node4의 영구 방화벽 규칙에 high-availability가 없습니다.
          en: The permanent firewall rules of node4 lack high-availability.

  - id: node4-member
    level: required
    text:
      ko: node4가 클러스터의 노드이고, node4에서 클러스터가 조회됩니다.
      en: node4 is a member, and the cluster can be seen from node4.
    settling: machines.node4.cluster.running && machines.node4.units.pacemaker.active
    checks:
      - holds: machines.node4.cluster.configured && 'node4.example.com' in machines.node4.cluster.nodes
        otherwise:
          ko: node4에 클러스터 설정이 없습니다. 노드를 더하는 명령은 클러스터의 노드에서 입력합니다.
          en: node4 has no cluster configuration. The command that adds a node is typed on a member.
      - holds: "'node4.example.com' in machines.node1.cluster.nodes"
        otherwise:
          ko: node4는 다른 클러스터의 노드입니다. node1의 클러스터는 node4를 모릅니다.
          en: node4 is in another cluster; that of node1 doesn't know it.
      - holds: "'node4.example.com' in machines.node4.cluster.online"
        otherwise:
          ko: node4가 아직 Online이 아닙니다.
          en: node4 isn't Online yet.

  - id: node3-removed
    level: required
    text:
      ko: node3이 클러스터에서 제거된 때가 있었습니다.
      en: There was a moment when node3 had been removed.
    latched: true
    checks:
      - holds: machines.node1.cluster.configured && !('node3.example.com' in machines.node1.cluster.nodes)
        otherwise:
          ko: node3이 아직 corosync.conf에 있습니다. 멈추는 것은 제거하는 것이 아닙니다.
          en: node3 is still in corosync.conf. Stopping isn't removing.
      - holds: '!machines.node3.cluster.configured'
        otherwise:
          ko: node3에 클러스터 파일이 남아 있습니다.
          en: Cluster files are left on node3.

  - id: four-nodes
    level: required
    text:
      ko: 네 노드가 모두 Online이고 부팅할 때 시작합니다.
      en: All four nodes are Online and start at boot.
    settling: machines.node3.cluster.running && machines.node3.units.pacemaker.active && machines.node4.cluster.running
    checks:
      - holds: size(machines.node1.cluster.nodes) == 4
        otherwise:
          ko: 클러스터의 노드가 네 개가 아닙니다.
          en: The cluster doesn't have four nodes.
      - holds: size(machines.node1.cluster.online) == 4
        otherwise:
          ko: Online이 아닌 노드가 있습니다.
          en: Some node isn't Online.
      - holds: >-
          machines.node3.units.corosync.enabled && machines.node3.units.pacemaker.enabled
          && machines.node4.units.corosync.enabled && machines.node4.units.pacemaker.enabled
        otherwise:
          ko: node3이나 node4에서 클러스터가 부팅할 때 시작하지 않습니다.
          en: On node3 or node4 the cluster doesn't start at boot.

  - id: votes
    level: required
    text:
      ko: 정족수가 네 표를 셉니다.
      en: Quorum counts four votes.
    settling: machines.node3.cluster.running && machines.node4.cluster.running
    checks:
      - holds: machines.node1.cluster.expectedVotes == 4 && machines.node1.cluster.votes == 4
        otherwise:
          ko: 기대하는 표나 모인 표가 4가 아닙니다.
          en: Expected or total votes aren't 4.

hints:
  - goal: node4-ready
    when: "!('192.168.90.140' in machines.node4.addresses.eth1) && file('node4', '/etc/NetworkManager/system-connections/eth1.nmconnection') != ''"
    nudge: {ko: node4에 연결 eth1이 있지만 주소가 다르거나 켜지지 않았습니다., en: 'node4 has a connection eth1, but with another address, or it isn''t up.'}
    diagnosis: {ko: nmcli con add를 다시 입력하면 같은 이름의 연결이 하나 더 생깁니다. 있는 것은 nmcli con mod로 고칩니다., en: Another nmcli con add would make a second connection of that name. nmcli con mod changes the one that is there.}
    command: {machine: node4, type: nmcli con mod eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual connection.autoconnect yes && nmcli con up eth1}
  - goal: node4-ready
    when: "!('192.168.90.140' in machines.node4.addresses.eth1)"
    nudge: {ko: node4는 아직 새로 설치한 그대로입니다., en: node4 is still freshly installed.}
    diagnosis: {ko: node4의 eth1에 192.168.90.140/24가 필요합니다., en: eth1 of node4 needs 192.168.90.140/24.}
    command: {machine: node4, type: nmcli con add con-name eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1 && nmcli con up eth1}
  - goal: node4-ready
    when: >-
      machines.node4.hostname != 'node4.example.com'
    nudge: {ko: 'node4의 프롬프트가 무엇을 보여 줍니까?', en: 'What does node4''s prompt show?'}
    diagnosis: {ko: '호스트 이름이 정해지지 않았습니다.', en: 'The host name isn''t set.'}
    command: {machine: node4, type: 'hostnamectl set-hostname node4.example.com'}
  - goal: node4-ready
    when: >-
      !('pcs' in machines.node4.packages) || !('pacemaker' in machines.node4.packages) || !('firewalld' in machines.node4.packages)
    nudge: {ko: 'node1~node3에서 한 준비를 떠올려 봅니다.', en: 'Remember what node1 to node3 needed.'}
    diagnosis: {ko: 'pcs, pacemaker, firewalld가 필요합니다. 앞의 둘은 highavailability 저장소에 있습니다.', en: 'pcs, pacemaker and firewalld are needed; the first two are in the repository highavailability.'}
    command: {machine: node4, type: 'dnf --enablerepo=highavailability -y install pacemaker pcs firewalld'}
  - goal: node4-ready
    when: >-
      !machines.node4.units.firewalld.enabled || !machines.node4.units.firewalld.active || !('high-availability' in machines.node4.firewall.permanent)
    nudge: {ko: 'node4에서 firewall-cmd --permanent --list-services를 봅니다.', en: 'Look at firewall-cmd --permanent --list-services on node4.'}
    diagnosis: {ko: '방화벽을 켜고 high-availability 서비스를 영구 규칙에 넣습니다.', en: 'Enable the firewall, and put the service high-availability into its permanent rules.'}
    command: {machine: node4, type: 'systemctl enable --now firewalld && firewall-cmd --permanent --add-service=high-availability && firewall-cmd --reload'}
  - goal: node4-ready
    when: >-
      !machines.node4.units.pcsd.enabled || !machines.node4.units.pcsd.active
    nudge: {ko: 'node4에서 systemctl status pcsd를 봅니다.', en: 'Look at systemctl status pcsd on node4.'}
    diagnosis: {ko: '다른 노드의 pcs는 node4의 pcsd에게 말을 겁니다. 지금도, 다음 부팅 뒤에도 실행되어야 합니다.', en: 'pcs on the other nodes talks to pcsd on node4. It must run now, and after the next boot.'}
    command: {machine: node4, type: 'systemctl enable --now pcsd'}

  - goal: node4-member
    when: >-
      machines.node4.units.pcsd.active && '192.168.90.140' in machines.node4.addresses.eth1 && machines.node4.firewall.running && !('high-availability' in machines.node4.firewall.runtime)
    nudge: {ko: 'node4에서 firewall-cmd --list-services를 봅니다.', en: 'Look at firewall-cmd --list-services on node4.'}
    diagnosis: {ko: '영구 규칙은 reload한 뒤에 듣습니다.', en: 'Permanent rules take effect after a reload.'}
    command: {machine: node4, type: 'firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent'}
  - goal: node4-member
    when: >-
      machines.node4.units.pcsd.active && '192.168.90.140' in machines.node4.addresses.eth1 && !password('node4', 'hacluster', 'centos')
    nudge: {ko: 'pcs host auth는 누구의 암호를 씁니까?', en: 'Whose password does pcs host auth use?'}
    diagnosis: {ko: 'node4의 hacluster에는 아직 암호가 없습니다. 계정은 노드마다 따로입니다.', en: 'hacluster has no such password on node4 yet. Accounts are each node''s own.'}
    command: {machine: node4, type: 'echo centos | passwd --stdin hacluster'}
  - goal: node4-member
    when: >-
      machines.node4.units.pcsd.active && '192.168.90.140' in machines.node4.addresses.eth1 && machines.node4.cluster.configured && !('node4.example.com' in machines.node1.cluster.nodes)
    nudge: {ko: 'node4에 /etc/corosync/corosync.conf가 있습니까?', en: 'Is there an /etc/corosync/corosync.conf on node4?'}
    diagnosis: {ko: 'node4에 다른 클러스터의 설정이 남아 있어서 받아들여지지 않습니다.', en: 'node4 has the configuration of another cluster, and so it isn''t taken in.'}
    command: {machine: node4, type: 'pcs cluster destroy'}
  - goal: node4-member
    when: >-
      machines.node4.units.pcsd.active && '192.168.90.140' in machines.node4.addresses.eth1 && !('node4.example.com' in machines.node1.cluster.nodes) && !file('node1', '/var/lib/pcsd/known-hosts').contains('node4.example.com')
    nudge: {ko: '노드를 더하는 명령은 어느 노드에서 입력합니까?', en: 'On which node is the adding typed?'}
    diagnosis: {ko: '클러스터의 노드에서 합니다. 그 노드가 먼저 node4를 인증해야 합니다.', en: 'On a member of the cluster, which must authenticate node4 first.'}
    command: {machine: node1, type: 'pcs host auth -u hacluster -p centos node4.example.com addr=192.168.90.140'}
  - goal: node4-member
    when: >-
      machines.node4.units.pcsd.active && '192.168.90.140' in machines.node4.addresses.eth1 && !('node4.example.com' in machines.node1.cluster.nodes)
    nudge: {ko: '노드를 더하는 명령은 어느 노드에서 입력합니까?', en: 'On which node is the adding typed?'}
    diagnosis: {ko: '클러스터의 노드에서 합니다. node1은 이미 node4를 압니다.', en: 'On a member of the cluster. node1 knows node4 already.'}
    command: {machine: node1, type: 'pcs cluster node add node4.example.com addr=192.168.90.140 --enable --start --wait=60'}
  - goal: node4-member
    when: >-
      machines.node4.units.pcsd.active && '192.168.90.140' in machines.node4.addresses.eth1
    nudge: {ko: 'pcs cluster status가 node4를 어떻게 보여 줍니까?', en: 'How does pcs cluster status show node4?'}
    diagnosis: {ko: 'node4는 클러스터의 노드지만 멈춰 있습니다.', en: 'node4 is a node of the cluster, and stopped.'}
    command: &start {machine: node1, type: 'pcs cluster start --all --wait=60'}

  - goal: node3-removed
    when: >-
      'node3.example.com' in machines.node1.cluster.nodes
    nudge: {ko: 'pcs cluster stop과 pcs cluster node remove는 다릅니다.', en: 'pcs cluster stop and pcs cluster node remove differ.'}
    diagnosis: {ko: '제거하면 node3의 클러스터 설정이 지워지고 다른 노드의 corosync.conf에서도 빠집니다.', en: 'Removing destroys node3''s configuration and takes it out of corosync.conf on the others.'}
    command: {machine: node1, type: 'pcs cluster node remove node3.example.com'}
  - goal: node3-removed
    when: >-
      machines.node3.cluster.configured
    nudge: {ko: 'node3에 /etc/corosync/corosync.conf가 남아 있습니까?', en: 'Is /etc/corosync/corosync.conf still on node3?'}
    diagnosis: {ko: '다른 노드들은 node3을 잊었지만 node3은 아직 모릅니다.', en: 'The others have forgotten node3, and node3 doesn''t know.'}
    command: {machine: node3, type: 'pcs cluster destroy'}

  - goal: four-nodes
    when: >-
      'node4.example.com' in machines.node1.cluster.nodes && !('node3.example.com' in machines.node1.cluster.nodes)
    nudge: {ko: 'node3을 다시 데려올 차례입니다.', en: 'Time to take node3 back.'}
    diagnosis: {ko: '--enable을 빼면 다음 재부팅 뒤에 돌아오지 않습니다.', en: 'Without --enable it is gone after the next reboot.'}
    command: {machine: node1, type: 'pcs cluster node add node3.example.com addr=192.168.90.130 --enable --start --wait=60'}
  - goal: four-nodes
    when: >-
      'node4.example.com' in machines.node1.cluster.nodes && size(machines.node1.cluster.online) < 4
    nudge: {ko: 'pcs cluster status가 어느 노드를 OFFLINE으로 보여 줍니까?', en: 'Which node does pcs cluster status show OFFLINE?'}
    diagnosis: {ko: '설정에는 있지만 멈춘 노드가 있습니다.', en: 'Some node is configured, and stopped.'}
    command: *start
  - goal: four-nodes
    when: >-
      'node4.example.com' in machines.node1.cluster.nodes
    nudge: {ko: 'systemctl is-enabled corosync pacemaker를 node3과 node4에서 봅니다.', en: 'Look at systemctl is-enabled corosync pacemaker on node3 and node4.'}
    diagnosis: {ko: '지금은 실행되지만 다음 부팅 뒤에는 멈춰 있습니다.', en: 'The cluster runs there now, and would be stopped after the next boot.'}
    command: {machine: node1, type: 'pcs cluster enable --all'}

  - goal: votes
    when: >-
      size(machines.node1.cluster.online) == 4
    nudge: {ko: 'corosync-quorumtool -s를 봅니다.', en: 'Look at corosync-quorumtool -s.'}
    diagnosis: {ko: '표는 노드마다 하나입니다. 네 노드가 모두 있으면 4를 기대해야 합니다.', en: 'Each node has one vote: with four nodes there, 4 are expected.'}
    command: {machine: node1, type: 'pcs quorum expected-votes 4'}

exam:
  - id: node3-off
    title: {ko: 다시 들어온 node3의 전원이 꺼집니다., en: 'node3, back again, loses its power.'}
    do: [{powerOff: node3}]
    always:
      holds: machines.node1.cluster.quorate && machines.node2.cluster.quorate && machines.node4.cluster.quorate
      text: {ko: 나머지 셋이 정족수를 지킵니다(4표 중 3표)., en: The other three keep quorum with 3 of 4 votes.}
    expect:
      - within: 30
        holds: size(machines.node1.cluster.members) == 3 && !('node3.example.com' in machines.node1.cluster.online)
        text: {ko: node3이 빠진 멤버십이 이루어집니다., en: A membership without node3 is formed.}
  - id: node4-reboot
    title: {ko: node4가 재부팅합니다., en: node4 reboots.}
    do: [{reboot: node4}, {wait: 10}]
    expect:
      - within: 120
        holds: "machines.node4.running && 'node4.example.com' in machines.node1.cluster.online && size(machines.node1.cluster.online) == 4"
        text: {ko: 명령 없이 node4가 다시 Online이 됩니다., en: 'Without a command, node4 is Online again.'}

symptoms:
  - {at: start, machine: node4, run: pcs cluster status, shows: 'pcs: command not found'}
  - {at: end, machine: node4, run: pcs cluster status, shows: 'node4\.example\.com'}
