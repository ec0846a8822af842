# The first exercise of the course: three of four fresh machines become a cluster.
id: cluster-lab
exercise: ex01
title:
  ko: 클러스터 만들기
  en: Create the cluster cluster-lab
duration: 40
subject: cluster
difficulty: beginner
world: bare
machines: [node1, node2, node3, node4, host]

# Fencing comes later in the course.
tolerated: [no-fence-device, not-fenceable, fencing-disabled]

goals:
  - id: network
    text:
      ko: node1부터 node3까지 eth1에 internal 네트워크의 주소가 있습니다.
      en: On node1 to node3, eth1 has an address on the internal network.
    checks:
      - holds: "'192.168.90.110/24' in machines.node1.cidrs.eth1"
        otherwise: {ko: node1의 eth1에 192.168.90.110/24 주소가 없습니다., en: eth1 of node1 does not have the address 192.168.90.110/24.}
      - holds: "'192.168.90.120/24' in machines.node2.cidrs.eth1"
        otherwise: {ko: node2의 eth1에 192.168.90.120/24 주소가 없습니다., en: eth1 of node2 does not have the address 192.168.90.120/24.}
      - holds: "'192.168.90.130/24' in machines.node3.cidrs.eth1"
        otherwise: {ko: node3의 eth1에 192.168.90.130/24 주소가 없습니다., en: eth1 of node3 does not have the address 192.168.90.130/24.}

  - id: names
    text:
      ko: 각 노드에 호스트 이름이 설정되어 있고, 세 이름이 모두 internal 주소로 해석됩니다.
      en: Every node has its host name, and all three names resolve to internal addresses.
    checks:
      - each: &nodes [node1, node2, node3]
        holds: machines.$node.hostname == '$node.example.com'
        otherwise: {ko: $node의 호스트 이름이 $node.example.com이 아닙니다., en: The host name of $node is not $node.example.com.}
      - each: *nodes
        holds: "['1', '2', '3'].all(i, resolves('$node', 'node' + i + '.example.com', '192.168.90.1' + i + '0'))"
        otherwise: {ko: $node에서 internal 주소로 해석되지 않는 노드 이름이 있습니다., en: 'On $node, not all three names resolve to their internal addresses.'}

  - id: keys
    text:
      ko: node1에서 세 노드 모두에 암호 없이 SSH 키로 로그인할 수 있습니다.
      en: From node1, you can log in to all three nodes with an SSH key instead of a password.
    checks:
      - each: *nodes
        holds: file('$node', '/root/.ssh/authorized_keys') != ''
        otherwise: {ko: $node에 root의 공개 키가 등록되어 있지 않습니다., en: No public key is authorized for root on $node.}
      - each: *nodes
        probe: {machine: node1, run: ssh -o BatchMode=yes -o StrictHostKeyChecking=no root@$node.example.com true}
        otherwise: {ko: node1에서 $node.example.com에 키로 로그인할 수 없습니다., en: node1 can't log in to $node.example.com with its key.}

  - id: password
    text:
      ko: 세 노드 모두에서 pcsd가 실행 중이고, hacluster의 암호는 centos입니다.
      en: pcsd is running on all three nodes, and the password of hacluster is centos.
    checks:
      - each: *nodes
        holds: "'pcs' in machines.$node.packages"
        otherwise: {ko: $node에 pcs가 설치되어 있지 않습니다., en: pcs is not installed on $node.}
      - each: *nodes
        holds: password('$node', 'hacluster', 'centos')
        otherwise: {ko: $node에서 hacluster의 암호가 centos가 아닙니다., en: 'On $node, the password of hacluster is not centos.'}
      - each: *nodes
        holds: machines.$node.units.pcsd.active
        otherwise: {ko: $node에서 pcsd가 실행되고 있지 않습니다., en: pcsd is not running on $node.}
      - each: [node2, node3]
        servedAt: {address: '$node.example.com:2224', from: node1}

  - id: cluster
    text:
      ko: node1, node2, node3만으로 구성된 클러스터가 하나 있습니다.
      en: There is one cluster of exactly node1, node2 and node3.
    checks:
      - holds: machines.node1.cluster.configured
        otherwise: {ko: node1에 아직 클러스터 설정이 없습니다., en: node1 has no cluster configuration yet.}
      - holds: size(machines.node1.cluster.nodes) == 3 && ['node1', 'node2', 'node3'].all(n, machines.node1.cluster.nodes.exists(name, name.startsWith(n)))
        otherwise: {ko: '클러스터의 노드가 node1, node2, node3이 아닙니다.', en: 'The nodes of the cluster are not node1, node2 and node3.'}
      - each: [node2, node3]
        holds: machines.$node.cluster.name == machines.node1.cluster.name && machines.$node.cluster.nodes == machines.node1.cluster.nodes
        otherwise: {ko: $node의 corosync.conf가 node1과 다릅니다., en: corosync.conf on $node differs from that on node1.}

  - id: online
    text:
      ko: 세 노드가 모두 Online이고, 파티션에 쿼럼이 있습니다.
      en: All three nodes are online, and the partition has quorum.
    settling: >-
      machines.node1.cluster.running && machines.node2.cluster.running && machines.node3.cluster.running
      && machines.node1.units.pacemaker.active && size(machines.node1.cluster.standby) == 0
    checks:
      - each: *nodes
        holds: machines.$node.cluster.running
        otherwise: {ko: $node에서 corosync가 실행되고 있지 않습니다., en: corosync is not running on $node.}
      - each: *nodes
        holds: machines.$node.cluster.quorate && size(machines.$node.cluster.members) == 3
        otherwise: {ko: $node에서 세 노드가 아직 모두 멤버로 보이지 않습니다., en: $node does not see all three nodes as members yet.}
      - each: *nodes
        holds: machines.node1.cluster.online.exists(name, name.startsWith('$node') && !(name in machines.node1.cluster.standby))
        otherwise: {ko: $node 노드가 아직 Online이 아닙니다. DC 선출에는 20초쯤 걸립니다., en: $node is not online yet. Electing a DC takes about 20 seconds.}

  - id: link
    text:
      ko: corosync가 eth1(internal 네트워크)로 통신합니다.
      en: corosync communicates over eth1, the internal network.
    checks:
      - holds: >-
          machines.node1.cluster.running && size(machines.node1.cluster.link0) == 3
          && machines.node1.cluster.link0.all(name, machines.node1.cluster.link0[name].startsWith('192.168.90.'))
        otherwise: {ko: 링크 0의 주소가 192.168.90.0/24에 속하지 않습니다., en: The addresses of link 0 are not in 192.168.90.0/24.}

  - id: boot
    text:
      ko: pcsd와 클러스터가 부팅할 때 시작되고, 방화벽 규칙이 영구적으로 저장되어 있습니다.
      en: pcsd and the cluster start at boot, and the firewall rule is permanent.
    checks:
      - each: *nodes
        holds: machines.$node.units.pcsd.enabled
        otherwise: {ko: $node 노드가 부팅할 때 pcsd가 시작되지 않습니다., en: pcsd is not enabled on $node.}
      - each: *nodes
        holds: machines.$node.units.firewalld.active && machines.$node.units.firewalld.enabled
        otherwise: {ko: $node에서 firewalld가 지금 또는 재부팅 뒤에 실행되지 않습니다., en: firewalld is not both running and enabled on $node.}
      - admits: {machine: node1, from: 192.168.90.120, port: 2224}
      - each: [node2, node3]
        admits: {machine: $node, from: 192.168.90.110, port: 2224}
      - each: *nodes
        holds: machines.$node.units.pacemaker.enabled
        otherwise: {ko: $node 노드가 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster does not start at boot on $node.}

hints:
  - goal: network
    when: "!('192.168.90.110/24' in machines.node1.cidrs.eth1) && file('node1', '/etc/NetworkManager/system-connections/eth1.nmconnection') != ''"
    nudge: {ko: node1에서 nmcli con show eth1의 주소와 상태를 확인합니다., en: Check the address and state in nmcli con show eth1 on node1.}
    diagnosis: &modify
      ko: nmcli con add는 같은 이름의 프로필을 또 만들므로, 기존 프로필을 고칩니다.
      en: nmcli con add would make a second profile of that name, so change the existing one.
    command:
      machine: node1
      type: |-
        nmcli con mod eth1 ipv4.addresses 192.168.90.110/24 ipv4.never-default yes ipv4.method manual connection.autoconnect yes connection.interface-name eth1 &&
        nmcli con up eth1
  - goal: network
    when: "!('192.168.90.110/24' in machines.node1.cidrs.eth1)"
    nudge: {ko: node1에서 ip -br addr로 네트워크 인터페이스를 확인합니다., en: List the network interfaces of node1 with ip -br addr.}
    diagnosis: {ko: node1의 eth1에 192.168.90.110/24 주소를 설정해야 합니다., en: eth1 of node1 needs the address 192.168.90.110/24.}
    command:
      machine: node1
      type: |-
        nmcli con add con-name eth1 ipv4.addresses 192.168.90.110/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1 &&
        nmcli con up eth1
  - goal: network
    when: "!('192.168.90.120/24' in machines.node2.cidrs.eth1) && file('node2', '/etc/NetworkManager/system-connections/eth1.nmconnection') != ''"
    nudge: {ko: node2에서 nmcli con show eth1의 주소와 상태를 확인합니다., en: Check the address and state in nmcli con show eth1 on node2.}
    diagnosis: *modify
    command:
      machine: node2
      type: |-
        nmcli con mod eth1 ipv4.addresses 192.168.90.120/24 ipv4.never-default yes ipv4.method manual connection.autoconnect yes connection.interface-name eth1 &&
        nmcli con up eth1
  - goal: network
    when: "!('192.168.90.120/24' in machines.node2.cidrs.eth1)"
    nudge: {ko: node2에서 ip -br addr로 네트워크 인터페이스를 확인합니다., en: List the network interfaces of node2 with ip -br addr.}
    diagnosis: {ko: node2의 eth1에 192.168.90.120/24 주소를 설정해야 합니다., en: eth1 of node2 needs the address 192.168.90.120/24.}
    command:
      machine: node2
      type: |-
        nmcli con add con-name eth1 ipv4.addresses 192.168.90.120/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1 &&
        nmcli con up eth1
  - goal: network
    when: "!('192.168.90.130/24' in machines.node3.cidrs.eth1) && file('node3', '/etc/NetworkManager/system-connections/eth1.nmconnection') != ''"
    nudge: {ko: node3에서 nmcli con show eth1의 주소와 상태를 확인합니다., en: Check the address and state in nmcli con show eth1 on node3.}
    diagnosis: *modify
    command:
      machine: node3
      type: |-
        nmcli con mod eth1 ipv4.addresses 192.168.90.130/24 ipv4.never-default yes ipv4.method manual connection.autoconnect yes connection.interface-name eth1 &&
        nmcli con up eth1
  - goal: network
    when: "!('192.168.90.130/24' in machines.node3.cidrs.eth1)"
    nudge: {ko: node3에서 ip -br addr로 네트워크 인터페이스를 확인합니다., en: List the network interfaces of node3 with ip -br addr.}
    diagnosis: {ko: node3의 eth1에 192.168.90.130/24 주소를 설정해야 합니다., en: eth1 of node3 needs the address 192.168.90.130/24.}
    command:
      machine: node3
      type: |-
        nmcli con add con-name eth1 ipv4.addresses 192.168.90.130/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1 &&
        nmcli con up eth1

  - goal: names
    each: *nodes
    when: machines.$node.hostname != '$node.example.com'
    nudge: {ko: $node에서 hostname 명령은 어떤 이름을 출력합니까?, en: Which name does the command hostname print on $node?}
    diagnosis: {ko: 호스트 이름은 hostnamectl로 설정합니다., en: Set the host name with hostnamectl.}
    command: {machine: $node, type: hostnamectl set-hostname $node.example.com}
  - goal: names
    each: *nodes
    when: "!['1', '2', '3'].all(i, resolves('$node', 'node' + i + '.example.com', '192.168.90.1' + i + '0'))"
    nudge: {ko: $node에서 getent hosts로 세 이름을 조회해 봅니다., en: Look up the three names with getent hosts on $node.}
    diagnosis:
      ko: DNS가 없으므로 노드마다 /etc/hosts에 이름이 있어야 하며, 이 명령은 그 파일을 새로 씁니다.
      en: Without DNS, each node needs the names in /etc/hosts, which this command rewrites.
    command:
      machine: $node
      type: |-
        cat <<EOF > /etc/hosts
        127.0.0.1 localhost
        192.168.90.110 node1.example.com node1
        192.168.90.120 node2.example.com node2
        192.168.90.130 node3.example.com node3
        192.168.90.140 node4.example.com node4 storage cli
        EOF

  - goal: keys
    when: "!['id_rsa', 'id_ed25519', 'id_ecdsa'].exists(key, file('node1', '/root/.ssh/' + key) != '')"
    nudge: {ko: node1에서 ls ~/.ssh를 실행해 봅니다., en: Run ls ~/.ssh on node1.}
    diagnosis: {ko: 먼저 키 쌍을 만듭니다. -f는 파일 이름을 지정합니다., en: Create a key pair first. -f names the file.}
    command: {machine: node1, type: ssh-keygen -t rsa -N "" -f ~/.ssh/id_rsa}
  - goal: keys
    when: "!('sshpass' in machines.node1.packages)"
    nudge: &copy {ko: node1에서 각 노드에 ssh로 로그인해 봅니다., en: "From node1, try to log in to each node with ssh."}
    diagnosis: {ko: sshpass는 ssh가 묻는 암호를 대신 입력해 줍니다., en: sshpass answers the password prompt of ssh for you.}
    command: {machine: node1, type: dnf -y install sshpass}
  - goal: keys
    each: *nodes
    when: >-
      file('node1', '/root/.ssh/known_hosts').contains('$node.example.com ssh-ed25519')
      && !file('node1', '/root/.ssh/known_hosts').contains('$node.example.com ' + file('$node', '/etc/ssh/ssh_host_ed25519_key.pub'))
    nudge: {ko: node1에서 ssh $node.example.com을 실행하고 경고를 읽어 봅니다., en: Run ssh $node.example.com on node1 and read the warning.}
    diagnosis: {ko: ssh가 $node의 이름에 대해 다른 머신의 호스트 키를 기억하고 있습니다. 그 키를 삭제합니다., en: ssh remembers the host key of another machine under the name of $node. Remove that key.}
    command: {machine: node1, type: ssh-keygen -R $node.example.com}
  - goal: keys
    nudge: *copy
    diagnosis: {ko: ssh-copy-id는 공개 키를 각 노드의 /root/.ssh/authorized_keys에 추가합니다., en: ssh-copy-id adds the public key to /root/.ssh/authorized_keys on each node.}
    command: {machine: node1, type: 'for i in node{1..3}; do sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no root@$i.example.com; done'}

  - goal: password
    each: *nodes
    when: "!('pcs' in machines.$node.packages)"
    nudge: {ko: $node에서 id hacluster를 실행해 봅니다., en: Run id hacluster on $node.}
    diagnosis:
      ko: hacluster 계정을 만드는 패키지는 기본적으로 꺼져 있는 highavailability 저장소에 있습니다.
      en: The packages, which create hacluster, are in the highavailability repository, which is off by default.
    command: {machine: $node, type: dnf --enablerepo=highavailability -y install pacemaker pcs}
  - goal: password
    each: *nodes
    when: "!password('$node', 'hacluster', 'centos') || !machines.$node.units.pcsd.active"
    nudge: {ko: $node에서 hacluster의 암호와 systemctl status pcsd를 확인합니다., en: 'On $node, check the password of hacluster and systemctl status pcsd.'}
    diagnosis: {ko: pcs는 각 노드의 pcsd에 hacluster 계정으로 로그인하여 작업을 맡깁니다., en: pcs logs in to pcsd on each node as hacluster and has it do the work.}
    command: {machine: $node, type: echo centos | passwd --stdin hacluster && systemctl enable --now pcsd}

  - goal: cluster
    when: machines.node1.cluster.configured
    nudge: {ko: 각 노드의 pcs cluster config에 어떤 이름과 노드가 나옵니까?, en: Which name and nodes does pcs cluster config show on each node?}
    diagnosis:
      ko: 클러스터는 정확히 이 세 노드로 이루어져야 하므로, 지금 구성을 삭제하고 다시 만듭니다.
      en: The cluster must have exactly these three nodes, so destroy this one and set it up again.
    command: &destroy {machine: node1, type: pcs cluster destroy --all}
  - goal: cluster
    each: [node2, node3]
    when: machines.$node.cluster.configured
    nudge: {ko: $node에 /etc/corosync/corosync.conf가 남아 있습니까?, en: Does $node still have an /etc/corosync/corosync.conf?}
    diagnosis: {ko: pcs cluster setup은 다른 클러스터의 설정이 남은 노드를 거부합니다., en: pcs cluster setup refuses a node that has the configuration of another cluster.}
    command: {machine: $node, type: pcs cluster destroy}
  - goal: cluster
    when: "['node1', 'node2', 'node3'].all(n, machines[n].units.pcsd.active)"
    nudge: {ko: pcs는 먼저 각 노드에 인증해야 합니다., en: pcs has to authenticate to the nodes first.}
    diagnosis:
      ko: 인증한 뒤 pcs cluster setup을 실행하며, addr=로 내부 주소를 고릅니다.
      en: Authenticate, and then run pcs cluster setup, where addr= selects the internal addresses.
    command:
      machine: node1
      type: |-
        pcs host auth -u hacluster -p centos node1.example.com addr=192.168.90.110 node2.example.com addr=192.168.90.120 node3.example.com addr=192.168.90.130 &&
        pcs cluster setup cluster-lab node1.example.com addr=192.168.90.110 node2.example.com addr=192.168.90.120 node3.example.com addr=192.168.90.130 --enable --start --wait=90

  - goal: online
    when: size(machines.node1.cluster.standby) > 0
    nudge: &status {ko: pcs cluster status를 확인합니다., en: Check pcs cluster status.}
    diagnosis: {ko: standby 상태인 노드는 리소스를 실행하지 않습니다., en: A node in standby runs no resources.}
    command: {machine: node1, type: pcs node unstandby --all}
  - goal: online
    each: *nodes
    when: >-
      file('$node', '/etc/corosync/corosync.conf').matches(r'ring0_addr: *\d')
      && !machines.$node.addresses.eth1.exists(address, file('$node', '/etc/corosync/corosync.conf').contains(address))
    nudge: {ko: $node의 eth1 주소를 corosync.conf의 ring0_addr와 비교합니다., en: Compare the address of eth1 on $node with ring0_addr in corosync.conf.}
    diagnosis:
      ko: corosync.conf에 $node의 eth1 주소가 없으므로, 클러스터를 삭제하고 다시 만듭니다.
      en: corosync.conf lacks the address of eth1 on $node, so destroy the cluster and set it up again.
    command: *destroy
  - goal: online
    when: machines.node1.cluster.configured && ['node1', 'node2', 'node3'].exists(n, !machines[n].units.pacemaker.active)
    nudge: *status
    diagnosis: {ko: 클러스터는 구성되었지만 시작되지 않은 노드가 있습니다., en: The cluster is configured but not started on every node.}
    command: {machine: node1, type: pcs cluster start --all --wait=90}

  - goal: link
    when: machines.node1.cluster.running
    nudge: {ko: corosync-cfgtool -s에 어떤 주소가 나옵니까?, en: Which addresses does corosync-cfgtool -s show?}
    diagnosis:
      ko: 링크 주소는 클러스터를 만들 때 addr=로 정하므로, 삭제하고 다시 만듭니다.
      en: addr= sets the link addresses at setup, so destroy the cluster and set it up again.
    command: *destroy

  - goal: boot
    each: *nodes
    when: >-
      machines.$node.units.firewalld.active && machines.$node.units.firewalld.enabled
      && 'high-availability' in machines.$node.firewall.runtime && !('high-availability' in machines.$node.firewall.permanent)
    nudge: {ko: $node에서 firewall-cmd --permanent --list-services 출력을 확인합니다., en: Check firewall-cmd --permanent --list-services on $node.}
    diagnosis: {ko: 영구 규칙으로 저장하지 않은 규칙은 재부팅하면 사라집니다., en: A rule that is not permanent is lost at the next reboot.}
    command: {machine: $node, type: firewall-cmd --permanent --add-service=high-availability}
  - goal: boot
    each: *nodes
    when: "'pcs' in machines.$node.packages && !(machines.$node.units.firewalld.active && machines.$node.units.firewalld.enabled && allows('$node', '$node' == 'node1' ? '192.168.90.120' : '192.168.90.110', 2224))"
    nudge: {ko: $node에서 systemctl is-enabled firewalld와 firewall-cmd --permanent --list-services를 확인합니다., en: 'On $node, check systemctl is-enabled firewalld and firewall-cmd --permanent --list-services.'}
    diagnosis: {ko: firewalld가 부팅할 때 시작되어야 합니다. 영구 규칙으로 저장하지 않은 규칙은 재부팅하면 사라집니다., en: 'firewalld must start at boot, and a rule that is not permanent is lost at the next reboot.'}
    command:
      machine: $node
      type: |-
        dnf -y install firewalld &&
        systemctl enable --now firewalld &&
        firewall-cmd --permanent --add-service=high-availability &&
        firewall-cmd --reload
  - goal: boot
    each: *nodes
    when: machines.$node.units.pcsd.active && !machines.$node.units.pcsd.enabled
    nudge: {ko: $node에서 systemctl is-enabled pcsd를 확인합니다., en: Check systemctl is-enabled pcsd on $node.}
    diagnosis: {ko: start는 지금 시작하고 enable은 부팅할 때 시작합니다., en: 'start runs a service now, and enable runs it at boot.'}
    command: {machine: $node, type: systemctl enable pcsd}
  - goal: boot
    when: machines.node1.cluster.configured
    nudge: {ko: pcs status의 Daemon Status를 확인합니다., en: Check the Daemon Status in pcs status.}
    diagnosis: {ko: pcs cluster enable --all은 모든 노드에서 corosync와 pacemaker의 자동 시작을 설정합니다., en: pcs cluster enable --all enables corosync and pacemaker on every node.}
    command: {machine: node1, type: pcs cluster enable --all}

  - goal: cold-restart
    each: [node1, node2, node3]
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
  - goal: cold-restart
    each: [node1, node2, node3]
    when: >-
      '$node' in machines
      && file('$node', '/etc/NetworkManager/system-connections/eth1.nmconnection').contains('autoconnect=false')
    nudge: {ko: $node에서 nmcli con show eth1 출력을 확인합니다., en: Check nmcli con show eth1 on $node.}
    diagnosis:
      ko: autoconnect가 꺼져 있어 부팅할 때 이 프로필이 활성화되지 않습니다.
      en: With autoconnect off, this profile isn't activated at boot.
    command: {machine: $node, type: nmcli con mod eth1 connection.autoconnect yes}
  - goal: cold-restart
    each: [node1, node2, node3]
    when: >-
      '$node' in machines && machines.$node.hostname == '$node.example.com'
      && !file('$node', '/etc/hostname').contains('$node.example.com')
    nudge: {ko: $node의 /etc/hostname을 읽어 봅니다., en: Read /etc/hostname on $node.}
    diagnosis: {ko: 재부팅한 뒤에는 정적 호스트 이름만 남습니다., en: Only the static host name survives a reboot.}
    command: {machine: $node, type: hostnamectl set-hostname $node.example.com}
  - goal: [node2-power, cold-restart, weaknesses]
    each: [node1, node2, node3]
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent))
      || machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 영구 설정에 없는 규칙이 있어 재부팅하면 사라집니다., en: "A rule isn't permanent, so a reboot loses it."}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: [node2-power, weaknesses]
    when: same(option('no-quorum-policy'), 'ignore')
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: no-quorum-policy가 ignore이면 쿼럼을 잃은 쪽도 리소스를 실행합니다.
      en: With no-quorum-policy=ignore, a side without quorum runs resources too.
    command: {machine: node1, type: pcs property set no-quorum-policy=stop}
  - goal: node2-power
    nudge: {ko: 노드 하나가 빠지면 몇 표가 남습니까?, en: How many votes are left without one node?}
    diagnosis:
      ko: 남은 노드들이 서로 통신하고, Expected votes의 과반을 가져야 합니다.
      en: The remaining nodes must reach each other, and hold more than half of the expected votes.
    command: {machine: node1, type: pcs quorum status}
  - goal: cold-restart
    nudge: {ko: 재부팅하면 사라지는 설정은 무엇입니까?, en: Which settings does a reboot lose?}
    diagnosis:
      ko: 주소와 호스트 이름, 방화벽 규칙이 영구적이고, 서비스가 enable되어 있어야 합니다.
      en: Addresses, host names and firewall rules must be permanent, and the services enabled.
    command: {machine: node1, type: nmcli con; firewall-cmd --permanent --list-all}

promises:
  - id: node2-power
    weight: 2
    keepsQuorum: true
    under: [power-off, isolate]
    within: 30
  - id: cold-restart
    keepsGoals: [network, names, keys, password, online, link]
    under: [restart]

symptoms:
  - {at: start, machine: node1, run: pcs status, shows: 'pcs: command not found'}
  - {at: end, machine: node1, run: pcs cluster status, shows: 'partition with quorum'}
