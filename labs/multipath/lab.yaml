# Multipath is added under a running service. LVM must be told of the new device, and an active volume stays on its old path.
id: multipath
title: {ko: 디스크로 가는 두 번째 경로, en: A second path to the disk}
duration: 20
subject: storage
difficulty: intermediate
world: after-practice-san
machines: [node1, node2, node3]

goals:
  - id: sessions
    text: {ko: 모든 노드가 두 네트워크로 타깃에 로그인되어 있습니다., en: Every node is logged in to the target over both networks.}
    checks:
      - each: &nodes [node1, node2, node3]
        probe: {machine: $node, run: 'iscsiadm -m session | grep -F 192.168.90.140 && iscsiadm -m session | grep -F 192.168.100.140'}
        otherwise: {ko: $node에는 두 포털 중 하나의 세션이 없습니다., en: $node lacks a session with one of the two portals.}

  - id: daemon
    text: {ko: 모든 노드에서 multipathd가 실행되고 부팅할 때도 시작됩니다., en: 'multipathd runs on every node, and starts at boot.'}
    checks:
      - each: *nodes
        holds: machines.$node.units.multipathd.active && machines.$node.units.multipathd.enabled
        otherwise: {ko: $node의 multipathd가 실행 중이 아니거나 부팅할 때 시작되지 않습니다., en: 'On $node, multipathd is not running or not enabled.'}

  - id: unprotected
    level: extended
    weight: 0
    text:
      ko: "node1이 웹 사이트를 제공하는 동안 모든 노드에서 multipathd를 시작합니다. 여전히 경로 하나에 의존하는 노드는 어느 것입니까? (none: 없음)"
      en: multipathd is started everywhere while node1 serves the website. Which node still depends on one path?
    choices: [node1, node2, node3, none]
    checks:
      - answer: "'node1'"
        otherwise: {ko: 노드마다 lsblk의 출력을 비교합니다., en: Compare the output of lsblk on the nodes.}

  - id: volume
    text: {ko: 모든 노드가 멀티패스 장치에서 웹 사이트를 제공할 수 있습니다., en: Every node can serve the website from the multipath device.}
    settling: '!idle'
    checks:
      - each: *nodes
        probe: {machine: $node, run: 'pvs --foreign --noheadings -o pv_name,vg_name', shows: '/dev/mapper/\S+ +data\b'}
        otherwise: {ko: $node의 LVM은 멀티패스 장치에서 볼륨 그룹 data를 찾지 못합니다., en: LVM on $node does not find the volume group data on a multipath device.}
      - each: *nodes
        probe: {machine: $node, run: "! pvs 2>&1 | grep -F 'Device mismatch'"}
        otherwise: {ko: $node의 활성 볼륨은 여전히 경로 하나를 씁니다., en: The active volume on $node still uses one path.}
      - running: Filesystem directory=/var/www/html
      - servedAt: {address: 'http://192.168.90.200/', from: host, shows: Served from the shared disk}
      - takesOver: {resource: apache, on: all}

hints:
  - goal: sessions
    each: *nodes
    when: size(machines.$node.initiator.sessions) < 2
    nudge: {ko: $node에서 iscsiadm -m session을 확인합니다., en: Check iscsiadm -m session on $node.}
    diagnosis: {ko: 세션 하나가 경로 하나입니다. 포털마다 로그인합니다., en: Each session is one path. Log in through each portal.}
    command: {machine: $node, type: 'for portal in 192.168.90.140 192.168.100.140; do iscsiadm -m discovery -t sendtargets -p $portal --login; done'}
  - goal: daemon
    each: *nodes
    when: "!machines.$node.units.multipathd.active || !machines.$node.units.multipathd.enabled"
    nudge: {ko: $node에서 systemctl status multipathd를 확인합니다., en: Check systemctl status multipathd on $node.}
    diagnosis: {ko: 패키지와 /etc/multipath.conf가 있어야 데몬이 시작됩니다., en: The daemon needs its package and /etc/multipath.conf.}
    command: {machine: $node, type: dnf -y install device-mapper-multipath; mpathconf --enable; systemctl enable --now multipathd; sleep 3}
  - goal: unprotected
    nudge: {ko: lsblk에서 볼륨이 멀티패스 장치 아래에 있지 않은 노드를 찾습니다., en: Find the node on which lsblk shows the volume beside the multipath device.}
    diagnosis: {ko: 활성 볼륨은 활성화될 때의 경로를 계속 씁니다., en: An active volume keeps the path on which it was activated.}
    command: {machine: node1, type: lab answer unprotected node1}
  - goal: volume
    each: *nodes
    when: "!('data' in lvm('$node').vgs)"
    nudge: {ko: $node에서 pvs --foreign과 lvmdevices를 확인합니다., en: Check pvs --foreign and lvmdevices on $node.}
    diagnosis: {ko: LVM의 장치 파일에는 이제 멀티패스가 차지한 경로만 적혀 있습니다., en: "LVM's devices file lists only a path that now belongs to multipath."}
    command: {machine: $node, type: lvmdevices --update; pcs resource cleanup}
  - goal: volume
    each: *nodes
    # Work that 1.2.0 began gets no multipath device under an active volume.
    when: lvm('$node').vgs.data.pvs.exists(pv, pv.startsWith('/dev/sd'))
    nudge: {ko: $node에서 multipath -ll을 확인합니다., en: Check multipath -ll on $node.}
    diagnosis: {ko: $node에는 아직 멀티패스 장치가 없습니다. 서비스를 옮긴 뒤에 만듭니다., en: '$node has no multipath device yet. Move the service, and then make it.'}
    command:
      machine: $node
      type: pcs node standby $node; crm_resource --wait; multipath; lvmdevices --update; pcs node unstandby $node
  - goal: volume
    each: *nodes
    when: lvm('$node').vgs.data.lvs.www.below.exists(name, name.startsWith('sd'))
    nudge: {ko: $node의 lsblk에서 볼륨이 어느 장치 위에 있는지 봅니다., en: 'In lsblk on $node, see which device the volume is on.'}
    diagnosis: {ko: 활성 볼륨은 새로 고치거나 다시 활성화해야 멀티패스 장치를 씁니다., en: An active volume uses the multipath device only once it is refreshed or activated again.}
    command: {machine: $node, type: lvchange --refresh data/www}

  - goal: [internal, restart, weaknesses]
    each: [node1, node2, node3]
    when: >-
      size(machines.$node.initiator.sessions) > 0
      && files('$node', '/var/lib/iscsi/nodes/iqn.2023-02.com.example:blocks/192.168.100.140,3260,1').matches(r'(?m)^node\.startup = manual')
    nudge:
      ko: $node에서 iscsiadm -m node -o show의 node.startup을 확인합니다.
      en: Look for node.startup in iscsiadm -m node -o show on $node.
    diagnosis:
      ko: node.startup이 manual인 레코드는 부팅할 때 로그인하지 않습니다.
      en: A record whose node.startup is manual doesn't log in at boot.
    command: {machine: $node, type: iscsiadm -m node -T iqn.2023-02.com.example:blocks -o update -n node.startup -v automatic}
  - goal: [internal, restart]
    nudge: {ko: 재부팅한 뒤에도 모든 노드에 경로가 두 개 있습니까?, en: Does every node still have two paths after a reboot?}
    diagnosis:
      ko: 두 포털에 모두 자동으로 로그인하고, 볼륨이 멀티패스 장치 위에 있어야 합니다.
      en: Both portals need an automatic login, and the volume must be on the multipath device.
    command: {machine: node1, type: multipath -ll; lsblk}

promises:
  - id: internal
    weight: 3
    served: 192.168.90.200
    keepsWrites: 192.168.90.200
    staysUp: [node1, node2, node3]
    under: [storage-path]
    within: 40
  - id: restart
    weight: 0
    keepsGoals: [sessions, volume]
    under: [restart]

symptoms:
  - {at: start, machine: node1, run: lsblk /dev/sdb, shows: /var/www/html}
