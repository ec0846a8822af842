# Written by tools/keep-lab-revisions.ts. Results are graded by these definitions: do not edit them.
- revision: 540491fb892240a6
  releases:
    - 0.1.0
    - 0.2.0
    - 0.3.0
  print: 476c9d6284ba0978
  lab:
    id: cluster-lab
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
      - id: keys
        level: required
        text:
          ko: node1에서 세 노드에 암호 없이 키로 접속합니다.
          en: From node1, a key opens all three nodes without a password.
        checks:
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
          - holds: machines.node2.cluster.name == machines.node1.cluster.name && machines.node3.cluster.name == machines.node1.cluster.name && machines.node2.cluster.nodes == machines.node1.cluster.nodes && machines.node3.cluster.nodes == machines.node1.cluster.nodes
            otherwise:
              ko: 세 노드의 corosync.conf가 서로 다릅니다.
              en: The nodes' corosync.conf files differ.
      - id: online
        level: required
        text:
          ko: 세 노드가 모두 Online이고 정족수가 있습니다.
          en: All three nodes are Online, and the partition has quorum.
        settling: machines.node1.cluster.running && machines.node2.cluster.running && machines.node3.cluster.running && machines.node1.units.pacemaker.active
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
          - holds: machines.node1.cluster.running && size(machines.node1.cluster.link0) == 3 && machines.node1.cluster.link0.all(name, machines.node1.cluster.link0[name].startsWith('192.168.90.'))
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
          - holds: machines.node1.units.corosync.enabled && machines.node2.units.corosync.enabled && machines.node3.units.corosync.enabled && machines.node1.units.pacemaker.enabled && machines.node2.units.pacemaker.enabled && machines.node3.units.pacemaker.enabled
            otherwise:
              ko: 클러스터가 부팅할 때 시작하지 않는 노드가 있습니다.
              en: On some node the cluster doesn't start at boot.
          - holds: machines.node1.units.firewalld.enabled && machines.node2.units.firewalld.enabled && machines.node3.units.firewalld.enabled && 'high-availability' in machines.node1.firewall.permanent && 'high-availability' in machines.node2.firewall.permanent && 'high-availability' in machines.node3.firewall.permanent
            otherwise:
              ko: high-availability 서비스가 영구 방화벽 규칙에 없는 노드가 있습니다.
              en: On some node the permanent firewall rules lack the service high-availability.
    exam:
      - id: node2-power
        title:
          ko: node2의 전원이 30초 동안 꺼집니다.
          en: node2 loses its power for 30 seconds.
        do:
          - powerOff: node2
          - wait: 30
          - powerOn: node2
        always:
          holds: machines.node1.cluster.quorate && machines.node3.cluster.quorate
          text:
            ko: node1과 node3이 정족수를 지킵니다.
            en: node1 and node3 keep quorum.
        expect:
          - within: 120
            holds: size(machines.node1.cluster.online) == 3
            text:
              ko: 명령 없이 node2가 다시 Online이 됩니다.
              en: Without a command, node2 is Online again.
      - id: node3-cut
        title:
          ko: node3의 eth1이 끊어집니다.
          en: eth1 of node3 is cut.
        do:
          - unplug: node3 eth1
        expect:
          - within: 15
            holds: machines.node1.cluster.quorate && machines.node2.cluster.quorate && size(machines.node1.cluster.members) == 2
            text:
              ko: node1과 node2가 정족수를 가지고 계속합니다.
              en: node1 and node2 go on with quorum.
          - within: 15
            holds: "!machines.node3.cluster.quorate"
            text:
              ko: node3이 정족수를 잃습니다.
              en: node3 loses quorum.
  files: {}
