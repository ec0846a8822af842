# The first exercise of the course: four fresh machines, three of which become a cluster.
id: cluster-lab
format: 2
exercise: ex01
title:
  ko: 클러스터 만들기
  en: Create the cluster cluster-lab
world: bare
machines: [node1, node2, node3, node4, host]

goals:
  - id: network
    level: required
    text:
      ko: node1~node3의 eth1이 internal 네트워크의 주소를 가집니다.
      en: eth1 of node1 to node3 has its address on the internal network.
    checks:
      - holds: "'192.168.90.110' in machines.node1.addresses.eth1"
        otherwise:
          ko: node1의 eth1에 192.168.90.110이 없습니다.
          en: eth1 of node1 doesn't have 192.168.90.110.
      - holds: "'192.168.90.120' in machines.node2.addresses.eth1"
        otherwise:
          ko: node2의 eth1에 192.168.90.120이 없습니다.
          en: eth1 of node2 doesn't have 192.168.90.120.
      - holds: "'192.168.90.130' in machines.node3.addresses.eth1"
        otherwise:
          ko: node3의 eth1에 192.168.90.130이 없습니다.
          en: eth1 of node3 doesn't have 192.168.90.130.

  - id: names
    level: extended
    text:
      ko: 각 노드의 호스트 이름이 정해지고, 모든 이름이 internal 주소로 풀립니다.
      en: Every node has its host name, and all the names resolve to internal addresses.
    checks:
      - holds: >-
          machines.node1.hostname == 'node1.example.com' && machines.node2.hostname == 'node2.example.com'
          && machines.node3.hostname == 'node3.example.com'
        otherwise:
          ko: 호스트 이름이 nodeN.example.com이 아닌 노드가 있습니다.
          en: Some node's host name isn't nodeN.example.com.
      - probe: {machine: node1, run: "getent hosts node1.example.com node2.example.com node3.example.com | awk '{print $1}' | paste -sd ' '", shows: '^192\.168\.90\.110 192\.168\.90\.120 192\.168\.90\.130$'}
        otherwise:
          ko: node1의 /etc/hosts가 세 이름을 모두 풀지 못합니다.
          en: /etc/hosts on node1 doesn't resolve all three names.
      - probe: {machine: node2, run: "getent hosts node1.example.com node2.example.com node3.example.com | awk '{print $1}' | paste -sd ' '", shows: '^192\.168\.90\.110 192\.168\.90\.120 192\.168\.90\.130$'}
        otherwise:
          ko: node2의 /etc/hosts가 세 이름을 모두 풀지 못합니다.
          en: /etc/hosts on node2 doesn't resolve all three names.
      - probe: {machine: node3, run: "getent hosts node1.example.com node2.example.com node3.example.com | awk '{print $1}' | paste -sd ' '", shows: '^192\.168\.90\.110 192\.168\.90\.120 192\.168\.90\.130$'}
        otherwise:
          ko: node3의 /etc/hosts가 세 이름을 모두 풀지 못합니다.
          en: /etc/hosts on node3 doesn't resolve all three names.

  - id: keys
    level: required
    text:
      ko: node1에서 세 노드에 암호 없이 키로 접속합니다.
      en: From node1, a key opens all three nodes without a password.
    checks:
      - probe: {machine: node1, run: test -s /root/.ssh/id_rsa || test -s /root/.ssh/id_ed25519 || test -s /root/.ssh/id_ecdsa}
        otherwise:
          ko: node1에 아직 SSH 키가 없습니다.
          en: node1 has no SSH key yet.
      - probe: {machine: node1, run: 'for i in 1 2 3; do ssh -o BatchMode=yes -o StrictHostKeyChecking=no root@node$i.example.com true || exit 1; done'}
        otherwise:
          ko: 키로 접속할 수 없는 노드가 있습니다.
          en: Some node can't be reached with the key.

  - id: password
    level: required
    text:
      ko: 세 노드에서 hacluster의 암호가 centos입니다.
      en: hacluster's password is centos on all three nodes.
    checks:
      - holds: "'pcs' in machines.node1.packages && 'pcs' in machines.node2.packages && 'pcs' in machines.node3.packages"
        otherwise:
          ko: pcs가 설치되지 않은 노드가 있어 hacluster 사용자도 아직 없습니다.
          en: Some node has no pcs yet, and so no user hacluster either.
      - holds: password('node1', 'hacluster', 'centos') && password('node2', 'hacluster', 'centos') && password('node3', 'hacluster', 'centos')
        otherwise:
          ko: hacluster의 암호가 centos가 아닌 노드가 있습니다.
          en: On some node hacluster's password isn't centos.

  - id: cluster
    level: required
    text:
      ko: node1, node2, node3만으로 된 클러스터가 하나 있습니다.
      en: There is one cluster of exactly node1, node2 and node3.
    checks:
      - holds: machines.node1.cluster.configured
        otherwise:
          ko: node1에 아직 클러스터 설정이 없습니다.
          en: node1 has no cluster configuration yet.
      - holds: machines.node1.cluster.nodes == ['node1.example.com', 'node2.example.com', 'node3.example.com']
        otherwise:
          ko: 클러스터의 노드가 node1, node2, node3과 다릅니다.
          en: The cluster's nodes aren't node1, node2 and node3.
      - holds: >-
          machines.node2.cluster.name == machines.node1.cluster.name && machines.node3.cluster.name == machines.node1.cluster.name
          && machines.node2.cluster.nodes == machines.node1.cluster.nodes && machines.node3.cluster.nodes == machines.node1.cluster.nodes
        otherwise:
          ko: 세 노드의 corosync.conf가 서로 다릅니다.
          en: The nodes' corosync.conf files differ.

  - id: online
    level: required
    text:
      ko: 세 노드가 모두 Online이고 정족수가 있습니다.
      en: All three nodes are Online, and the partition has quorum.
    settling: >-
      machines.node1.cluster.running && machines.node2.cluster.running && machines.node3.cluster.running
      && machines.node1.units.pacemaker.active
    checks:
      - holds: machines.node1.cluster.running && machines.node2.cluster.running && machines.node3.cluster.running
        otherwise:
          ko: corosync가 실행되지 않는 노드가 있습니다.
          en: corosync isn't running on some node.
      - holds: machines.node1.cluster.quorate && size(machines.node1.cluster.members) == 3
        otherwise:
          ko: 세 노드가 아직 한 멤버십을 이루지 않았습니다.
          en: The three nodes don't form one membership yet.
      - holds: size(machines.node1.cluster.online) == 3
        otherwise:
          ko: 아직 Online이 아닌 노드가 있습니다. DC를 정하는 데 20초쯤 걸립니다.
          en: Some node isn't Online yet. Choosing a DC takes some 20 seconds.

  - id: link
    level: required
    text:
      ko: corosync가 eth1(internal)로 통신합니다.
      en: corosync talks over eth1, the internal network.
    checks:
      - holds: >-
          machines.node1.cluster.running && size(machines.node1.cluster.link0) == 3
          && machines.node1.cluster.link0.all(name, machines.node1.cluster.link0[name].startsWith('192.168.90.'))
        otherwise:
          ko: 링크 0의 주소가 192.168.90.0/24에 있지 않습니다.
          en: The addresses of link 0 aren't in 192.168.90.0/24.

  - id: boot
    level: required
    text:
      ko: pcsd와 클러스터가 부팅할 때 시작하고, 방화벽 규칙이 영구적입니다.
      en: pcsd and the cluster start at boot, and the firewall rule is permanent.
    checks:
      - holds: machines.node1.units.pcsd.enabled && machines.node2.units.pcsd.enabled && machines.node3.units.pcsd.enabled
        otherwise:
          ko: pcsd가 부팅할 때 시작하지 않는 노드가 있습니다.
          en: On some node pcsd doesn't start at boot.
      - holds: >-
          machines.node1.units.corosync.enabled && machines.node2.units.corosync.enabled && machines.node3.units.corosync.enabled
          && machines.node1.units.pacemaker.enabled && machines.node2.units.pacemaker.enabled && machines.node3.units.pacemaker.enabled
        otherwise:
          ko: 클러스터가 부팅할 때 시작하지 않는 노드가 있습니다.
          en: On some node the cluster doesn't start at boot.
      - holds: >-
          machines.node1.units.firewalld.enabled && machines.node2.units.firewalld.enabled && machines.node3.units.firewalld.enabled
          && 'high-availability' in machines.node1.firewall.permanent && 'high-availability' in machines.node2.firewall.permanent
          && 'high-availability' in machines.node3.firewall.permanent
        otherwise:
          ko: high-availability 서비스가 영구 방화벽 규칙에 없는 노드가 있습니다.
          en: On some node the permanent firewall rules lack the service high-availability.

hints:
  - goal: network
    when: "!('192.168.90.110' in machines.node1.addresses.eth1) && file('node1', '/etc/NetworkManager/system-connections/eth1.nmconnection') != ''"
    nudge: {ko: node1에 연결 eth1이 있지만 주소가 다르거나 켜지지 않았습니다., en: 'node1 has a connection eth1, but with another address, or it isn''t up.'}
    diagnosis: {ko: nmcli con add를 다시 입력하면 같은 이름의 연결이 하나 더 생깁니다. 있는 것은 nmcli con mod로 고칩니다., en: Another nmcli con add would make a second connection of that name. nmcli con mod changes the one that is there.}
    command: {machine: node1, type: nmcli con mod eth1 ipv4.addresses 192.168.90.110/24 ipv4.never-default yes ipv4.method manual connection.autoconnect yes && nmcli con up eth1}
  - goal: network
    when: "!('192.168.90.110' in machines.node1.addresses.eth1)"
    nudge: {ko: node1의 네트워크 카드를 살펴봅니다. ip -br addr가 한눈에 보여 줍니다., en: Look at node1's network cards; ip -br addr shows them at a glance.}
    diagnosis: {ko: node1의 eth1에 192.168.90.110/24가 필요합니다., en: eth1 of node1 needs 192.168.90.110/24.}
    command: {machine: node1, type: nmcli con add con-name eth1 ipv4.addresses 192.168.90.110/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1 && nmcli con up eth1}
  - goal: network
    when: "!('192.168.90.120' in machines.node2.addresses.eth1) && file('node2', '/etc/NetworkManager/system-connections/eth1.nmconnection') != ''"
    nudge: {ko: node2에 연결 eth1이 있지만 주소가 다르거나 켜지지 않았습니다., en: 'node2 has a connection eth1, but with another address, or it isn''t up.'}
    diagnosis: {ko: nmcli con add를 다시 입력하면 같은 이름의 연결이 하나 더 생깁니다. 있는 것은 nmcli con mod로 고칩니다., en: Another nmcli con add would make a second connection of that name. nmcli con mod changes the one that is there.}
    command: {machine: node2, type: nmcli con mod eth1 ipv4.addresses 192.168.90.120/24 ipv4.never-default yes ipv4.method manual connection.autoconnect yes && nmcli con up eth1}
  - goal: network
    when: "!('192.168.90.120' in machines.node2.addresses.eth1)"
    nudge: {ko: node1은 되었습니다. node2는 어떻습니까?, en: node1 is done. What about node2?}
    diagnosis: {ko: node2의 eth1에 192.168.90.120/24가 필요합니다., en: eth1 of node2 needs 192.168.90.120/24.}
    command: {machine: node2, type: nmcli con add con-name eth1 ipv4.addresses 192.168.90.120/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1 && nmcli con up eth1}
  - goal: network
    when: "!('192.168.90.130' in machines.node3.addresses.eth1) && file('node3', '/etc/NetworkManager/system-connections/eth1.nmconnection') != ''"
    nudge: {ko: node3에 연결 eth1이 있지만 주소가 다르거나 켜지지 않았습니다., en: 'node3 has a connection eth1, but with another address, or it isn''t up.'}
    diagnosis: {ko: nmcli con add를 다시 입력하면 같은 이름의 연결이 하나 더 생깁니다. 있는 것은 nmcli con mod로 고칩니다., en: Another nmcli con add would make a second connection of that name. nmcli con mod changes the one that is there.}
    command: {machine: node3, type: nmcli con mod eth1 ipv4.addresses 192.168.90.130/24 ipv4.never-default yes ipv4.method manual connection.autoconnect yes && nmcli con up eth1}
  - goal: network
    when: "!('192.168.90.130' in machines.node3.addresses.eth1)"
    nudge: {ko: 노드가 하나 남았습니다., en: One node is left.}
    diagnosis: {ko: node3의 eth1에 192.168.90.130/24가 필요합니다., en: eth1 of node3 needs 192.168.90.130/24.}
    command: {machine: node3, type: nmcli con add con-name eth1 ipv4.addresses 192.168.90.130/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1 && nmcli con up eth1}

  - goal: names
    when: machines.node1.hostname != 'node1.example.com'
    nudge: {ko: node1의 프롬프트가 무엇을 보여 줍니까?, en: What does node1's prompt show?}
    diagnosis: {ko: node1의 호스트 이름이 아직 정해지지 않았습니다. hostnamectl이 정합니다., en: 'The host name of node1 isn''t set yet; hostnamectl sets it.'}
    command: {machine: node1, type: hostnamectl set-hostname node1.example.com}
  - goal: names
    when: machines.node2.hostname != 'node2.example.com'
    nudge: {ko: node2의 프롬프트가 무엇을 보여 줍니까?, en: What does node2's prompt show?}
    diagnosis: {ko: node2의 호스트 이름이 아직 정해지지 않았습니다. hostnamectl이 정합니다., en: 'The host name of node2 isn''t set yet; hostnamectl sets it.'}
    command: {machine: node2, type: hostnamectl set-hostname node2.example.com}
  - goal: names
    when: machines.node3.hostname != 'node3.example.com'
    nudge: {ko: node3의 프롬프트가 무엇을 보여 줍니까?, en: What does node3's prompt show?}
    diagnosis: {ko: node3의 호스트 이름이 아직 정해지지 않았습니다. hostnamectl이 정합니다., en: 'The host name of node3 isn''t set yet; hostnamectl sets it.'}
    command: {machine: node3, type: hostnamectl set-hostname node3.example.com}
  - goal: names
    when: "!['1', '2', '3'].all(i, file('node1', '/etc/hosts').matches('(^|\\n)192[.]168[.]90[.]1' + i + '0[ \\t]+([^\\n]*[ \\t])?node' + i + '[.]example[.]com'))"
    nudge: {ko: node1에서 getent hosts node2.example.com이 무엇을 답하는지 봅니다., en: See what getent hosts node2.example.com answers on node1.}
    diagnosis: &hosts-file {ko: 'DNS 서버가 없으므로 이름은 각 노드의 /etc/hosts에 있어야 합니다. 틀린 줄이 남지 않게 파일을 새로 씁니다.', en: 'There is no DNS server, so the names must stand in /etc/hosts of every node. The file is written anew, so that no wrong line stays.'}
    command:
      machine: node1
      type: &hosts |-
        cat <<EOF > /etc/hosts
        127.0.0.1 localhost
        192.168.90.110 node1.example.com node1
        192.168.90.120 node2.example.com node2
        192.168.90.130 node3.example.com node3
        192.168.90.140 node4.example.com node4 storage cli
        EOF
  - goal: names
    when: "!['1', '2', '3'].all(i, file('node2', '/etc/hosts').matches('(^|\\n)192[.]168[.]90[.]1' + i + '0[ \\t]+([^\\n]*[ \\t])?node' + i + '[.]example[.]com'))"
    nudge: {ko: node2에서 getent hosts node2.example.com이 무엇을 답하는지 봅니다., en: See what getent hosts node2.example.com answers on node2.}
    diagnosis: *hosts-file
    command: {machine: node2, type: *hosts}
  - goal: names
    when: "!['1', '2', '3'].all(i, file('node3', '/etc/hosts').matches('(^|\\n)192[.]168[.]90[.]1' + i + '0[ \\t]+([^\\n]*[ \\t])?node' + i + '[.]example[.]com'))"
    nudge: {ko: node3에서 getent hosts node2.example.com이 무엇을 답하는지 봅니다., en: See what getent hosts node2.example.com answers on node3.}
    diagnosis: *hosts-file
    command: {machine: node3, type: *hosts}

  - goal: keys
    when: "!['id_rsa', 'id_ed25519', 'id_ecdsa'].exists(key, file('node1', '/root/.ssh/' + key) != '')"
    nudge: {ko: node1에서 ssh root@node2.example.com true를 해 봅니다. 암호를 묻습니다., en: 'Try ssh root@node2.example.com true on node1: it asks for a password.'}
    diagnosis: {ko: 키를 만들고 세 노드에 복사해야 합니다. 키를 만들 때는 -f로 파일을 줍니다., en: A key must be made and copied to all three nodes. Name the file with -f.}
    command: {machine: node1, type: ssh-keygen -t rsa -N "" -f ~/.ssh/id_rsa}
  - goal: keys
    when: "!('sshpass' in machines.node1.packages)"
    nudge: {ko: 키는 만들었습니다. 받는 쪽은 어떻습니까?, en: The key is made. What about the receiving side?}
    diagnosis: {ko: 키를 세 노드에 복사합니다. sshpass는 ssh가 물을 암호를 대신 넣어 주는 도구입니다., en: 'The key is copied to all three nodes. sshpass is a tool that gives ssh the password it asks for.'}
    command: {machine: node1, type: dnf -y install sshpass}
  - goal: keys
    when: >-
      ['node1', 'node2', 'node3'].exists(n, file('node1', '/root/.ssh/known_hosts').contains(n + '.example.com ssh-ed25519')
      && !file('node1', '/root/.ssh/known_hosts').contains(n + '.example.com ' + file(n, '/etc/ssh/ssh_host_ed25519_key.pub')))
    nudge: {ko: 'node1에서 세 노드에 ssh로 접속해 봅니다. HOST IDENTIFICATION HAS CHANGED라고 합니까?', en: 'Try ssh from node1 to all three nodes. Does it say HOST IDENTIFICATION HAS CHANGED?'}
    diagnosis: {ko: 그 이름이 전에는 다른 기계를 가리켰습니다. ssh가 기억하는 옛 키를 지웁니다., en: That name once meant another machine. Remove the old key that ssh remembers.}
    command: {machine: node1, type: 'for i in node{1..3}; do ssh-keygen -R $i.example.com; done'}
  - goal: keys
    when: "['1', '2', '3'].all(i, file('node1', '/etc/hosts').matches('(^|\\n)192[.]168[.]90[.]1' + i + '0[ \\t]+([^\\n]*[ \\t])?node' + i + '[.]example[.]com'))"
    nudge: {ko: 키는 만들었습니다. 받는 쪽은 어떻습니까?, en: The key is made. What about the receiving side?}
    diagnosis: {ko: 공개키가 각 노드의 /root/.ssh/authorized_keys에 들어가야 합니다. ssh-copy-id가 그 일을 합니다., en: The public key belongs in /root/.ssh/authorized_keys of every node; ssh-copy-id puts it there.}
    command: {machine: node1, type: 'for i in node{1..3}; do sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no root@$i.example.com; done'}

  - goal: password
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && !['node1', 'node2', 'node3'].all(n, 'pcs' in machines[n].packages)
    nudge: {ko: 'id hacluster를 각 노드에서 해 봅니다.', en: 'Try id hacluster on each node.'}
    diagnosis: {ko: 'hacluster는 pcs 패키지가 만듭니다. 패키지는 기본으로 꺼져 있는 highavailability 저장소에 있습니다.', en: 'The package pcs makes hacluster. It is in the repository highavailability, which is disabled by default.'}
    command: &packages {machine: node1, type: 'for i in node{1..3}; do ssh root@$i.example.com ''dnf --enablerepo=highavailability -y install pacemaker pcs''; done'}
  - goal: password
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].all(n, 'pcs' in machines[n].packages)
    nudge: {ko: '세 노드에서 같은 암호여야 합니다.', en: 'It must be the same password on all three nodes.'}
    diagnosis: {ko: 'passwd --stdin은 묻지 않고 암호를 바꿉니다. node1에서 세 노드에 차례로 합니다.', en: 'passwd --stdin changes a password without asking. node1 does it on all three, one after the other.'}
    command: {machine: node1, type: 'for i in node{1..3}; do ssh root@$i.example.com ''echo centos | passwd --stdin hacluster''; done'}

  - goal: cluster
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].all(n, password(n, 'hacluster', 'centos')) && ['node1', 'node2', 'node3'].exists(n, !machines[n].units.pcsd.active)
    nudge: {ko: '각 노드에서 systemctl status pcsd를 봅니다.', en: 'Look at systemctl status pcsd on each node.'}
    diagnosis: {ko: 'pcs는 각 노드의 pcsd에게 일을 시킵니다. 실행되지 않는 노드가 있습니다.', en: 'pcs has its work done by pcsd on each node. On some node it doesn''t run.'}
    command: &pcsd {machine: node1, type: 'for i in node{1..3}; do ssh root@$i.example.com ''systemctl enable --now pcsd''; done'}
  - goal: cluster
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].all(n, password(n, 'hacluster', 'centos')) && ['node1', 'node2', 'node3'].exists(n, machines[n].firewall.running && !('high-availability' in machines[n].firewall.runtime))
    nudge: {ko: 'pcsd는 실행되는데 다른 노드에서 닿지 않습니다. 사이에 무엇이 있습니까?', en: 'pcsd runs, and the other nodes can''t reach it. What stands between them?'}
    diagnosis: {ko: '방화벽입니다. firewalld가 실행되면 high-availability 서비스를 열어야 pcsd(2224번 포트)와 corosync가 통합니다.', en: 'The firewall. Where firewalld runs, the service high-availability must be open for pcsd (port 2224) and corosync.'}
    command: &open {machine: node1, type: 'for i in node{1..3}; do ssh root@$i.example.com ''firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent''; done'}
  - goal: cluster
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].all(n, password(n, 'hacluster', 'centos')) && machines.node1.cluster.configured
    nudge: {ko: 'pcs cluster config가 어느 노드들을 보여 줍니까?', en: 'Which nodes does pcs cluster config show?'}
    diagnosis: {ko: '있는 클러스터의 노드가 다릅니다. 지우고 새로 만듭니다.', en: 'The cluster that is there has other nodes. Destroy it and make it again.'}
    command: &destroy {machine: node1, type: 'pcs cluster destroy --all'}
  - goal: cluster
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].all(n, password(n, 'hacluster', 'centos')) && !['1', '2', '3'].all(i, file('node1', '/var/lib/pcsd/known-hosts').contains('node' + i + '.example.com'))
    nudge: {ko: 'pcs가 다른 노드와 이야기하려면 먼저 인증해야 합니다.', en: 'Before pcs can talk to other nodes it must authenticate.'}
    diagnosis: {ko: 'pcs host auth는 hacluster의 암호로 한 번만 합니다. addr=는 internal 주소를 씁니다.', en: 'pcs host auth does it once, with the password of hacluster. addr= gives the internal addresses.'}
    command: {machine: node1, type: 'pcs host auth -u hacluster -p centos node1.example.com addr=192.168.90.110 node2.example.com addr=192.168.90.120 node3.example.com addr=192.168.90.130'}
  - goal: cluster
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].all(n, password(n, 'hacluster', 'centos')) && (machines.node2.cluster.configured || machines.node3.cluster.configured)
    nudge: {ko: 'node2나 node3에 다른 클러스터의 설정이 남아 있습니다.', en: 'node2 or node3 still has the configuration of another cluster.'}
    diagnosis: {ko: 'pcs cluster setup은 그런 노드를 거절합니다. --force는 남은 설정을 지우고 만듭니다.', en: 'pcs cluster setup refuses such nodes. With --force it replaces what is left there.'}
    command: {machine: node1, type: 'pcs cluster setup cluster-lab node1.example.com addr=192.168.90.110 node2.example.com addr=192.168.90.120 node3.example.com addr=192.168.90.130 --enable --start --wait=90 --force'}
  - goal: cluster
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].all(n, password(n, 'hacluster', 'centos'))
    nudge: {ko: '노드들이 서로를 압니다. 이제 묶을 차례입니다.', en: 'The nodes know each other. Now they are joined.'}
    diagnosis: {ko: 'pcs cluster setup이 corosync.conf를 만들어 세 노드에 나누어 줍니다. node4에서 입력하면 node4에는 설정이 생기지 않습니다.', en: 'pcs cluster setup writes corosync.conf and gives it to all three nodes. Typed on node4, it leaves node4 itself without one.'}
    command: {machine: node1, type: 'pcs cluster setup cluster-lab node1.example.com addr=192.168.90.110 node2.example.com addr=192.168.90.120 node3.example.com addr=192.168.90.130 --enable --start --wait=90'}

  - goal: online
    when: >-
      machines.node1.cluster.configured && machines.node1.cluster.nodes == ['node1.example.com', 'node2.example.com', 'node3.example.com'] && ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].exists(n, machines[n].firewall.running && !('high-availability' in machines[n].firewall.runtime))
    nudge: {ko: 'corosync-cfgtool -s가 다른 노드를 disconnected로 보여 줍니까?', en: 'Does corosync-cfgtool -s show the other nodes as disconnected?'}
    diagnosis: {ko: '방화벽이 corosync를 막고 있습니다.', en: 'The firewall keeps corosync out.'}
    command: *open
  - goal: online
    when: >-
      machines.node1.cluster.configured && machines.node1.cluster.nodes == ['node1.example.com', 'node2.example.com', 'node3.example.com']
    nudge: {ko: 'pcs cluster status가 무엇이라고 합니까?', en: 'What does pcs cluster status say?'}
    diagnosis: {ko: '설정만 하고 시작하지 않으면 아무것도 실행되지 않습니다.', en: 'Set up but not started, nothing runs.'}
    command: {machine: node1, type: 'pcs cluster start --all --wait=90'}

  - goal: link
    when: >-
      machines.node1.cluster.running && size(machines.node1.cluster.link0) == 3
    nudge: {ko: 'corosync-cfgtool -s가 어느 주소를 보여 줍니까?', en: 'Which addresses does corosync-cfgtool -s show?'}
    diagnosis: {ko: '주소를 주지 않고 만들면 이름이 풀리는 주소를 씁니다. 지우고 addr=와 함께 다시 만듭니다.', en: 'Without addr= the name decides. Destroy the cluster and make it again with addr=.'}
    command: *destroy

  - goal: boot
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].all(n, 'pcs' in machines[n].packages) && ['node1', 'node2', 'node3'].exists(n, !machines[n].units.firewalld.enabled || !machines[n].firewall.running)
    nudge: {ko: '지금 되는 것과 재부팅한 뒤에도 되는 것은 다릅니다. 방화벽은 어떻습니까?', en: 'Working now isn''t working after a reboot. How about the firewall?'}
    diagnosis: {ko: 'firewalld가 세 노드에서 부팅할 때 시작해야 합니다.', en: 'firewalld must start at boot on all three nodes.'}
    command: {machine: node1, type: 'for i in node{1..3}; do ssh root@$i.example.com ''dnf -y install firewalld && systemctl enable --now firewalld && firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent''; done'}
  - goal: boot
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].all(n, 'pcs' in machines[n].packages) && ['node1', 'node2', 'node3'].exists(n, !('high-availability' in machines[n].firewall.permanent))
    nudge: {ko: 'firewall-cmd --list-services와 firewall-cmd --permanent --list-services를 견주어 봅니다.', en: 'Compare firewall-cmd --list-services with firewall-cmd --permanent --list-services.'}
    diagnosis: {ko: '지금만 열려 있습니다. 다음 reload나 재부팅 뒤에는 닫힙니다.', en: 'It is open for now, and closed after the next reload or reboot.'}
    command: *open
  - goal: boot
    when: >-
      ['node1', 'node2', 'node3'].all(n, file(n, '/root/.ssh/authorized_keys') != '') && ['node1', 'node2', 'node3'].all(n, 'pcs' in machines[n].packages) && ['node1', 'node2', 'node3'].exists(n, !machines[n].units.pcsd.enabled)
    nudge: {ko: 'systemctl is-enabled pcsd를 세 노드에서 봅니다.', en: 'Look at systemctl is-enabled pcsd on all three nodes.'}
    diagnosis: {ko: 'start는 지금, enable은 부팅할 때입니다. enable --now는 둘 다 합니다.', en: 'start is for now, enable for the next boot; enable --now does both.'}
    command: *pcsd
  - goal: boot
    when: >-
      machines.node1.cluster.configured
    nudge: {ko: 'systemctl is-enabled corosync pacemaker를 세 노드에서 봅니다.', en: 'Look at systemctl is-enabled corosync pacemaker on all three nodes.'}
    diagnosis: {ko: 'pcs cluster enable --all이 모든 노드에서 corosync와 pacemaker를 켭니다.', en: 'pcs cluster enable --all enables corosync and pacemaker on every node.'}
    command: {machine: node1, type: 'pcs cluster enable --all'}

exam:
  - id: node2-power
    title: {ko: node2의 전원이 30초 동안 꺼집니다., en: node2 loses its power for 30 seconds.}
    do: [{powerOff: node2}, {wait: 30}, {powerOn: node2}]
    always:
      holds: machines.node1.cluster.quorate && machines.node3.cluster.quorate
      text: {ko: node1과 node3이 정족수를 지킵니다., en: node1 and node3 keep quorum.}
    expect:
      - within: 120
        holds: size(machines.node1.cluster.online) == 3
        text: {ko: 명령 없이 node2가 다시 Online이 됩니다., en: 'Without a command, node2 is Online again.'}
  - id: node3-cut
    title: {ko: node3의 eth1이 끊어집니다., en: eth1 of node3 is cut.}
    do: [{unplug: node3 eth1}]
    expect:
      - within: 15
        holds: machines.node1.cluster.quorate && machines.node2.cluster.quorate && size(machines.node1.cluster.members) == 2
        text: {ko: node1과 node2가 정족수를 가지고 계속합니다., en: node1 and node2 go on with quorum.}
      - within: 15
        holds: '!machines.node3.cluster.quorate'
        text: {ko: node3이 정족수를 잃습니다., en: node3 loses quorum.}

symptoms:
  - {at: start, machine: node1, run: pcs status, shows: 'pcs: command not found'}
  - {at: end, machine: node1, run: pcs cluster status, shows: 'partition with quorum'}
