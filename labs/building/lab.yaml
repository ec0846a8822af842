# The environment of the course: four virtual machines on an empty host.
id: building
exercise: ex00
title:
  ko: 실습 환경 구축
  en: Building the lab
duration: 45
subject: hypervisor
difficulty: intermediate
world: empty
machines: [host, node1, node2, node3, node4]

# There is no cluster yet.
tolerated: all

goals:
  - id: libvirt
    text:
      ko: 호스트에 가상화 도구가 설치되어 있고 libvirtd가 실행 중입니다.
      en: The host has the virtualization tools, and libvirtd is running.
    checks:
      - holds: "['libvirt-daemon', 'libvirt-client', 'virt-install', 'guestfs-tools'].all(p, p in machines.host.packages)"
        otherwise: {ko: 'libvirt, virt-install, virt-builder 중 설치되지 않은 것이 있습니다.', en: 'libvirt, virt-install and virt-builder are not all installed.'}
      - holds: machines.host.units.libvirtd.active && machines.host.units.libvirtd.enabled
        otherwise: {ko: libvirtd가 실행 중이 아니거나 부팅할 때 시작되지 않습니다., en: libvirtd is not both running and enabled.}

  - id: networks
    text:
      ko: default와 internal 네트워크가 활성 상태이고, 호스트가 부팅할 때 시작됩니다.
      en: The networks default and internal are active and start with the host.
    checks:
      - holds: networks.internal.address == '192.168.90.1/24'
        otherwise: {ko: 호스트의 주소가 192.168.90.1/24인 internal 네트워크가 없습니다., en: There is no network internal in which the host is 192.168.90.1/24.}
      - holds: networks.internal.isolated
        otherwise: {ko: internal 네트워크가 격리되어 있지 않습니다., en: The network internal is not isolated.}
      - holds: networks.default.active && networks.default.autostart
        otherwise: {ko: default 네트워크가 비활성 상태이거나 자동 시작으로 설정되지 않았습니다., en: The network default is not both active and set to autostart.}
      - holds: networks.internal.active && networks.internal.autostart
        otherwise: {ko: internal 네트워크가 비활성 상태이거나 자동 시작으로 설정되지 않았습니다., en: The network internal is not both active and set to autostart.}

  - id: machines
    text:
      ko: node1부터 node4까지 실행 중이고, 호스트가 부팅할 때 시작됩니다.
      en: node1 to node4 are running and start with the host.
    settling: &booting machines.exists(n, machines[n].installed && (machines[n].booting || machines[n].running && double(now) < double(machines[n].bootedAt) + 15.0))
    checks:
      - each: &nodes [node1, node2, node3, node4]
        holds: machines.$node.running
        otherwise: {ko: $node 가상 머신이 없거나 부팅되지 않았습니다., en: $node does not exist or has not booted.}
      - each: *nodes
        holds: size(machines.$node.networks) > 1 && machines.$node.networks.eth0 == 'default' && machines.$node.networks.eth1 == 'internal'
        otherwise: {ko: '$node의 eth0은 default에, eth1은 internal에 연결되어야 합니다.', en: 'On $node, eth0 must be connected to default and eth1 to internal.'}
      - each: *nodes
        holds: machines.$node.autostart
        otherwise: {ko: $node 가상 머신이 자동 시작으로 설정되지 않았습니다., en: $node is not set to autostart.}
      - each: *nodes
        holds: >-
          machines.$node.cpus >= 2 && machines.$node.memoryMib >= 4096
        otherwise: {ko: $node에는 CPU 2개와 메모리 4 GiB가 필요합니다., en: $node needs 2 CPUs and 4 GiB of memory.}
      - each: *nodes
        holds: machines.$node.diskGib >= 10
        otherwise: {ko: $node의 디스크가 10 GiB보다 작습니다., en: The disk of $node is smaller than 10 GiB.}
      - each: *nodes
        holds: >-
          password('$node', 'root', 'centos')
        otherwise: {ko: $node의 root 암호가 centos가 아닙니다., en: The root password of $node is not centos.}
      - each: [node1, node2, node3, node4]
        holds: file('$node', '/etc/os-release').contains('CentOS Stream 9')
        otherwise:
          ko: $node의 운영 체제가 CentOS Stream 9가 아닙니다.
          en: $node doesn't run CentOS Stream 9.

  - id: addresses
    text:
      ko: nodeN의 eth1 주소는 192.168.90.1N0/24이고, eth1을 지나는 기본 경로는 없습니다.
      en: eth1 of nodeN has the address 192.168.90.1N0/24 and carries no default route.
    settling: *booting
    checks:
      - holds: "'192.168.90.110/24' in machines.node1.cidrs.eth1"
        otherwise: {ko: node1의 eth1에 192.168.90.110/24 주소가 없습니다., en: eth1 of node1 does not have the address 192.168.90.110/24.}
      - holds: "'192.168.90.120/24' in machines.node2.cidrs.eth1"
        otherwise: {ko: node2의 eth1에 192.168.90.120/24 주소가 없습니다., en: eth1 of node2 does not have the address 192.168.90.120/24.}
      - holds: "'192.168.90.130/24' in machines.node3.cidrs.eth1"
        otherwise: {ko: node3의 eth1에 192.168.90.130/24 주소가 없습니다., en: eth1 of node3 does not have the address 192.168.90.130/24.}
      - holds: "'192.168.90.140/24' in machines.node4.cidrs.eth1"
        otherwise: {ko: node4의 eth1에 192.168.90.140/24 주소가 없습니다., en: eth1 of node4 does not have the address 192.168.90.140/24.}
      - each: *nodes
        holds: "!('eth1' in machines.$node.defaultRoutes)"
        otherwise: {ko: $node에 eth1을 지나는 기본 경로가 있습니다., en: $node has a default route through eth1.}

  - id: names
    text:
      ko: 호스트 이름은 nodeN.example.com이고, 모든 노드에서 네 이름이 해석됩니다.
      en: Each node is named nodeN.example.com and resolves all four names.
    checks:
      - each: *nodes
        holds: machines.$node.hostname == '$node.example.com'
        otherwise: {ko: $node의 호스트 이름이 $node.example.com이 아닙니다., en: The host name of $node is not $node.example.com.}
      - each: *nodes
        holds: "['1', '2', '3', '4'].all(i, ['', '.example.com'].all(domain, resolves('$node', 'node' + i + domain, '192.168.90.1' + i + '0')))"
        otherwise: {ko: $node에서 192.168.90.1N0으로 해석되지 않는 짧은 이름 또는 전체 이름이 있습니다., en: 'On $node, not every short and full name resolves to 192.168.90.1N0.'}

  - id: time
    text:
      ko: 네 노드의 시간이 동기화되어 있습니다.
      en: The clocks of all four nodes are synchronized.
    settling: *booting
    checks:
      - each: *nodes
        holds: synchronized('$node')
        otherwise: {ko: $node의 시간이 시간 서버와 동기화되지 않았습니다., en: $node is not synchronized with a time server.}

  - id: vip
    text:
      ko: 192.168.90.250은 가상 IP용으로 비워 둡니다.
      en: 192.168.90.250 is kept free for the virtual IP.
    checks:
      - holds: "'internal' in networks && !mayLease('internal', '192.168.90.250')"
        otherwise: {ko: internal 네트워크가 없거나 DHCP가 192.168.90.250을 할당할 수 있습니다., en: 'The network internal is missing, or its DHCP server could lease 192.168.90.250.'}
      - holds: machines.all(n, machines[n].addresses.all(nic, !('192.168.90.250' in machines[n].addresses[nic])))
        otherwise: {ko: 192.168.90.250을 사용하는 머신이 있습니다., en: A machine is using 192.168.90.250.}

  - id: storage
    level: extended
    text:
      ko: 스토리지 전용 네트워크 storage가 있습니다.
      en: There is a dedicated network named storage.
    checks:
      - holds: networks.storage.active && networks.storage.autostart
        otherwise: {ko: 활성 상태이고 자동 시작되는 storage 네트워크가 없습니다., en: No network storage is both active and set to autostart.}

hints:
  - goal: libvirt
    when: "!['libvirt-daemon', 'libvirt-client', 'virt-install', 'guestfs-tools'].all(p, p in machines.host.packages)"
    nudge: {ko: dnf group list를 확인합니다., en: Check dnf group list.}
    diagnosis: {ko: libvirt는 Virtualization Host 그룹에 있고 virt-builder는 libguestfs-tools-c에 있습니다., en: 'libvirt is in the group Virtualization Host, and virt-builder is in libguestfs-tools-c.'}
    command: {machine: host, type: dnf -y groupinstall "Virtualization Host" && dnf -y install libguestfs-tools-c virt-install}
  - goal: libvirt
    when: "!machines.host.units.libvirtd.active || !machines.host.units.libvirtd.enabled"
    nudge: {ko: systemctl status libvirtd를 확인합니다., en: Check systemctl status libvirtd.}
    diagnosis: {ko: 설치만으로는 데몬이 시작되지 않습니다., en: Installing a daemon does not start it.}
    command: {machine: host, type: systemctl enable --now libvirtd}

  - goal: networks
    when: machines.host.units.libvirtd.active && !('internal' in networks)
    nudge: &networks {ko: virsh net-list --all을 확인합니다., en: Check virsh net-list --all.}
    diagnosis:
      ko: 네트워크는 virsh define이 아니라 virsh net-define으로 XML 파일에서 만듭니다.
      en: A network is created from an XML file with virsh net-define, not virsh define.
    command:
      machine: host
      type: |-
        cat > internal-network.xml <<EOF
        <network>
          <name>internal</name>
          <ip address='192.168.90.1' netmask='255.255.255.0'>
            <dhcp><range start='192.168.90.2' end='192.168.90.99'/></dhcp>
          </ip>
        </network>
        EOF
        virsh net-define internal-network.xml
  - goal: networks
    when: machines.host.units.libvirtd.active && !(networks.internal.address == '192.168.90.1/24' && networks.internal.isolated)
    nudge: &dump {ko: virsh net-dumpxml internal을 확인합니다., en: Check virsh net-dumpxml internal.}
    diagnosis:
      ko: internal의 주소가 다르거나 forward 요소가 있으므로, 지우고 다시 정의합니다.
      en: internal has another address or a forward element, so remove it and define it again.
    command: {machine: host, type: virsh net-destroy internal; virsh net-undefine internal}
  - goal: networks
    when: machines.host.units.libvirtd.active && !(networks.default.active && networks.default.autostart)
    nudge: *networks
    diagnosis: &three {ko: '네트워크의 정의, 시작, 자동 시작은 각각 다른 명령입니다.', en: 'Defining a network, starting it and making it start with the host are three separate commands.'}
    command: {machine: host, type: virsh net-start default; virsh net-autostart default}
  - goal: networks
    when: machines.host.units.libvirtd.active
    nudge: *networks
    diagnosis: *three
    command: {machine: host, type: virsh net-start internal; virsh net-autostart internal}

  - goal: machines
    each: *nodes
    when: "'$node' in machines && machines.$node.running && machines.$node.diskGib < 10"
    nudge: {ko: $node에서 lsblk를 확인합니다., en: Check lsblk on $node.}
    diagnosis:
      ko: 디스크가 10 GiB보다 작으므로, 머신을 끄고 이미지를 늘립니다.
      en: The disk is smaller than 10 GiB, so shut down and enlarge its image.
    command:
      machine: host
      type: virsh shutdown $node; sleep 15; qemu-img resize /var/lib/libvirt/images/$node.qcow2 10G; virsh start $node; sleep 15
  - goal: machines
    each: *nodes
    when: >-
      '$node' in machines && !(machines.$node.cpus >= 2 && machines.$node.memoryMib >= 4096)
    nudge: {ko: virsh dominfo $node 출력을 확인합니다., en: Check virsh dominfo $node.}
    diagnosis:
      ko: $node의 CPU나 메모리가 부족하므로, 정의만 지우고 같은 이미지를 다시 가져옵니다.
      en: $node lacks CPUs or memory, so remove only its definition and import the image again.
    command:
      machine: host
      type: >-
        virsh destroy $node; virsh undefine $node --snapshots-metadata
  - goal: machines
    each: *nodes
    when: >-
      '$node' in machines && machines.$node.running && !password('$node', 'root', 'centos')
    nudge: {ko: 'virt-builder에 어떤 암호를 지정했습니까?', en: 'Which password did you give virt-builder?'}
    diagnosis: {ko: --root-password를 생략하면 임의의 암호가 설정됩니다., en: 'Without --root-password, the image gets a random one.'}
    command:
      machine: $node
      type: >-
        echo root:centos | chpasswd
  - goal: machines
    each: *nodes
    when: >-
      '$node' in machines && machines.$node.booting && !machines.$node.installed
    nudge: {ko: virsh console $node에 무엇이 나옵니까?, en: What does virsh console $node show?}
    diagnosis:
      ko: $node의 디스크에 운영체제가 없으므로, 머신과 디스크를 삭제하고 virt-builder 이미지로 다시 만듭니다.
      en: The disk of $node has no operating system, so delete both and start from a virt-builder image.
    command: {machine: host, type: virsh destroy $node; virsh undefine $node --remove-all-storage}
  - goal: machines
    each: *nodes
    when: >-
      'default' in networks && 'internal' in networks && networks.default.active && networks.internal.active && !('$node' in machines)
    nudge: {ko: ls /var/lib/libvirt/images와 virsh list --all을 확인합니다., en: Check ls /var/lib/libvirt/images and virsh list --all.}
    diagnosis:
      ko: 이미지가 없으면 virt-builder로 만들고, virt-install로 가져옵니다.
      en: Build an image with virt-builder unless there is one, and import it with virt-install.
    command:
      machine: host
      type: |-
        ls /var/lib/libvirt/images/$node.qcow2 || virt-builder --size 10G --format qcow2 --root-password password:centos -o /var/lib/libvirt/images/$node.qcow2 centosstream-9
        virt-install --memory 4096 --cpu host-passthrough --vcpus 2 -n $node --disk /var/lib/libvirt/images/$node.qcow2,cache=none,bus=virtio -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import --osinfo centos-stream9
  - goal: machines
    each: *nodes
    when: >-
      'default' in networks && 'internal' in networks && '$node' in machines && networks.default.active && networks.internal.active && (!machines.$node.running || !machines.$node.autostart)
    nudge: {ko: virsh dominfo $node의 State와 Autostart를 확인합니다., en: Check State and Autostart in virsh dominfo $node.}
    diagnosis: {ko: $node 가상 머신이 꺼져 있거나 자동 시작으로 설정되지 않았습니다., en: $node is powered off or not set to autostart.}
    command: {machine: host, type: virsh start $node; virsh autostart $node}
  - goal: machines
    each: *nodes
    when: >-
      'internal' in networks && '$node' in machines && networks.internal.active && size(machines.$node.networks) == 1 && machines.$node.networks.eth0 == 'default'
    nudge: &nics {ko: virsh domiflist $node 출력을 확인합니다., en: Check virsh domiflist $node.}
    diagnosis: {ko: $node에 두 번째 NIC가 없습니다. --persistent를 붙여야 다음 부팅에도 유지됩니다., en: $node has no second NIC. --persistent keeps it across restarts.}
    command: {machine: host, type: virsh attach-interface $node network internal --model virtio --persistent}
  - goal: machines
    each: *nodes
    when: >-
      'internal' in networks && '$node' in machines && networks.internal.active && (machines.$node.networks.eth0 != 'default' || machines.$node.networks.eth1 != 'internal')
    nudge: *nics
    diagnosis:
      ko: NIC가 다른 네트워크에 연결되어 있으므로, 정의만 지우고 같은 이미지를 다시 가져옵니다.
      en: A NIC is on another network, so remove only the definition and import the image again.
    command: {machine: host, type: virsh destroy $node; virsh undefine $node --snapshots-metadata}

  - goal: addresses
    when: >-
      'node1' in machines && machines.node1.running && (!('192.168.90.110/24' in machines.node1.cidrs.eth1) || 'eth1' in machines.node1.defaultRoutes)
    nudge: &ip {ko: ip -br address와 ip route를 확인합니다., en: Check ip -br address and ip route.}
    diagnosis: &profile
      ko: eth1에는 고정 주소가 있고 게이트웨이가 없는 프로필 하나가 필요합니다.
      en: eth1 needs one profile, with a static address and no gateway.
    command:
      machine: node1
      type: |-
        nmcli con delete eth1
        nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.110/24 ipv4.never-default yes &&
        nmcli con up eth1
  - goal: addresses
    when: >-
      'node2' in machines && machines.node2.running && (!('192.168.90.120/24' in machines.node2.cidrs.eth1) || 'eth1' in machines.node2.defaultRoutes)
    nudge: *ip
    diagnosis: *profile
    command:
      machine: node2
      type: |-
        nmcli con delete eth1
        nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.120/24 ipv4.never-default yes &&
        nmcli con up eth1
  - goal: addresses
    when: >-
      'node3' in machines && machines.node3.running && (!('192.168.90.130/24' in machines.node3.cidrs.eth1) || 'eth1' in machines.node3.defaultRoutes)
    nudge: *ip
    diagnosis: *profile
    command:
      machine: node3
      type: |-
        nmcli con delete eth1
        nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.130/24 ipv4.never-default yes &&
        nmcli con up eth1
  - goal: addresses
    when: >-
      'node4' in machines && machines.node4.running && (!('192.168.90.140/24' in machines.node4.cidrs.eth1) || 'eth1' in machines.node4.defaultRoutes)
    nudge: *ip
    diagnosis: *profile
    command:
      machine: node4
      type: |-
        nmcli con delete eth1
        nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.140/24 ipv4.never-default yes &&
        nmcli con up eth1

  - goal: names
    each: *nodes
    when: >-
      '$node' in machines && machines.$node.running && machines.$node.hostname != '$node.example.com'
    nudge: {ko: $node에서 hostname 명령은 어떤 이름을 출력합니까?, en: Which name does the command hostname print on $node?}
    diagnosis: {ko: 호스트 이름은 hostnamectl로 설정합니다., en: Set the host name with hostnamectl.}
    command: {machine: $node, type: hostnamectl set-hostname $node.example.com}
  - goal: names
    each: *nodes
    when: >-
      '$node' in machines && machines.$node.running && !['1', '2', '3', '4'].all(i, ['', '.example.com'].all(domain, resolves('$node', 'node' + i + domain, '192.168.90.1' + i + '0')))
    nudge: {ko: $node에서 getent hosts로 네 이름을 조회해 봅니다., en: Look up the four names with getent hosts on $node.}
    diagnosis:
      ko: 노드마다 /etc/hosts가 따로 있으며, 이 명령은 그 파일을 새로 씁니다.
      en: Each node has its own /etc/hosts, which this command rewrites.
    command:
      machine: $node
      type: |-
        cat <<EOF > /etc/hosts
        127.0.0.1 localhost
        192.168.90.110 node1.example.com node1
        192.168.90.120 node2.example.com node2
        192.168.90.130 node3.example.com node3
        192.168.90.140 node4.example.com node4
        EOF

  - goal: time
    each: *nodes
    when: >-
      '$node' in machines && machines.$node.running && !file('$node', '/etc/chrony.conf').matches(r'(^|\n)pool 2\.centos') && !synchronized('$node')
    nudge: &sources {ko: $node에서 chronyc sources를 확인합니다., en: Check chronyc sources on $node.}
    diagnosis: {ko: /etc/chrony.conf에 기본 시간 서버가 없습니다., en: /etc/chrony.conf does not list the default time servers.}
    command: {machine: $node, type: echo 'pool 2.centos.pool.ntp.org iburst' >> /etc/chrony.conf}
  - goal: time
    each: *nodes
    when: >-
      '$node' in machines && machines.$node.running && !synchronized('$node')
    nudge: *sources
    diagnosis:
      ko: chronyd가 실행 중이고 eth0으로 시간 서버에 닿아야 몇 초 뒤에 동기화됩니다.
      en: Synchronizing takes a few seconds once chronyd runs and reaches a time server through eth0.
    command: {machine: $node, type: timedatectl set-ntp true; systemctl restart chronyd; sleep 10}

  - goal: vip
    when: >-
      'internal' in networks && networks.internal.active && mayLease('internal', '192.168.90.250')
    nudge: *dump
    diagnosis:
      ko: DHCP가 가상 IP를 임대할 수 있으므로, 노드에 필요 없는 DHCP 범위를 지웁니다.
      en: DHCP could lease the virtual IP, so delete its range, which the nodes don't need.
    command:
      machine: host
      type: virsh net-update internal delete ip-dhcp-range "$(virsh net-dumpxml internal --xpath //range)" --live --config

  - goal: storage
    when: machines.host.units.libvirtd.active
    nudge: *networks
    diagnosis: {ko: internal과 같은 방법으로 192.168.100.0/24 대역에 만듭니다., en: 'Create it like internal, in 192.168.100.0/24.'}
    command:
      machine: host
      type: |-
        cat > storage-network.xml <<EOF
        <network>
          <name>storage</name>
          <ip address='192.168.100.1' netmask='255.255.255.0'></ip>
        </network>
        EOF
        virsh net-define storage-network.xml
        virsh net-start storage
        virsh net-autostart storage

  - goal: [host-reboots, guests-reboot]
    each: [node1, node2, node3, node4]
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
  - goal: [host-reboots, guests-reboot]
    each: [node1, node2, node3, node4]
    when: >-
      '$node' in machines
      && file('$node', '/etc/NetworkManager/system-connections/eth1.nmconnection').contains('autoconnect=false')
    nudge: {ko: $node에서 nmcli con show eth1 출력을 확인합니다., en: Check nmcli con show eth1 on $node.}
    diagnosis:
      ko: autoconnect가 꺼져 있어 부팅할 때 이 프로필이 활성화되지 않습니다.
      en: With autoconnect off, this profile isn't activated at boot.
    command: {machine: $node, type: nmcli con mod eth1 connection.autoconnect yes}
  - goal: [host-reboots, guests-reboot]
    each: [node1, node2, node3, node4]
    when: >-
      '$node' in machines && machines.$node.hostname == '$node.example.com'
      && !file('$node', '/etc/hostname').contains('$node.example.com')
    nudge: {ko: $node의 /etc/hostname을 읽어 봅니다., en: Read /etc/hostname on $node.}
    diagnosis: {ko: 재부팅한 뒤에는 정적 호스트 이름만 남습니다., en: Only the static host name survives a reboot.}
    command: {machine: $node, type: hostnamectl set-hostname $node.example.com}
  - goal: [host-reboots, guests-reboot]
    each: [node1, node2, node3, node4]
    when: "'$node' in machines && machines.$node.units.chronyd.active && !machines.$node.units.chronyd.enabled"
    nudge: {ko: $node에서 systemctl is-enabled chronyd 출력을 확인합니다., en: Check systemctl is-enabled chronyd on $node.}
    diagnosis: {ko: chronyd가 지금은 실행 중이지만 부팅할 때는 시작되지 않습니다., en: "chronyd runs now, but doesn't start at boot."}
    command: {machine: $node, type: systemctl enable chronyd}
  - goal: host-reboots
    nudge: {ko: 호스트가 부팅하면 무엇이 스스로 시작됩니까?, en: What starts by itself when the host boots?}
    diagnosis:
      ko: libvirtd와 두 네트워크, 네 머신이 모두 자동으로 시작되어야 합니다.
      en: libvirtd, both networks and all four machines must start automatically.
    command: {machine: host, type: virsh net-list --all; virsh list --all --autostart}
  - goal: guests-reboot
    nudge: {ko: 재부팅하면 사라지는 설정은 무엇입니까?, en: Which settings does a reboot lose?}
    diagnosis:
      ko: 주소는 연결 프로필에, 이름은 /etc/hostname과 /etc/hosts에 있어야 남습니다.
      en: An address lasts only in a connection profile, and names only in /etc/hostname and /etc/hosts.
    command: {machine: node1, type: nmcli con; cat /etc/hostname /etc/hosts}

promises:
  - id: host-reboots
    title: {ko: 호스트가 재부팅됩니다., en: The host reboots.}
    keepsGoals: [addresses, names, time]
    under: [reboot]
    on: [host]
  - id: guests-reboot
    keepsGoals: [addresses, names, time]
    under: [restart]

symptoms:
  - {at: start, machine: host, run: virsh list, shows: 'virsh: command not found'}
  - {at: end, machine: host, run: virsh define --file internal-network.xml, shows: "expecting root element of 'domain'"}
  - {at: end, machine: host, run: virt-install -n node5 --import, shows: OS name is required}
