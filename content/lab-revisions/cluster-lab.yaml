# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 2e81a4c36b8adf53
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: cluster-lab
    format: 12
    enforcesLabels: false
    title:
      ko: 클러스터 만들기
      en: Create the cluster cluster-lab
    world: bare
    machines:
      - node1
      - node2
      - node3
      - node4
      - host
    tolerated:
      - no-fence-device
      - not-fenceable
      - fencing-disabled
    goals:
      - id: network
        text:
          ko: node1부터 node3까지 eth1에 internal 네트워크의 주소가 있습니다.
          en: On node1 to node3, eth1 has an address on the internal network.
        checks:
          - holds: "'192.168.90.110/24' in machines.node1.cidrs.eth1"
            otherwise:
              ko: node1의 eth1에 192.168.90.110/24 주소가 없습니다.
              en: eth1 of node1 does not have the address 192.168.90.110/24.
          - holds: "'192.168.90.120/24' in machines.node2.cidrs.eth1"
            otherwise:
              ko: node2의 eth1에 192.168.90.120/24 주소가 없습니다.
              en: eth1 of node2 does not have the address 192.168.90.120/24.
          - holds: "'192.168.90.130/24' in machines.node3.cidrs.eth1"
            otherwise:
              ko: node3의 eth1에 192.168.90.130/24 주소가 없습니다.
              en: eth1 of node3 does not have the address 192.168.90.130/24.
      - id: names
        text:
          ko: 각 노드에 호스트 이름이 설정되어 있고, 세 이름이 모두 internal 주소로 해석됩니다.
          en: Every node has its host name, and all three names resolve to internal addresses.
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.hostname == '$node.example.com'
            otherwise:
              ko: $node의 호스트 이름이 $node.example.com이 아닙니다.
              en: The host name of $node is not $node.example.com.
          - each:
              - node1
              - node2
              - node3
            holds: "['1', '2', '3'].all(i, resolves('$node', 'node' + i + '.example.com', '192.168.90.1' + i + '0'))"
            otherwise:
              ko: $node에서 internal 주소로 해석되지 않는 노드 이름이 있습니다.
              en: On $node, not all three names resolve to their internal addresses.
      - id: keys
        text:
          ko: node1에서 세 노드 모두에 암호 없이 SSH 키로 로그인할 수 있습니다.
          en: From node1, you can log in to all three nodes with an SSH key instead of a password.
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: file('$node', '/root/.ssh/authorized_keys') != ''
            otherwise:
              ko: $node에 root의 공개 키가 등록되어 있지 않습니다.
              en: No public key is authorized for root on $node.
          - each:
              - node1
              - node2
              - node3
            probe:
              machine: node1
              run: ssh -o BatchMode=yes -o StrictHostKeyChecking=no root@$node.example.com true
            otherwise:
              ko: node1에서 $node.example.com에 키로 로그인할 수 없습니다.
              en: node1 can't log in to $node.example.com with its key.
      - id: password
        text:
          ko: 세 노드 모두에서 pcsd가 실행 중이고, hacluster의 암호는 centos입니다.
          en: pcsd is running on all three nodes, and the password of hacluster is centos.
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: "'pcs' in machines.$node.packages"
            otherwise:
              ko: $node에 pcs가 설치되어 있지 않습니다.
              en: pcs is not installed on $node.
          - each:
              - node1
              - node2
              - node3
            holds: password('$node', 'hacluster', 'centos')
            otherwise:
              ko: $node에서 hacluster의 암호가 centos가 아닙니다.
              en: On $node, the password of hacluster is not centos.
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.units.pcsd.active
            otherwise:
              ko: $node에서 pcsd가 실행되고 있지 않습니다.
              en: pcsd is not running on $node.
          - each:
              - node2
              - node3
            servedAt:
              address: $node.example.com:2224
              from: node1
      - id: cluster
        text:
          ko: node1, node2, node3만으로 구성된 클러스터가 하나 있습니다.
          en: There is one cluster of exactly node1, node2 and node3.
        checks:
          - holds: machines.node1.cluster.configured
            otherwise:
              ko: node1에 아직 클러스터 설정이 없습니다.
              en: node1 has no cluster configuration yet.
          - holds: size(machines.node1.cluster.nodes) == 3 && ['node1', 'node2', 'node3'].all(n, machines.node1.cluster.nodes.exists(name, name.startsWith(n)))
            otherwise:
              ko: 클러스터의 노드가 node1, node2, node3이 아닙니다.
              en: The nodes of the cluster are not node1, node2 and node3.
          - each:
              - node2
              - node3
            holds: machines.$node.cluster.name == machines.node1.cluster.name && machines.$node.cluster.nodes == machines.node1.cluster.nodes
            otherwise:
              ko: $node의 corosync.conf가 node1과 다릅니다.
              en: corosync.conf on $node differs from that on node1.
      - id: online
        text:
          ko: 세 노드가 모두 Online이고, 파티션에 쿼럼이 있습니다.
          en: All three nodes are online, and the partition has quorum.
        settling: machines.node1.cluster.running && machines.node2.cluster.running && machines.node3.cluster.running && machines.node1.units.pacemaker.active && size(machines.node1.cluster.standby) == 0
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.cluster.running
            otherwise:
              ko: $node에서 corosync가 실행되고 있지 않습니다.
              en: corosync is not running on $node.
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.cluster.quorate && size(machines.$node.cluster.members) == 3
            otherwise:
              ko: $node에서 세 노드가 아직 모두 멤버로 보이지 않습니다.
              en: $node does not see all three nodes as members yet.
          - each:
              - node1
              - node2
              - node3
            holds: machines.node1.cluster.online.exists(name, name.startsWith('$node') && !(name in machines.node1.cluster.standby))
            otherwise:
              ko: $node 노드가 아직 Online이 아닙니다. DC 선출에는 20초쯤 걸립니다.
              en: $node is not online yet. Electing a DC takes about 20 seconds.
      - id: link
        text:
          ko: corosync가 eth1(internal 네트워크)로 통신합니다.
          en: corosync communicates over eth1, the internal network.
        checks:
          - holds: machines.node1.cluster.running && size(machines.node1.cluster.link0) == 3 && machines.node1.cluster.link0.all(name, machines.node1.cluster.link0[name].startsWith('192.168.90.'))
            otherwise:
              ko: 링크 0의 주소가 192.168.90.0/24에 속하지 않습니다.
              en: The addresses of link 0 are not in 192.168.90.0/24.
      - id: boot
        text:
          ko: pcsd와 클러스터가 부팅할 때 시작되고, 방화벽 규칙이 영구적으로 저장되어 있습니다.
          en: pcsd and the cluster start at boot, and the firewall rule is permanent.
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.units.pcsd.enabled
            otherwise:
              ko: $node 노드가 부팅할 때 pcsd가 시작되지 않습니다.
              en: pcsd is not enabled on $node.
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.units.firewalld.active && machines.$node.units.firewalld.enabled
            otherwise:
              ko: $node에서 firewalld가 지금 또는 재부팅 뒤에 실행되지 않습니다.
              en: firewalld is not both running and enabled on $node.
          - admits:
              machine: node1
              from: 192.168.90.120
              port: 2224
          - each:
              - node2
              - node3
            admits:
              machine: $node
              from: 192.168.90.110
              port: 2224
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.units.pacemaker.enabled
            otherwise:
              ko: $node 노드가 부팅할 때 클러스터가 시작되지 않습니다.
              en: The cluster does not start at boot on $node.
    promises:
      - id: node2-power
        weight: 2
        keepsQuorum: true
        under:
          - power-off
          - isolate
        within: 30
      - id: cold-restart
        keepsGoals:
          - network
          - names
          - keys
          - password
          - online
          - link
        under:
          - restart
  files: {}
- revision: af6fdc4f36e4322a
  releases:
    - 1.0.0
  changes:
    lab/format: 11
    lab/goals/cluster/checks/1..1:
      - holds: machines.node1.cluster.name == 'cluster-lab'
        otherwise:
          ko: 클러스터 이름이 cluster-lab이 아닙니다.
          en: The cluster is not named cluster-lab.
- revision: 44859824570b88db
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 2a6fc1ebc24d2e00
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/boot/checks/2..4:
      - each:
          - node1
          - node2
          - node3
        holds: "allows('$node', '$node' == 'node1' ? '192.168.90.120' : '192.168.90.110', 2224)"
        otherwise:
          ko: $node의 방화벽이 지금 또는 재부팅 뒤에 클러스터 통신을 막습니다.
          en: The firewall of $node blocks cluster traffic, now or after a reboot.
    lab/promises: null
    lab/exam:
      - id: node2-power
        title:
          ko: node2의 전원이 30초 동안 꺼집니다.
          en: node2 loses power for 30 seconds.
        weight: 1
        do:
          - powerOff: node2
          - wait: 30
          - powerOn: node2
        always:
          holds: machines.node1.cluster.quorate && machines.node3.cluster.quorate
          text:
            ko: node1과 node3이 쿼럼을 유지합니다.
            en: node1 and node3 keep quorum.
        expect:
          - within: 120
            holds: size(machines.node1.cluster.online) == 3
            text:
              ko: node2가 자동으로 다시 Online이 됩니다.
              en: node2 rejoins on its own.
      - id: node3-cut
        title:
          ko: node3의 eth1 케이블이 빠집니다.
          en: The cable of eth1 on node3 is unplugged.
        weight: 1
        do:
          - unplug: node3 eth1
        expect:
          - within: 30
            holds: machines.node1.cluster.quorate && machines.node2.cluster.quorate && size(machines.node1.cluster.members) == 2
            text:
              ko: node1과 node2는 쿼럼을 유지합니다.
              en: node1 and node2 keep quorum.
          - within: 30
            holds: "!machines.node3.cluster.quorate"
            text:
              ko: node3은 쿼럼을 잃습니다.
              en: node3 loses quorum.
      - id: cold-restart
        title:
          ko: 세 노드가 동시에 재시작됩니다.
          en: All three nodes restart at once.
        weight: 1
        do:
          - reset: node1
          - reset: node2
          - reset: node3
        expect:
          - each:
              - node1
              - node2
              - node3
            within: 120
            holds: size(machines.$node.cluster.online) == 3 && machines.$node.hostname == '$node.example.com'
            text:
              ko: $node 노드가 자기 이름으로 클러스터에 복귀합니다.
              en: $node rejoins under its own name.
- revision: b28155b0a569e57d
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/boot/checks/1..2:
      - each:
          - node1
          - node2
          - node3
        holds: machines.$node.units.firewalld.enabled
        otherwise:
          ko: $node 노드가 부팅할 때 firewalld가 시작되지 않습니다.
          en: firewalld is not enabled on $node.
- revision: 5207691dcb1fba8a
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/tolerated: null
    lab/goals/cluster/checks/1..2: []
- revision: 6637e83d6920710c
  releases:
    - 0.4.0
  changes:
    lab/format: 2
- revision: 3d508fe991e3a599
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/network/checks/0..3:
      - holds: "'192.168.90.110' in machines.node1.addresses.eth1"
        otherwise:
          ko: node1의 eth1에 192.168.90.110 주소가 없습니다.
          en: eth1 of node1 does not have the address 192.168.90.110.
      - holds: "'192.168.90.120' in machines.node2.addresses.eth1"
        otherwise:
          ko: node2의 eth1에 192.168.90.120 주소가 없습니다.
          en: eth1 of node2 does not have the address 192.168.90.120.
      - holds: "'192.168.90.130' in machines.node3.addresses.eth1"
        otherwise:
          ko: node3의 eth1에 192.168.90.130 주소가 없습니다.
          en: eth1 of node3 does not have the address 192.168.90.130.
- revision: 540491fb892240a6
  releases:
    - 0.1.0
    - 0.2.0
  print: 476c9d6284ba0978
  changes:
    lab/format: null
    lab/goals/network/text/ko: node1~node3의 eth1이 internal 네트워크의 주소를 가집니다.
    lab/goals/network/text/en: eth1 of node1 to node3 has its address on the internal network.
    lab/goals/network/checks/0/otherwise/ko: node1의 eth1에 192.168.90.110이 없습니다.
    lab/goals/network/checks/0/otherwise/en: eth1 of node1 doesn't have 192.168.90.110.
    lab/goals/network/checks/1/otherwise/ko: node2의 eth1에 192.168.90.120이 없습니다.
    lab/goals/network/checks/1/otherwise/en: eth1 of node2 doesn't have 192.168.90.120.
    lab/goals/network/checks/2/otherwise/ko: node3의 eth1에 192.168.90.130이 없습니다.
    lab/goals/network/checks/2/otherwise/en: eth1 of node3 doesn't have 192.168.90.130.
    lab/goals/network/level: required
    lab/goals/names/text/ko: 각 노드의 호스트 이름이 정해지고, 모든 이름이 internal 주소로 풀립니다.
    lab/goals/names/text/en: Every node has its host name, and all the names resolve to internal addresses.
    lab/goals/names/checks/0..2:
      - holds: machines.node1.hostname == 'node1.example.com' && machines.node2.hostname == 'node2.example.com' && machines.node3.hostname == 'node3.example.com'
        otherwise:
          ko: 호스트 이름이 nodeN.example.com이 아닌 노드가 있습니다.
          en: Some node's host name isn't nodeN.example.com.
      - probe:
          machine: node1
          run: getent hosts node1.example.com node2.example.com node3.example.com | awk '{print $1}' | paste -sd ' '
          shows: ^192\.168\.90\.110 192\.168\.90\.120 192\.168\.90\.130$
        otherwise:
          ko: node1의 /etc/hosts가 세 이름을 모두 풀지 못합니다.
          en: /etc/hosts on node1 doesn't resolve all three names.
      - probe:
          machine: node2
          run: getent hosts node1.example.com node2.example.com node3.example.com | awk '{print $1}' | paste -sd ' '
          shows: ^192\.168\.90\.110 192\.168\.90\.120 192\.168\.90\.130$
        otherwise:
          ko: node2의 /etc/hosts가 세 이름을 모두 풀지 못합니다.
          en: /etc/hosts on node2 doesn't resolve all three names.
      - probe:
          machine: node3
          run: getent hosts node1.example.com node2.example.com node3.example.com | awk '{print $1}' | paste -sd ' '
          shows: ^192\.168\.90\.110 192\.168\.90\.120 192\.168\.90\.130$
        otherwise:
          ko: node3의 /etc/hosts가 세 이름을 모두 풀지 못합니다.
          en: /etc/hosts on node3 doesn't resolve all three names.
    lab/goals/names/level: extended
    lab/goals/keys/text/ko: node1에서 세 노드에 암호 없이 키로 접속합니다.
    lab/goals/keys/text/en: From node1, a key opens all three nodes without a password.
    lab/goals/keys/checks/0..2:
      - probe:
          machine: node1
          run: test -s /root/.ssh/id_rsa || test -s /root/.ssh/id_ed25519 || test -s /root/.ssh/id_ecdsa
        otherwise:
          ko: node1에 아직 SSH 키가 없습니다.
          en: node1 has no SSH key yet.
      - probe:
          machine: node1
          run: for i in 1 2 3; do ssh -o BatchMode=yes -o StrictHostKeyChecking=no root@node$i.example.com true || exit 1; done
        otherwise:
          ko: 키로 접속할 수 없는 노드가 있습니다.
          en: Some node can't be reached with the key.
    lab/goals/keys/level: required
    lab/goals/password/text/ko: 세 노드에서 hacluster의 암호가 centos입니다.
    lab/goals/password/text/en: hacluster's password is centos on all three nodes.
    lab/goals/password/checks/0..4:
      - holds: "'pcs' in machines.node1.packages && 'pcs' in machines.node2.packages && 'pcs' in machines.node3.packages"
        otherwise:
          ko: pcs가 설치되지 않은 노드가 있어 hacluster 사용자도 아직 없습니다.
          en: Some node has no pcs yet, and so no user hacluster either.
      - holds: password('node1', 'hacluster', 'centos') && password('node2', 'hacluster', 'centos') && password('node3', 'hacluster', 'centos')
        otherwise:
          ko: hacluster의 암호가 centos가 아닌 노드가 있습니다.
          en: On some node hacluster's password isn't centos.
    lab/goals/password/level: required
    lab/goals/cluster/text/ko: node1, node2, node3만으로 된 클러스터가 하나 있습니다.
    lab/goals/cluster/checks/1..3:
      - holds: machines.node1.cluster.nodes == ['node1.example.com', 'node2.example.com', 'node3.example.com']
        otherwise:
          ko: 클러스터의 노드가 node1, node2, node3과 다릅니다.
          en: The cluster's nodes aren't node1, node2 and node3.
      - holds: machines.node2.cluster.name == machines.node1.cluster.name && machines.node3.cluster.name == machines.node1.cluster.name && machines.node2.cluster.nodes == machines.node1.cluster.nodes && machines.node3.cluster.nodes == machines.node1.cluster.nodes
        otherwise:
          ko: 세 노드의 corosync.conf가 서로 다릅니다.
          en: The nodes' corosync.conf files differ.
    lab/goals/cluster/level: required
    lab/goals/online/text/ko: 세 노드가 모두 Online이고 정족수가 있습니다.
    lab/goals/online/text/en: All three nodes are Online, and the partition has quorum.
    lab/goals/online/settling: machines.node1.cluster.running && machines.node2.cluster.running && machines.node3.cluster.running && machines.node1.units.pacemaker.active
    lab/goals/online/checks/0..3:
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
    lab/goals/online/level: required
    lab/goals/link/text/ko: corosync가 eth1(internal)로 통신합니다.
    lab/goals/link/text/en: corosync talks over eth1, the internal network.
    lab/goals/link/checks/0/otherwise/ko: 링크 0의 주소가 192.168.90.0/24에 있지 않습니다.
    lab/goals/link/checks/0/otherwise/en: The addresses of link 0 aren't in 192.168.90.0/24.
    lab/goals/link/level: required
    lab/goals/boot/text/ko: pcsd와 클러스터가 부팅할 때 시작하고, 방화벽 규칙이 영구적입니다.
    lab/goals/boot/checks/0..4:
      - holds: machines.node1.units.pcsd.enabled && machines.node2.units.pcsd.enabled && machines.node3.units.pcsd.enabled
        otherwise:
          ko: pcsd가 부팅할 때 시작하지 않는 노드가 있습니다.
          en: On some node pcsd doesn't start at boot.
      - holds: machines.node1.units.corosync.enabled && machines.node2.units.corosync.enabled && machines.node3.units.corosync.enabled && machines.node1.units.pacemaker.enabled && machines.node2.units.pacemaker.enabled && machines.node3.units.pacemaker.enabled
        otherwise:
          ko: 클러스터가 부팅할 때 시작하지 않는 노드가 있습니다.
          en: On some node the cluster doesn't start at boot.
      - holds: machines.node1.units.firewalld.enabled && machines.node2.units.firewalld.enabled && machines.node3.units.firewalld.enabled && 'high-availability' in machines.node1.firewall.permanent && 'high-availability' in machines.node2.firewall.permanent && 'high-availability' in machines.node3.firewall.permanent
        otherwise:
          ko: high-availability 서비스가 영구 방화벽 규칙에 없는 노드가 있습니다.
          en: On some node the permanent firewall rules lack the service high-availability.
    lab/goals/boot/level: required
    lab/exam/node2-power/title/en: node2 loses its power for 30 seconds.
    lab/exam/node2-power/weight: null
    lab/exam/node2-power/always/text/ko: node1과 node3이 정족수를 지킵니다.
    lab/exam/node2-power/expect/0/text/ko: 명령 없이 node2가 다시 Online이 됩니다.
    lab/exam/node2-power/expect/0/text/en: Without a command, node2 is Online again.
    lab/exam/node3-cut/title/ko: node3의 eth1이 끊어집니다.
    lab/exam/node3-cut/title/en: eth1 of node3 is cut.
    lab/exam/node3-cut/weight: null
    lab/exam/node3-cut/expect/0/within: 15
    lab/exam/node3-cut/expect/0/text/ko: node1과 node2가 정족수를 가지고 계속합니다.
    lab/exam/node3-cut/expect/0/text/en: node1 and node2 go on with quorum.
    lab/exam/node3-cut/expect/1/within: 15
    lab/exam/node3-cut/expect/1/text/ko: node3이 정족수를 잃습니다.
    lab/exam/2..3: []
