# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: d24a5b2918c8c04e
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: building
    format: 12
    enforcesLabels: false
    title:
      ko: 실습 환경 구축
      en: Building the lab
    world: empty
    machines:
      - host
      - node1
      - node2
      - node3
      - node4
    tolerated: all
    goals:
      - id: libvirt
        text:
          ko: 호스트에 가상화 도구가 설치되어 있고 libvirtd가 실행 중입니다.
          en: The host has the virtualization tools, and libvirtd is running.
        checks:
          - holds: "['libvirt-daemon', 'libvirt-client', 'virt-install', 'guestfs-tools'].all(p, p in machines.host.packages)"
            otherwise:
              ko: libvirt, virt-install, virt-builder 중 설치되지 않은 것이 있습니다.
              en: libvirt, virt-install and virt-builder are not all installed.
          - holds: machines.host.units.libvirtd.active && machines.host.units.libvirtd.enabled
            otherwise:
              ko: libvirtd가 실행 중이 아니거나 부팅할 때 시작되지 않습니다.
              en: libvirtd is not both running and enabled.
      - id: networks
        text:
          ko: default와 internal 네트워크가 활성 상태이고, 호스트가 부팅할 때 시작됩니다.
          en: The networks default and internal are active and start with the host.
        checks:
          - holds: networks.internal.address == '192.168.90.1/24'
            otherwise:
              ko: 호스트의 주소가 192.168.90.1/24인 internal 네트워크가 없습니다.
              en: There is no network internal in which the host is 192.168.90.1/24.
          - holds: networks.internal.isolated
            otherwise:
              ko: internal 네트워크가 격리되어 있지 않습니다.
              en: The network internal is not isolated.
          - holds: networks.default.active && networks.default.autostart
            otherwise:
              ko: default 네트워크가 비활성 상태이거나 자동 시작으로 설정되지 않았습니다.
              en: The network default is not both active and set to autostart.
          - holds: networks.internal.active && networks.internal.autostart
            otherwise:
              ko: internal 네트워크가 비활성 상태이거나 자동 시작으로 설정되지 않았습니다.
              en: The network internal is not both active and set to autostart.
      - id: machines
        text:
          ko: node1부터 node4까지 실행 중이고, 호스트가 부팅할 때 시작됩니다.
          en: node1 to node4 are running and start with the host.
        settling: machines.exists(n, machines[n].installed && (machines[n].booting || machines[n].running && double(now) < double(machines[n].bootedAt) + 15.0))
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.running
            otherwise:
              ko: $node 가상 머신이 없거나 부팅되지 않았습니다.
              en: $node does not exist or has not booted.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: size(machines.$node.networks) > 1 && machines.$node.networks.eth0 == 'default' && machines.$node.networks.eth1 == 'internal'
            otherwise:
              ko: $node의 eth0은 default에, eth1은 internal에 연결되어야 합니다.
              en: On $node, eth0 must be connected to default and eth1 to internal.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.autostart
            otherwise:
              ko: $node 가상 머신이 자동 시작으로 설정되지 않았습니다.
              en: $node is not set to autostart.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.cpus >= 2 && machines.$node.memoryMib >= 4096
            otherwise:
              ko: $node에는 CPU 2개와 메모리 4 GiB가 필요합니다.
              en: $node needs 2 CPUs and 4 GiB of memory.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.diskGib >= 10
            otherwise:
              ko: $node의 디스크가 10 GiB보다 작습니다.
              en: The disk of $node is smaller than 10 GiB.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: password('$node', 'root', 'centos')
            otherwise:
              ko: $node의 root 암호가 centos가 아닙니다.
              en: The root password of $node is not centos.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: file('$node', '/etc/os-release').contains('CentOS Stream 9')
            otherwise:
              ko: $node의 운영 체제가 CentOS Stream 9가 아닙니다.
              en: $node doesn't run CentOS Stream 9.
      - id: addresses
        text:
          ko: nodeN의 eth1 주소는 192.168.90.1N0/24이고, eth1을 지나는 기본 경로는 없습니다.
          en: eth1 of nodeN has the address 192.168.90.1N0/24 and carries no default route.
        settling: machines.exists(n, machines[n].installed && (machines[n].booting || machines[n].running && double(now) < double(machines[n].bootedAt) + 15.0))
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
          - holds: "'192.168.90.140/24' in machines.node4.cidrs.eth1"
            otherwise:
              ko: node4의 eth1에 192.168.90.140/24 주소가 없습니다.
              en: eth1 of node4 does not have the address 192.168.90.140/24.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: "!('eth1' in machines.$node.defaultRoutes)"
            otherwise:
              ko: $node에 eth1을 지나는 기본 경로가 있습니다.
              en: $node has a default route through eth1.
      - id: names
        text:
          ko: 호스트 이름은 nodeN.example.com이고, 모든 노드에서 네 이름이 해석됩니다.
          en: Each node is named nodeN.example.com and resolves all four names.
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.hostname == '$node.example.com'
            otherwise:
              ko: $node의 호스트 이름이 $node.example.com이 아닙니다.
              en: The host name of $node is not $node.example.com.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: "['1', '2', '3', '4'].all(i, ['', '.example.com'].all(domain, resolves('$node', 'node' + i + domain, '192.168.90.1' + i + '0')))"
            otherwise:
              ko: $node에서 192.168.90.1N0으로 해석되지 않는 짧은 이름 또는 전체 이름이 있습니다.
              en: On $node, not every short and full name resolves to 192.168.90.1N0.
      - id: time
        text:
          ko: 네 노드의 시간이 동기화되어 있습니다.
          en: The clocks of all four nodes are synchronized.
        settling: machines.exists(n, machines[n].installed && (machines[n].booting || machines[n].running && double(now) < double(machines[n].bootedAt) + 15.0))
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: synchronized('$node')
            otherwise:
              ko: $node의 시간이 시간 서버와 동기화되지 않았습니다.
              en: $node is not synchronized with a time server.
      - id: vip
        text:
          ko: 192.168.90.250은 가상 IP용으로 비워 둡니다.
          en: 192.168.90.250 is kept free for the virtual IP.
        checks:
          - holds: "'internal' in networks && !mayLease('internal', '192.168.90.250')"
            otherwise:
              ko: internal 네트워크가 없거나 DHCP가 192.168.90.250을 할당할 수 있습니다.
              en: The network internal is missing, or its DHCP server could lease 192.168.90.250.
          - holds: machines.all(n, machines[n].addresses.all(nic, !('192.168.90.250' in machines[n].addresses[nic])))
            otherwise:
              ko: 192.168.90.250을 사용하는 머신이 있습니다.
              en: A machine is using 192.168.90.250.
      - id: storage
        level: extended
        text:
          ko: 스토리지 전용 네트워크 storage가 있습니다.
          en: There is a dedicated network named storage.
        checks:
          - holds: networks.storage.active && networks.storage.autostart
            otherwise:
              ko: 활성 상태이고 자동 시작되는 storage 네트워크가 없습니다.
              en: No network storage is both active and set to autostart.
    promises:
      - id: host-reboots
        title:
          ko: 호스트가 재부팅됩니다.
          en: The host reboots.
        keepsGoals:
          - addresses
          - names
          - time
        under:
          - reboot
        on:
          - host
      - id: guests-reboot
        keepsGoals:
          - addresses
          - names
          - time
        under:
          - restart
  files: {}
- revision: ee28ee43e1386dd9
  releases:
    - 1.1.0
  changes:
    lab/goals/machines/checks/6..7: []
- revision: 005a9035649b1a98
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: e9be184eb6a78bdb
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/promises/0..1: []
    lab/exam:
      - id: host-reboots
        title:
          ko: 호스트가 재부팅됩니다.
          en: The host reboots.
        weight: 1
        do:
          - reboot: host
        expect:
          - within: 120
            holds: "['1', '2', '3', '4'].all(i, machines['node' + i].running && '192.168.90.1' + i + '0' in machines['node' + i].addresses.eth1)"
            text:
              ko: 네 노드가 모두 자기 주소로 자동 복귀합니다.
              en: All four come back at their addresses on their own.
          - within: 120
            holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].hostname == n + '.example.com' && synchronized(n))"
            text:
              ko: 호스트 이름이 유지되고 시간이 동기화됩니다.
              en: They keep their host names, and their clocks are synchronized.
- revision: 4684c57cb1f944d3
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
    lab/exam/0..0:
      - id: guests-reboot
        title:
          ko: 네 가상 머신이 모두 재부팅됩니다.
          en: All four machines reboot.
        weight: 1
        do:
          - reboot: node1
          - reboot: node2
          - reboot: node3
          - reboot: node4
        expect:
          - within: 120
            holds: "['1', '2', '3', '4'].all(i, machines['node' + i].running && '192.168.90.1' + i + '0' in machines['node' + i].addresses.eth1)"
            text:
              ko: 네 노드가 모두 자기 주소로 자동 복귀합니다.
              en: All four come back at their addresses on their own.
          - within: 120
            holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].hostname == n + '.example.com' && synchronized(n))"
            text:
              ko: 호스트 이름이 유지되고 시간이 동기화됩니다.
              en: They keep their host names, and their clocks are synchronized.
- revision: ce4d4bd2fb8b919a
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/networks/checks/0..2:
      - holds: networks.internal.address.startsWith('192.168.90.')
        otherwise:
          ko: 192.168.90.0/24 대역의 internal 네트워크가 없습니다.
          en: There is no network internal in 192.168.90.0/24.
    lab/goals/machines/checks/4..5: []
- revision: 3f7f349f3f1f79ac
  releases:
    - 0.4.0
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 2
    lab/enforcesLabels: null
    lab/tolerated: null
    lab/goals/machines/checks/3..5: []
- revision: 6e7c219008cdf622
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/addresses/text/ko: nodeN의 eth1 주소는 192.168.90.1N0이고, eth1을 지나는 기본 경로는 없습니다.
    lab/goals/addresses/text/en: eth1 of nodeN has the address 192.168.90.1N0 and carries no default route.
    lab/goals/addresses/checks/0..4:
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
      - holds: "'192.168.90.140' in machines.node4.addresses.eth1"
        otherwise:
          ko: node4의 eth1에 192.168.90.140 주소가 없습니다.
          en: eth1 of node4 does not have the address 192.168.90.140.
- revision: 056d61600b857467
  releases:
    - 0.1.0
    - 0.2.0
  print: 5743d63da3a6ae8c
  changes:
    lab/format: null
    lab/title/ko: 랩 구성
    lab/goals/libvirt/text/ko: 호스트에 가상화 도구가 있고 libvirtd가 실행됩니다.
    lab/goals/libvirt/text/en: The host has the tools, and libvirtd runs.
    lab/goals/libvirt/checks/0/otherwise/ko: libvirt, virt-install, virt-builder 가운데 없는 것이 있습니다.
    lab/goals/libvirt/checks/0/otherwise/en: One of libvirt, virt-install and virt-builder is missing.
    lab/goals/libvirt/checks/1/otherwise/ko: libvirtd가 실행되지 않거나 부팅할 때 시작하지 않습니다.
    lab/goals/libvirt/checks/1/otherwise/en: libvirtd doesn't run, or doesn't start at boot.
    lab/goals/libvirt/level: required
    lab/goals/networks/text/ko: default와 internal 네트워크가 켜져 있고 호스트와 함께 시작합니다.
    lab/goals/networks/text/en: The networks default and internal are up, and start with the host.
    lab/goals/networks/checks/0/otherwise/ko: 192.168.90.0/24에 internal 네트워크가 없습니다.
    lab/goals/networks/checks/1..3:
      - holds: "['default', 'internal'].all(n, networks[n].active && networks[n].autostart)"
        otherwise:
          ko: 꺼져 있거나 자동 시작이 아닌 네트워크가 있습니다.
          en: A network is inactive, or isn't marked to start with the host.
    lab/goals/networks/level: required
    lab/goals/machines/text/ko: node1부터 node4까지 실행되고 호스트와 함께 시작합니다.
    lab/goals/machines/text/en: node1 to node4 run, and start with the host.
    lab/goals/machines/checks/0..3:
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].running)"
        otherwise:
          ko: 아직 없거나 부팅되지 않은 가상머신이 있습니다.
          en: A machine isn't there yet, or hasn't booted.
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].networks) > 1 && machines[n].networks.eth0 == 'default' && machines[n].networks.eth1 == 'internal')"
        otherwise:
          ko: eth0은 default에, eth1은 internal에 연결되어야 합니다.
          en: eth0 belongs in default, and eth1 in internal.
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].autostart)"
        otherwise:
          ko: 자동 시작이 아닌 가상머신이 있습니다.
          en: A machine isn't marked to start with the host.
    lab/goals/machines/level: required
    lab/goals/addresses/text/ko: nodeN의 eth1에 192.168.90.1N0이 있고, 기본 경로는 eth1로 나가지 않습니다.
    lab/goals/addresses/text/en: eth1 of nodeN has 192.168.90.1N0, and no default route goes through it.
    lab/goals/addresses/checks/0..5:
      - holds: "['1', '2', '3', '4'].all(i, '192.168.90.1' + i + '0' in machines['node' + i].addresses.eth1)"
        otherwise:
          ko: eth1에 자기 주소가 없는 노드가 있습니다.
          en: Some node doesn't have its address on eth1.
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, !('eth1' in machines[n].defaultRoutes))"
        otherwise:
          ko: 기본 경로가 eth1로도 나가는 노드가 있습니다.
          en: Some node has a default route through eth1.
    lab/goals/addresses/level: required
    lab/goals/names/text/ko: 호스트 이름은 nodeN.example.com이고, 모든 노드가 네 이름을 압니다.
    lab/goals/names/text/en: Each is called nodeN.example.com, and knows all four names.
    lab/goals/names/checks/0..2:
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].hostname == n + '.example.com')"
        otherwise:
          ko: 호스트 이름이 nodeN.example.com이 아닌 노드가 있습니다.
          en: Some node isn't called nodeN.example.com.
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, ['1', '2', '3', '4'].all(i, resolves(n, 'node' + i, '192.168.90.1' + i + '0') && resolves(n, 'node' + i + '.example.com', '192.168.90.1' + i + '0')))"
        otherwise:
          ko: 짧은 이름이나 긴 이름을 192.168.90.1N0으로 풀지 못하는 노드가 있습니다.
          en: Some node doesn't resolve every name, short and long, to 192.168.90.1N0.
    lab/goals/names/level: required
    lab/goals/time/text/en: The clocks of all four are synchronized.
    lab/goals/time/checks/0..1:
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, synchronized(n))"
        otherwise:
          ko: 시간 서버를 따르지 않는 노드가 있습니다.
          en: Some node follows no time server.
    lab/goals/time/level: required
    lab/goals/vip/text/ko: 192.168.90.250은 VIP로 비워 둡니다.
    lab/goals/vip/text/en: 192.168.90.250 is kept free for the VIP.
    lab/goals/vip/checks/0/otherwise/ko: internal이 없거나, 그 DHCP 범위에 192.168.90.250이 들어 있습니다.
    lab/goals/vip/checks/0/otherwise/en: internal is missing, or its DHCP range has 192.168.90.250 in it.
    lab/goals/vip/checks/1/otherwise/ko: 192.168.90.250을 가진 머신이 있습니다.
    lab/goals/vip/checks/1/otherwise/en: A machine has 192.168.90.250.
    lab/goals/vip/level: required
    lab/goals/storage/text/ko: storage 네트워크가 따로 있습니다.
    lab/goals/storage/text/en: There is a network of its own for storage.
    lab/goals/storage/checks/0/otherwise/ko: storage가 없거나, 꺼져 있거나, 자동 시작이 아닙니다.
    lab/goals/storage/checks/0/otherwise/en: storage is missing, inactive, or isn't marked to start with the host.
    lab/exam/guests-reboot/title/ko: 네 가상머신이 재부팅합니다.
    lab/exam/guests-reboot/weight: null
    lab/exam/guests-reboot/expect/0..1:
      - within: 120
        holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].running) && ['1', '2', '3', '4'].all(i, '192.168.90.1' + i + '0' in machines['node' + i].addresses.eth1)"
        text:
          ko: 명령 없이 네 노드가 자기 주소로 돌아옵니다.
          en: All four are back at their addresses without a command.
    lab/exam/guests-reboot/expect/1/text/ko: 이름과 시간이 맞습니다.
    lab/exam/guests-reboot/expect/1/text/en: Their names and clocks are right.
    lab/exam/host-reboots/title/ko: 호스트가 재부팅합니다.
    lab/exam/host-reboots/weight: null
    lab/exam/host-reboots/expect/0..1:
      - within: 120
        holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].running) && ['1', '2', '3', '4'].all(i, '192.168.90.1' + i + '0' in machines['node' + i].addresses.eth1)"
        text:
          ko: 명령 없이 네 노드가 자기 주소로 돌아옵니다.
          en: All four are back at their addresses without a command.
    lab/exam/host-reboots/expect/1/text/ko: 이름과 시간이 맞습니다.
    lab/exam/host-reboots/expect/1/text/en: Their names and clocks are right.
