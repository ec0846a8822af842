# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: f1b482c3aca93d36
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: second-link
    format: 12
    title:
      ko: 두 번째 Corosync 링크
      en: A second corosync link
    world: after-practice-pair
    machines:
      - node1
      - node2
    goals:
      - id: addresses
        text:
          ko: 두 노드의 eth2에 재부팅해도 유지되는 주소가 있습니다.
          en: eth2 of each node has an address that survives a reboot.
        checks:
          - holds: "'192.168.110.110/24' in machines.node1.cidrs.eth2"
            otherwise:
              ko: node1의 eth2에 192.168.110.110/24가 없습니다.
              en: eth2 of node1 does not have 192.168.110.110/24.
          - holds: "'192.168.110.120/24' in machines.node2.cidrs.eth2"
            otherwise:
              ko: node2의 eth2에 192.168.110.120/24가 없습니다.
              en: eth2 of node2 does not have 192.168.110.120/24.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: for profile in $(nmcli -g UUID c); do nmcli -g connection.autoconnect,ipv4.addresses c show $profile; done
              shows: yes\n.*192\.168\.110\.1[12]0/24
            otherwise:
              ko: $node에는 부팅할 때 이 주소를 설정하는 연결 프로필이 없습니다.
              en: No connection profile on $node sets this address at boot.
      - id: links
        text:
          ko: Corosync가 두 네트워크 모두로 연결되어 있습니다.
          en: Corosync is connected over both networks.
        checks:
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: corosync-cfgtool -s | grep -q disconnected && sleep 5; corosync-cfgtool -s
              shows: = 192\.168\.110\.1[12]0\s+status:(\s+nodeid:\s+\d+:\s+(localhost|connected)){2}
            otherwise:
              ko: $node에는 192.168.110.0/24로 연결된 링크가 없습니다.
              en: $node has no connected link on 192.168.110.0/24.
          - probe:
              machine: node1
              run: corosync-cfgtool -s
              shows: = 192\.168\.90\.110\s+status:(\s+nodeid:\s+\d+:\s+(localhost|connected)){2}
            otherwise:
              ko: 192.168.90.0/24로 연결된 링크가 없습니다.
              en: There is no connected link on 192.168.90.0/24.
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: 링크가 두 개일 때 web을 실행하는 node1의 eth1 케이블이 뽑힙니다. 1분 뒤 가상 IP는 어디에 있습니까? (none: 어디에도 없음)"
          en: "Predict: with two links, the cable of eth1 is pulled at node1, which runs web. Where is the virtual IP a minute later?"
        choices:
          - node1
          - node2
          - none
        checks:
          - answer: "'node1'"
            otherwise:
              ko: 클러스터가 보기에 무엇이 실패했습니까?
              en: As far as the cluster can see, what has failed?
      - id: safe
        guard: true
        text:
          ko: 작업하는 내내 클러스터가 실행됩니다.
          en: The cluster keeps running throughout.
        checks:
          - always: "['node1', 'node2'].exists(n, machines[n].cluster.running && machines[n].units.pacemaker.active)"
            otherwise:
              ko: 두 노드 모두에서 클러스터가 중지되었습니다.
              en: The cluster was stopped on both nodes.
    promises:
      - id: first
        weight: 3
        served: 192.168.90.200
        staysUp:
          - node1
          - node2
        keepsGoals:
          - links
        under:
          - link
        within: 25
      - id: both
        weight: 2
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        under:
          - split
          - freeze
        within: 60
  files:
    before.sh: |
      # A cable between the two nodes, on interfaces that have no address yet.
      host# echo '<network><name>heartbeat</name></network>' > /tmp/heartbeat.xml; virsh net-define /tmp/heartbeat.xml && virsh net-start heartbeat && virsh net-autostart heartbeat
      host# for n in node1 node2; do virsh attach-interface $n network heartbeat --model virtio --live --config; done
      node1# pcs cluster enable --all
- revision: 7adb65a4ca014005
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: a5714bfe84509f09
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: d409a38f9c484fa5
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/links/checks/0/probe/run: corosync-cfgtool -s
    lab/promises: null
    lab/exam:
      - id: first
        title:
          ko: node2를 재부팅한 뒤 internal에서 두 노드 사이가 끊어집니다.
          en: node2 reboots, and then the nodes lose each other on internal.
        weight: 1
        do:
          - reboot: node2
          - wait: 90
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
        expect:
          - within: 25
            holds: size(machines.node1.cluster.online) == 2 && size(machines.node2.cluster.online) == 2
            text:
              ko: 두 노드 모두 멤버로 남습니다.
              en: Both nodes remain members.
      - id: other-node
        title:
          ko: node1을 재부팅한 뒤 internal에서 두 노드 사이가 끊어집니다.
          en: node1 reboots, and then the nodes lose each other on internal.
        weight: 1
        do:
          - reboot: node1
          - wait: 90
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
        expect:
          - within: 25
            holds: size(machines.node1.cluster.online) == 2 && size(machines.node2.cluster.online) == 2
            text:
              ko: 두 노드 모두 멤버로 남습니다.
              en: Both nodes remain members.
      - id: second
        title:
          ko: heartbeat에서 두 노드 사이가 끊어집니다.
          en: The nodes lose each other on heartbeat.
        weight: 1
        do:
          - fault:
              kind: link
              network: heartbeat
              from: node1
              to: node2
              cut: true
        expect:
          - within: 25
            holds: size(machines.node1.cluster.online) == 2 && size(machines.node2.cluster.online) == 2
            text:
              ko: 두 노드 모두 멤버로 남습니다.
              en: Both nodes remain members.
      - id: both
        title:
          ko: 두 링크가 모두 끊어집니다.
          en: Both links are cut.
        weight: 1
        do:
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
          - fault:
              kind: link
              network: heartbeat
              from: node1
              to: node2
              cut: true
        expect:
          - within: 60
            holds: machines.node1.cluster.quorate != machines.node2.cluster.quorate
            text:
              ko: 한 노드가 펜싱됩니다.
              en: One node is fenced.
          - within: 60
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 남은 노드가 웹 사이트를 제공합니다.
              en: The remaining node serves the website.
        always:
          holds: "!['node1', 'node2'].all(n, '192.168.90.200' in machines[n].addresses.eth1)"
          text:
            ko: 두 노드가 가상 IP를 동시에 갖지 않습니다.
            en: The virtual IP is never on both nodes.
      - id: hang
        title:
          ko: web을 실행하는 노드가 멈춥니다.
          en: The node that runs web hangs.
        weight: 1
        do:
          - fault:
              kind: power
              machine: runs(vip)
              action: freeze
        expect:
          - within: 60
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 남은 노드가 웹 사이트를 제공합니다.
              en: The remaining node serves the website.
        always:
          holds: "!['node1', 'node2'].all(n, '192.168.90.200' in machines[n].addresses.eth1)"
          text:
            ko: 두 노드가 가상 IP를 동시에 갖지 않습니다.
            en: The virtual IP is never on both nodes.
- revision: 5cae3626fbfd5850
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/addresses/checks/2..3:
      - each:
          - node1
          - node2
        probe:
          machine: $node
          run: grep -rqs 192.168.110. /etc/NetworkManager/system-connections /etc/sysconfig/network-scripts
        otherwise:
          ko: $node에는 이 주소를 저장한 연결 프로필이 없습니다.
          en: No connection profile on $node holds this address.
    lab/goals/safe/checks/0/always: machines.node1.cluster.running || machines.node2.cluster.running
- revision: 672eb549f3181cee
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/goals/safe/text/ko: 클러스터를 중지하지 않고 작업하며, 펜싱과 모니터를 그대로 둡니다.
    lab/goals/safe/text/en: The cluster keeps running throughout, with its fencing and monitors.
    lab/goals/safe/checks/1..1:
      - reviewed:
          - fencing-disabled
          - startup-fencing-off
          - fencing-not-required
          - fence-device-pretends
          - no-monitor
          - failure-ignored
          - no-failover
          - unmanaged
- revision: 1ea2b8ee2c6680e1
  releases:
    - 0.6.0
  changes:
    lab/exam/1..2: []
