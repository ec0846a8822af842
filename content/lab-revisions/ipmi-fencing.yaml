# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 6930fe8f1b6015af
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: ipmi-fencing
    format: 12
    title:
      ko: 처음부터 설정하는 IPMI 펜싱
      en: IPMI fencing from scratch
    world: rack
    machines:
      - node1
      - node2
    goals:
      - id: reach
        text:
          ko: 두 노드 모두 fence_ipmilan으로 BMC에 접속할 수 있습니다.
          en: Both nodes can reach the BMCs with fence_ipmilan.
        checks:
          - each:
              - node1
              - node2
            holds: "'fence-agents-ipmilan' in machines.$node.packages"
            otherwise:
              ko: $node에 펜스 에이전트가 없습니다.
              en: The fence agent is not installed on $node.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: for bmc in 10.0.0.11 10.0.0.12; do ipmitool -I lanplus -H $bmc -U admin -P centos power status || exit 1; done
            otherwise:
              ko: $node에서 보낸 요청에 BMC가 응답하지 않습니다.
              en: A BMC does not answer $node.
          - probe:
              machine: node2
              run: for profile in $(nmcli -g UUID c); do nmcli -g connection.autoconnect,ipv4.addresses c show $profile; done
              shows: yes\n.*\b10\.0\.0\.
            otherwise:
              ko: node2는 재부팅하면 관리 네트워크의 주소를 잃습니다.
              en: node2 loses its address on the management network when it reboots.
      - id: identify
        text:
          ko: node2의 전원을 제어하는 BMC는 어느 것입니까?
          en: Which BMC controls the power of node2?
        choices:
          - 10.0.0.11
          - 10.0.0.12
        checks:
          - answer: "'10.0.0.12'"
            otherwise:
              ko: 자산 목록에는 그렇게 적혀 있습니다. 직접 확인해 보았습니까?
              en: That is what the inventory says. Have you checked it?
      - id: fence
        text:
          ko: 각 노드가 BMC로 상대 노드만 펜싱합니다.
          en: Each node can fence the other through its BMC, and hits only that one.
        settling: "!idle"
        checks:
          - holds: size(resources('fence_ipmilan')) > 0 && size(resources('fence_ipmilan')) == size(resources('stonith'))
            otherwise:
              ko: 펜스 장치는 fence_ipmilan으로만 구성해야 합니다.
              en: The cluster needs fence_ipmilan devices, and no others.
          - fenceable: all
          - running: fence_ipmilan
    promises:
      - id: hang-node1
        weight: 2
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        fencedBy: fence_ipmilan
        under:
          - freeze
        within: 60
      - id: split
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        under:
          - split
        within: 60
  files:
    before.sh: |
      node1# pcs host auth -u hacluster -p centos node1 node2; pcs cluster setup rack node1 node2 --enable --start --wait=120
      node1# pcs property set stonith-enabled=false; pcs resource defaults update resource-stickiness=100
      node1# pcs resource create web IPaddr2 ip=192.168.90.200 cidr_netmask=24 --wait
      # The inventory has the two BMCs the wrong way round, and node2 is not on their network.
      node1-2# printf 'server  BMC\nnode1   10.0.0.12\nnode2   10.0.0.11\n' > /root/inventory.txt
      node2# nmcli con mod eth2 connection.autoconnect no
      node2# reboot
- revision: 1369a7cc0a1458ef
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 4fff5f2d26c46fa7
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 9904cf788d12208a
  releases:
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
    lab/exam:
      - id: hang-node1
        title:
          ko: node2를 재부팅한 뒤 node1이 멈춥니다.
          en: node2 reboots, and then node1 hangs.
        weight: 1
        do:
          - reboot: node2
          - wait: 90
          - fault:
              kind: power
              machine: node1
              action: freeze
        expect:
          - within: 60
            servedAt:
              address: 192.168.90.200
              from: host
            text:
              ko: 가상 IP가 다시 응답합니다.
              en: The virtual IP answers again.
      - id: hang-node2
        title:
          ko: node1을 재부팅한 뒤 node2가 멈춥니다.
          en: node1 reboots, and then node2 hangs.
        weight: 1
        do:
          - reboot: node1
          - wait: 90
          - fault:
              kind: power
              machine: node2
              action: freeze
        expect:
          - within: 60
            servedAt:
              address: 192.168.90.200
              from: host
            text:
              ko: 가상 IP가 다시 응답합니다.
              en: The virtual IP answers again.
      - id: split
        title:
          ko: 두 노드 사이가 끊어집니다.
          en: The nodes lose each other.
        weight: 1
        do:
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
        expect:
          - within: 60
            servedAt:
              address: 192.168.90.200
              from: host
            text:
              ko: 가상 IP가 다시 응답합니다.
              en: The virtual IP answers again.
        always:
          holds: machines.node1.cluster.running || machines.node2.cluster.running
          text:
            ko: 한 노드는 살아남습니다.
            en: One node survives.
