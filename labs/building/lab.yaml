# The lab's set-up: four machines from nothing.
id: building
format: 2
exercise: ex00
title:
  ko: 랩 구성
  en: Building the lab
world: empty
machines: [host, node1, node2, node3, node4]

goals:
  - id: libvirt
    level: required
    text:
      ko: 호스트에 가상화 도구가 있고 libvirtd가 실행됩니다.
      en: The host has the tools, and libvirtd runs.
    checks:
      - holds: >-
          ['libvirt-daemon', 'libvirt-client', 'virt-install', 'guestfs-tools'].all(p, p in machines.host.packages)
        otherwise:
          ko: libvirt, virt-install, virt-builder 가운데 없는 것이 있습니다.
          en: One of libvirt, virt-install and virt-builder is missing.
      - holds: >-
          machines.host.units.libvirtd.active && machines.host.units.libvirtd.enabled
        otherwise:
          ko: libvirtd가 실행되지 않거나 부팅할 때 시작하지 않습니다.
          en: libvirtd doesn't run, or doesn't start at boot.

  - id: networks
    level: required
    text:
      ko: default와 internal 네트워크가 켜져 있고 호스트와 함께 시작합니다.
      en: The networks default and internal are up, and start with the host.
    checks:
      - holds: >-
          networks.internal.address.startsWith('192.168.90.')
        otherwise:
          ko: 192.168.90.0/24에 internal 네트워크가 없습니다.
          en: There is no network internal in 192.168.90.0/24.
      - holds: >-
          ['default', 'internal'].all(n, networks[n].active && networks[n].autostart)
        otherwise:
          ko: 꺼져 있거나 자동 시작이 아닌 네트워크가 있습니다.
          en: A network is inactive, or isn't marked to start with the host.

  - id: machines
    level: required
    text:
      ko: node1부터 node4까지 실행되고 호스트와 함께 시작합니다.
      en: node1 to node4 run, and start with the host.
    settling: &booting machines.exists(n, machines[n].installed && (machines[n].booting || machines[n].running && double(now) < double(machines[n].bootedAt) + 15.0))
    checks:
      - holds: >-
          ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].running)
        otherwise:
          ko: 아직 없거나 부팅되지 않은 가상머신이 있습니다.
          en: A machine isn't there yet, or hasn't booted.
      - holds: >-
          ['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].networks) > 1 && machines[n].networks.eth0 == 'default' && machines[n].networks.eth1 == 'internal')
        otherwise:
          ko: eth0은 default에, eth1은 internal에 연결되어야 합니다.
          en: eth0 belongs in default, and eth1 in internal.
      - holds: >-
          ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].autostart)
        otherwise:
          ko: 자동 시작이 아닌 가상머신이 있습니다.
          en: A machine isn't marked to start with the host.

  - id: addresses
    level: required
    text:
      ko: nodeN의 eth1에 192.168.90.1N0이 있고, 기본 경로는 eth1로 나가지 않습니다.
      en: eth1 of nodeN has 192.168.90.1N0, and no default route goes through it.
    settling: *booting
    checks:
      - holds: >-
          ['1', '2', '3', '4'].all(i, '192.168.90.1' + i + '0' in machines['node' + i].addresses.eth1)
        otherwise:
          ko: eth1에 자기 주소가 없는 노드가 있습니다.
          en: Some node doesn't have its address on eth1.
      - holds: >-
          ['node1', 'node2', 'node3', 'node4'].all(n, !('eth1' in machines[n].defaultRoutes))
        otherwise:
          ko: 기본 경로가 eth1로도 나가는 노드가 있습니다.
          en: Some node has a default route through eth1.

  - id: names
    level: required
    text:
      ko: 호스트 이름은 nodeN.example.com이고, 모든 노드가 네 이름을 압니다.
      en: Each is called nodeN.example.com, and knows all four names.
    checks:
      - holds: >-
          ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].hostname == n + '.example.com')
        otherwise:
          ko: 호스트 이름이 nodeN.example.com이 아닌 노드가 있습니다.
          en: Some node isn't called nodeN.example.com.
      - holds: >-
          ['node1', 'node2', 'node3', 'node4'].all(n, ['1', '2', '3', '4'].all(i, resolves(n, 'node' + i, '192.168.90.1' + i + '0') && resolves(n, 'node' + i + '.example.com', '192.168.90.1' + i + '0')))
        otherwise:
          ko: 짧은 이름이나 긴 이름을 192.168.90.1N0으로 풀지 못하는 노드가 있습니다.
          en: Some node doesn't resolve every name, short and long, to 192.168.90.1N0.

  - id: time
    level: required
    text:
      ko: 네 노드의 시간이 동기화되어 있습니다.
      en: The clocks of all four are synchronized.
    settling: *booting
    checks:
      - holds: >-
          ['node1', 'node2', 'node3', 'node4'].all(n, synchronized(n))
        otherwise:
          ko: 시간 서버를 따르지 않는 노드가 있습니다.
          en: Some node follows no time server.

  - id: vip
    level: required
    text:
      ko: 192.168.90.250은 VIP로 비워 둡니다.
      en: 192.168.90.250 is kept free for the VIP.
    checks:
      - holds: >-
          'internal' in networks && !mayLease('internal', '192.168.90.250')
        otherwise:
          ko: internal이 없거나, 그 DHCP 범위에 192.168.90.250이 들어 있습니다.
          en: internal is missing, or its DHCP range has 192.168.90.250 in it.
      - holds: >-
          machines.all(n, machines[n].addresses.all(nic, !('192.168.90.250' in machines[n].addresses[nic])))
        otherwise:
          ko: 192.168.90.250을 가진 머신이 있습니다.
          en: A machine has 192.168.90.250.

  - id: storage
    level: extended
    text:
      ko: storage 네트워크가 따로 있습니다.
      en: There is a network of its own for storage.
    checks:
      - holds: >-
          networks.storage.active && networks.storage.autostart
        otherwise:
          ko: storage가 없거나, 꺼져 있거나, 자동 시작이 아닙니다.
          en: storage is missing, inactive, or isn't marked to start with the host.

hints:
  - goal: libvirt
    when: >-
      !['libvirt-daemon', 'libvirt-client', 'virt-install', 'guestfs-tools'].all(p, p in machines.host.packages)
    nudge:
      ko: dnf group list의 출력을 봅니다.
      en: Look at dnf group list.
    diagnosis:
      ko: libvirt는 Virtualization Host 그룹에, virt-builder는 libguestfs-tools-c에 있습니다.
      en: libvirt is in the group Virtualization Host, virt-builder in libguestfs-tools-c.
    command:
      machine: host
      type: >-
        dnf -y groupinstall "Virtualization Host" && dnf -y install libguestfs-tools-c virt-install
  - goal: libvirt
    nudge:
      ko: systemctl status libvirtd의 출력을 봅니다.
      en: Look at systemctl status libvirtd.
    diagnosis:
      ko: 설치만으로는 데몬이 시작되지 않습니다.
      en: Installing a daemon doesn't start it.
    command:
      machine: host
      type: >-
        systemctl enable --now libvirtd
  - goal: networks
    when: >-
      machines.host.units.libvirtd.active && !('internal' in networks)
    nudge:
      ko: virsh net-list --all의 출력을 봅니다.
      en: Look at virsh net-list --all.
    diagnosis:
      ko: 네트워크는 XML 파일에서 net-define으로 만듭니다. define은 가상머신용입니다.
      en: A network is made from an XML file by net-define; define is for machines.
    command:
      machine: host
      type: >-
        echo "<network><name>internal</name><ip address='192.168.90.1' netmask='255.255.255.0'><dhcp><range start='192.168.90.2' end='192.168.90.99'/></dhcp></ip></network>" > internal-network.xml && virsh net-define internal-network.xml
  - goal: networks
    when: >-
      machines.host.units.libvirtd.active && !networks.internal.address.startsWith('192.168.90.')
    nudge:
      ko: virsh net-dumpxml internal의 출력을 봅니다.
      en: Look at virsh net-dumpxml internal.
    diagnosis:
      ko: internal의 주소가 다릅니다. 지우고 다시 만듭니다.
      en: internal has another address. Remove it and make it again.
    command:
      machine: host
      type: >-
        virsh net-destroy internal; virsh net-undefine internal
  - goal: networks
    when: >-
      machines.host.units.libvirtd.active
    nudge:
      ko: virsh net-list --all의 출력을 봅니다.
      en: Look at virsh net-list --all.
    diagnosis:
      ko: 정의, 시작, 자동 시작은 서로 다른 명령입니다.
      en: Defining, starting and starting with the host are three commands.
    command:
      machine: host
      type: >-
        for n in default internal; do virsh net-start $n; virsh net-autostart $n; done
  - goal: machines
    when: >-
      ['node1', 'node2', 'node3', 'node4'].exists(n, n in machines && machines[n].booting && !machines[n].installed)
    nudge:
      ko: virsh console에 무엇이 보입니까?
      en: What does virsh console show?
    diagnosis:
      ko: 디스크에 운영체제가 없습니다. 그 가상머신을 지우고 virt-builder의 이미지로 다시 만듭니다.
      en: There is no system on the disk. Remove that machine and make it from an image of virt-builder.
    command:
      machine: host
      type: >-
        for n in node{1..4}; do virt-ls -d $n / &> /dev/null || virsh "destroy $n; undefine $n --remove-all-storage"; done
  - goal: machines
    when: >-
      machines.host.units.libvirtd.active && 'internal' in networks && ['default', 'internal'].all(n, networks[n].active && networks[n].autostart) && ['node1', 'node2', 'node3', 'node4'].exists(n, !(n in machines))
    nudge:
      ko: ls /var/lib/libvirt/images; virsh list --all의 출력을 봅니다.
      en: Look at ls /var/lib/libvirt/images; virsh list --all.
    diagnosis:
      ko: 가상머신마다 virt-builder로 이미지를 만들고 virt-install로 가져옵니다. --osinfo가 있어야 합니다.
      en: Each machine needs an image from virt-builder, which virt-install imports. It insists on --osinfo.
    command:
      machine: host
      type: >-
        for n in node{1..4}; do virsh domid $n &> /dev/null && continue;
        test -e /var/lib/libvirt/images/$n.qcow2 || virt-builder --size 10G --format qcow2 --root-password password:centos -o /var/lib/libvirt/images/$n.qcow2 centosstream-9;
        virt-install --memory 4096 --cpu host-passthrough --vcpus 2 -n $n --disk /var/lib/libvirt/images/$n.qcow2,cache=none,bus=virtio -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import --osinfo centos-stream9; done
  - goal: machines
    when: >-
      machines.host.units.libvirtd.active && 'internal' in networks && ['default', 'internal'].all(n, networks[n].active && networks[n].autostart) && ['node1', 'node2', 'node3', 'node4'].exists(n, !machines[n].running || !machines[n].autostart)
    nudge:
      ko: virsh list --all --autostart의 출력을 봅니다.
      en: Look at virsh list --all --autostart.
    diagnosis:
      ko: 꺼져 있거나 자동 시작이 아닌 가상머신이 있습니다.
      en: A machine is off, or wouldn't come back with the host.
    command:
      machine: host
      type: >-
        for n in node{1..4}; do virsh start $n; virsh autostart $n; done
  - goal: machines
    when: >-
      machines.host.units.libvirtd.active && 'internal' in networks && ['default', 'internal'].all(n, networks[n].active && networks[n].autostart) && ['node1', 'node2', 'node3', 'node4'].exists(n, size(machines[n].networks) < 2)
    nudge:
      ko: virsh domiflist node1의 출력을 봅니다.
      en: Look at virsh domiflist node1.
    diagnosis:
      ko: 두 번째 NIC가 없습니다. --persistent가 없으면 다음 시작 때 사라집니다.
      en: The second NIC is missing. Without --persistent it would be gone at the next start.
    command:
      machine: host
      type: >-
        for n in node{1..4}; do for net in default internal; do virsh domiflist $n | grep -q $net || virsh attach-interface $n network $net --model virtio --persistent; done; done
  - goal: machines
    when: >-
      machines.host.units.libvirtd.active && 'internal' in networks && ['default', 'internal'].all(n, networks[n].active && networks[n].autostart)
    nudge:
      ko: virsh domiflist node1의 출력을 봅니다.
      en: Look at virsh domiflist node1.
    diagnosis:
      ko: NIC의 순서가 다릅니다. 정의만 지우고 같은 이미지로 다시 만듭니다.
      en: The NICs are in another order. Drop only the definition, and import the same image again.
    command:
      machine: host
      type: >-
        for n in node{1..4}; do virsh -q domiflist $n | xargs | grep -q '^\S* \S* default\( \S*\)\{4\} internal' || virsh "destroy $n; undefine $n --snapshots-metadata"; done
  - goal: addresses
    when: >-
      'node1' in machines && machines['node1'].running && (!('192.168.90.110' in machines.node1.addresses.eth1) || 'eth1' in machines.node1.defaultRoutes)
    nudge: &addresses-nudge
      ko: ip -br address; ip route의 출력을 봅니다.
      en: Look at ip -br address; ip route.
    diagnosis: &addresses-diagnosis
      ko: eth1에는 고정 주소가 있고 게이트웨이는 없는 프로필이 필요합니다.
      en: eth1 needs a profile with a fixed address and no gateway.
    command:
      machine: node1
      type: >-
        nmcli con delete eth1 2> /dev/null; nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.110/24 ipv4.never-default yes && nmcli con up eth1
  - goal: addresses
    when: >-
      'node2' in machines && machines['node2'].running && (!('192.168.90.120' in machines.node2.addresses.eth1) || 'eth1' in machines.node2.defaultRoutes)
    nudge: *addresses-nudge
    diagnosis: *addresses-diagnosis
    command:
      machine: node2
      type: >-
        nmcli con delete eth1 2> /dev/null; nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.120/24 ipv4.never-default yes && nmcli con up eth1
  - goal: addresses
    when: >-
      'node3' in machines && machines['node3'].running && (!('192.168.90.130' in machines.node3.addresses.eth1) || 'eth1' in machines.node3.defaultRoutes)
    nudge: *addresses-nudge
    diagnosis: *addresses-diagnosis
    command:
      machine: node3
      type: >-
        nmcli con delete eth1 2> /dev/null; nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.130/24 ipv4.never-default yes && nmcli con up eth1
  - goal: addresses
    when: >-
      'node4' in machines && machines['node4'].running && (!('192.168.90.140' in machines.node4.addresses.eth1) || 'eth1' in machines.node4.defaultRoutes)
    nudge: *addresses-nudge
    diagnosis: *addresses-diagnosis
    command:
      machine: node4
      type: >-
        nmcli con delete eth1 2> /dev/null; nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.140/24 ipv4.never-default yes && nmcli con up eth1
  - goal: names
    when: >-
      'node1' in machines && machines['node1'].running && (machines.node1.hostname != 'node1.example.com' ||
      !['1', '2', '3', '4'].all(i, resolves('node1', 'node' + i, '192.168.90.1' + i + '0') && resolves('node1', 'node' + i + '.example.com', '192.168.90.1' + i + '0')))
    nudge: &names-nudge
      ko: uname -n; getent hosts node1 node4.example.com의 출력을 봅니다.
      en: Look at uname -n; getent hosts node1 node4.example.com.
    diagnosis: &names-diagnosis
      ko: 호스트 이름과 /etc/hosts는 노드마다 따로 설정합니다.
      en: Each node has a host name and an /etc/hosts of its own.
    command:
      machine: node1
      type: >-
        hostnamectl set-hostname node1.example.com; sed -i '/node[1-4]/d' /etc/hosts; for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
  - goal: names
    when: >-
      'node2' in machines && machines['node2'].running && (machines.node2.hostname != 'node2.example.com' ||
      !['1', '2', '3', '4'].all(i, resolves('node2', 'node' + i, '192.168.90.1' + i + '0') && resolves('node2', 'node' + i + '.example.com', '192.168.90.1' + i + '0')))
    nudge: *names-nudge
    diagnosis: *names-diagnosis
    command:
      machine: node2
      type: >-
        hostnamectl set-hostname node2.example.com; sed -i '/node[1-4]/d' /etc/hosts; for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
  - goal: names
    when: >-
      'node3' in machines && machines['node3'].running && (machines.node3.hostname != 'node3.example.com' ||
      !['1', '2', '3', '4'].all(i, resolves('node3', 'node' + i, '192.168.90.1' + i + '0') && resolves('node3', 'node' + i + '.example.com', '192.168.90.1' + i + '0')))
    nudge: *names-nudge
    diagnosis: *names-diagnosis
    command:
      machine: node3
      type: >-
        hostnamectl set-hostname node3.example.com; sed -i '/node[1-4]/d' /etc/hosts; for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
  - goal: names
    when: >-
      'node4' in machines && machines['node4'].running && (machines.node4.hostname != 'node4.example.com' ||
      !['1', '2', '3', '4'].all(i, resolves('node4', 'node' + i, '192.168.90.1' + i + '0') && resolves('node4', 'node' + i + '.example.com', '192.168.90.1' + i + '0')))
    nudge: *names-nudge
    diagnosis: *names-diagnosis
    command:
      machine: node4
      type: >-
        hostnamectl set-hostname node4.example.com; sed -i '/node[1-4]/d' /etc/hosts; for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
  - goal: time
    when: >-
      'node1' in machines && machines['node1'].running && !synchronized('node1')
    nudge: &time-nudge
      ko: chronyc sources의 출력을 봅니다.
      en: Look at chronyc sources.
    diagnosis: &time-diagnosis
      ko: chronyd가 실행되고 eth0으로 시간 서버에 닿아야 합니다. 시작한 뒤 몇 초 걸립니다.
      en: chronyd must run and reach a server through eth0. That takes some seconds from its start.
    command:
      machine: node1
      type: >-
        grep -q '^pool' /etc/chrony.conf || echo 'pool 2.centos.pool.ntp.org iburst' >> /etc/chrony.conf; timedatectl set-ntp true; systemctl restart chronyd; sleep 10
  - goal: time
    when: >-
      'node2' in machines && machines['node2'].running && !synchronized('node2')
    nudge: *time-nudge
    diagnosis: *time-diagnosis
    command:
      machine: node2
      type: >-
        grep -q '^pool' /etc/chrony.conf || echo 'pool 2.centos.pool.ntp.org iburst' >> /etc/chrony.conf; timedatectl set-ntp true; systemctl restart chronyd; sleep 10
  - goal: time
    when: >-
      'node3' in machines && machines['node3'].running && !synchronized('node3')
    nudge: *time-nudge
    diagnosis: *time-diagnosis
    command:
      machine: node3
      type: >-
        grep -q '^pool' /etc/chrony.conf || echo 'pool 2.centos.pool.ntp.org iburst' >> /etc/chrony.conf; timedatectl set-ntp true; systemctl restart chronyd; sleep 10
  - goal: time
    when: >-
      'node4' in machines && machines['node4'].running && !synchronized('node4')
    nudge: *time-nudge
    diagnosis: *time-diagnosis
    command:
      machine: node4
      type: >-
        grep -q '^pool' /etc/chrony.conf || echo 'pool 2.centos.pool.ntp.org iburst' >> /etc/chrony.conf; timedatectl set-ntp true; systemctl restart chronyd; sleep 10
  - goal: vip
    when: >-
      'internal' in networks && networks.internal.active && mayLease('internal', '192.168.90.250')
    nudge:
      ko: virsh net-dumpxml internal의 출력을 봅니다.
      en: Look at virsh net-dumpxml internal.
    diagnosis:
      ko: DHCP가 VIP를 다른 가상머신에 줄 수 있습니다. 노드는 고정 주소를 쓰므로 범위를 없애도 됩니다.
      en: DHCP could give the VIP to a machine. The nodes have fixed addresses, so the range can go.
    command:
      machine: host
      type: >-
        virsh net-update internal delete ip-dhcp-range "$(virsh net-dumpxml internal --xpath //range)" --live --config
  - goal: storage
    when: >-
      machines.host.units.libvirtd.active
    nudge:
      ko: virsh net-list --all의 출력을 봅니다.
      en: Look at virsh net-list --all.
    diagnosis:
      ko: internal과 같은 방법으로 192.168.100.0/24에 만듭니다.
      en: It is made as internal was, in 192.168.100.0/24.
    command:
      machine: host
      type: >-
        echo "<network><name>storage</name><ip address='192.168.100.1' netmask='255.255.255.0'></ip></network>" > storage-network.xml && virsh net-define storage-network.xml; virsh net-start storage; virsh net-autostart storage

exam:
  - id: guests-reboot
    title: {ko: 네 가상머신이 재부팅합니다., en: All four machines reboot.}
    do: [{reboot: node1}, {reboot: node2}, {reboot: node3}, {reboot: node4}]
    expect: &back
      - within: 120
        holds: >-
          ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].running) && ['1', '2', '3', '4'].all(i, '192.168.90.1' + i + '0' in machines['node' + i].addresses.eth1)
        text: {ko: 명령 없이 네 노드가 자기 주소로 돌아옵니다., en: All four are back at their addresses without a command.}
      - within: 120
        holds: >-
          ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].hostname == n + '.example.com' && synchronized(n))
        text: {ko: 이름과 시간이 맞습니다., en: Their names and clocks are right.}
  - id: host-reboots
    title: {ko: 호스트가 재부팅합니다., en: The host reboots.}
    do: [{reboot: host}]
    expect: *back

symptoms:
  - {at: start, machine: host, run: virsh list, shows: 'virsh: command not found'}
  - {at: end, machine: host, run: virsh define --file internal-network.xml, shows: "expecting root element of 'domain'"}
  - {at: end, machine: host, run: virt-install -n node5 --import, shows: OS name is required}
