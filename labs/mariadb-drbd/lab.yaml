# The exercise on page 330 of the 2025 edition.
id: mariadb-drbd
title:
  ko: "MariaDB: DRBD에서 LVM으로"
  en: "MariaDB: from DRBD to LVM"
duration: 50
subject: storage
difficulty: advanced
tools: course
world: ready
topology:
  machines:
    - {name: node1, number: 110}
    - {name: node2, number: 120}
    - {name: node3, number: 130}
    - {name: node4, number: 140}
  disks:
    - {name: sdb, size: 2G}
    - {name: sdc, size: 2G}
    - {name: sdd, size: 2G, machines: [node1]}
    - {name: sdd, size: 2G, machines: [node2]}
    - {name: sdd, size: 2G, machines: [node3]}
    - {name: sdd, size: 2G, machines: [node4]}
machines: [node1, node2, node3, node4, host]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # The exercise doesn't mention autoactivation.
  - volume-autoactivation
  # The mirror is not used in the end.
  - drbd-unprotected
  - drbd-disconnected

goals:
  - id: mirror
    text:
      ko: DRBD 미러가 연결되어 있고 모든 사본이 UpToDate 상태입니다.
      en: A DRBD mirror is connected, and all its copies are UpToDate.
    latched: true
    checks:
      - holds: size(machines.filter(m, size(machines[m].drbd.replicating) > 0)) >= 2
        otherwise:
          ko: 연결과 동기화가 끝난 DRBD 리소스가 없습니다.
          en: No DRBD resource is connected and in sync.
      - each: [node1, node2, node3, node4]
        probe: {machine: $node, run: '! lsblk -rno NAME /dev/sdb /dev/sdc | grep ^drbd[0-9]'}
        otherwise:
          ko: $node의 사본이 /dev/sdd가 아닌 공유 디스크에 있습니다.
          en: $node's copy is on a shared disk, not on /dev/sdd.

  - id: service
    text:
      ko: 클러스터가 가상 IP로 MariaDB를 제공합니다.
      en: The cluster serves MariaDB at a virtual IP.
    settling: '!idle'
    checks:
      - state:
          node1-4: {package mariadb-server: true}
      - running: &server systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql
      - reachable: *server
      - works: *server

  - id: volume
    text:
      ko: MariaDB의 /var/lib/mysql이 클러스터가 관리하는 LVM 볼륨에 있습니다.
      en: MariaDB's /var/lib/mysql is on an LVM volume that the cluster manages.
    settling: '!idle'
    checks:
      - running: &mount Filesystem directory=/var/lib/mysql
      - holds: file(runs('Filesystem directory=/var/lib/mysql'), '/proc/mounts').matches('/dev/mapper/[^ ]+ /var/lib/mysql ')
        otherwise:
          ko: /var/lib/mysql에 마운트된 장치가 논리 볼륨이 아닙니다.
          en: The device on /var/lib/mysql is not a logical volume.
      # Other services may have volume groups too.
      - holds: resources('LVM-activate').exists(r, waitsFor('Filesystem directory=/var/lib/mysql', r.id))
        otherwise:
          ko: 마운트보다 먼저 시작하는 LVM-activate 리소스가 없습니다.
          en: No LVM-activate resource starts before the mount.
      - startsBefore: [*mount, *server]

  - id: safe
    text:
      ko: 펜싱과 쿼럼이 계속 데이터를 보호합니다.
      en: Fencing and quorum still protect the data.
    guard: true
    checks:
      - reviewed: [fencing-disabled, quorum-ignored, no-fence-device]

  - id: review
    text:
      ko: 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the configuration.
    settling: '!idle'
    level: extended
    guard: true
    checks:
      - reviewed: all

hints:
  - goal: mirror
    when: >-
      ['node1', 'node2', 'node3', 'node4'].all(n, !files(n, '/etc/drbd.d').matches(r'(?m)^\s*resource '))
    nudge: {ko: DRBD는 /etc/drbd.d의 .res 파일을 읽습니다., en: DRBD reads the .res files in /etc/drbd.d.}
    diagnosis: {ko: 미러를 정의한 파일이 아직 없습니다., en: No file there describes a mirror yet.}
    command:
      machine: node1
      type: |-
        cat > /etc/drbd.d/resource2.res <<END
        resource resource2 {
          device /dev/drbd2;
          disk /dev/sdd;
          meta-disk internal;
          on node1.example.com { address 192.168.90.110:7789; node-id 0; }
          on node2.example.com { address 192.168.90.120:7789; node-id 1; }
          on node3.example.com { address 192.168.90.130:7789; node-id 2; }
          on node4.example.com { address 192.168.90.140:7789; node-id 3; }
          connection-mesh { hosts node1.example.com node2.example.com node3.example.com node4.example.com; }
        }
        END
  - goal: mirror
    each: [node2, node3, node4]
    when: >-
      files('node1', '/etc/drbd.d').matches(r'(?m)^\s*resource ') && files('node1', '/etc/drbd.d').contains('$node')
      && !files('$node', '/etc/drbd.d').matches(r'(?m)^\s*resource ')
    nudge: {ko: 미러의 모든 노드에 같은 .res 파일이 있어야 합니다., en: Every node of a mirror needs the same .res file.}
    diagnosis: {ko: $node에 그 파일이 없습니다., en: $node doesn't have it.}
    command: {machine: node1, type: scp /etc/drbd.d/*.res $node:/etc/drbd.d/}
  - goal: mirror
    each: [node1, node2, node3, node4]
    when: >-
      files('$node', '/etc/drbd.d').matches(r'(?m)^\s*resource ') && files('$node', '/etc/drbd.d').contains('$node')
      && size(machines.$node.drbd.options) == 0
    nudge: &drbd {ko: $node에서 drbdadm status 출력을 확인합니다., en: Check drbdadm status on $node.}
    diagnosis:
      ko: $node에서 미러가 올라와 있지 않습니다. 먼저 메타데이터가 필요하며, no는 기존 데이터를 덮어쓰지 않게 합니다.
      en: The mirror is not up on $node. It needs metadata first; "no" refuses to overwrite any that exists.
    command: {machine: $node, type: echo no | drbdadm create-md all; drbdadm up all}
  - goal: mirror
    each: [node1, node2, node3, node4]
    when: size(machines.$node.drbd.standAlone) > 0 && size(machines.$node.drbd.ahead) == 0
    nudge: *drbd
    diagnosis:
      ko: $node의 DRBD가 StandAlone 상태여서 연결을 시도하지 않습니다.
      en: DRBD on $node is StandAlone, so it doesn't try to connect.
    command: {machine: $node, type: drbdadm connect all}
  - goal: mirror
    each: [node1, node2, node3, node4]
    when: size(machines.$node.drbd.options) > 0 && ['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].drbd.upToDate) == 0)
    nudge: *drbd
    diagnosis:
      ko: UpToDate인 사본이 없습니다. 한 노드를 강제로 Primary로 만들면 그 사본이 나머지를 덮어씁니다.
      en: No copy is UpToDate. Forcing one node to be Primary overwrites the other copies with its own.
    command: {machine: $node, type: drbdadm primary --force all}
  - goal: mirror
    each: [node1, node2, node3, node4]
    when: size(machines.$node.drbd.upToDate) > 0 && size(machines.$node.drbd.replicating) == 0
    nudge: *drbd
    diagnosis: {ko: 아직 모든 사본이 연결되어 동기화되지는 않았습니다., en: Not all copies are connected and in sync yet.}
    command: {machine: $node, type: timeout 300 drbdadm wait-sync all}
  - goal: mirror
    nudge: {ko: node1에서 drbdadm status 출력을 확인합니다., en: Check drbdadm status on node1.}
    diagnosis:
      ko: 노드마다 같은 .res 파일과 자기 디스크가 있고, 서로 DRBD 포트에 접속할 수 있어야 합니다.
      en: The nodes need the same .res file, a disk each, and access to each other's DRBD port.
    command: {machine: node1, type: tail /etc/drbd.d/*}

  - goal: [service, volume, power]
    each: [node1, node2, node3, node4]
    when: "!('mariadb-server' in machines.$node.packages)"
    nudge: {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis: {ko: $node에 mariadb-server 패키지가 없습니다., en: mariadb-server is not installed on $node.}
    command: {machine: $node, type: dnf -y install mariadb-server}
  - goal: service
    each: [node1, node2, node3, node4]
    when: >-
      machines.$node.units.mariadb.active && machines.$node.cluster.running
      && !resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql').exists(r, !r.agent.startsWith('ocf:'))
    nudge: &only-cluster {ko: 클러스터의 서비스는 클러스터만 시작해야 합니다., en: Only the cluster may start its services.}
    diagnosis: {ko: $node에서 mariadb 서비스가 클러스터 밖에서 실행 중입니다., en: mariadb runs on $node outside the cluster.}
    command: {machine: $node, type: systemctl disable --now mariadb}
  - goal: service
    when: size(resources('IPaddr2|IPaddr')) == 0
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis: {ko: 데이터베이스와 함께 이동할 가상 IP가 없습니다., en: There is no virtual IP to move with the database.}
    command: {machine: node1, type: pcs resource create db_vip IPaddr2 ip=192.168.90.210 --group database --wait}
  - goal: service
    when: size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')) == 0
    nudge: *status
    diagnosis: {ko: 데이터베이스를 실행하는 리소스가 없습니다., en: No resource runs the database.}
    command:
      machine: node1
      type: pcs resource create db_server systemd:mariadb --group fact((resource('IPaddr2|IPaddr').parents + ['database'])[0]) --wait
  - goal: service
    when: >-
      size(resources('IPaddr2|IPaddr')) > 0 && size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')) > 0
      && !follows('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql', 'IPaddr2|IPaddr')
      && !follows('IPaddr2|IPaddr', 'systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')
    nudge: &groups {ko: 그룹은 멤버를 한 노드에서 나열된 순서대로 시작합니다., en: 'A group starts its members on one node, in their order.'}
    diagnosis: {ko: MariaDB와 가상 IP가 서로 다른 노드에서 실행될 수 있습니다., en: MariaDB and the virtual IP can run on different nodes.}
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact((resource('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql').parents + ['database'])[0]) resource(IPaddr2|IPaddr)fact(size(resource('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql').parents) > 0 ? '' : ' ' + resource('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql').id)
  - goal: service
    each: [node1, node2, node3, node4]
    when: >-
      enforcesLabels && file('$node', '/proc/mounts').matches('/dev/drbd[^ ]+ /var/lib/mysql ')
      && label('$node', '/var/lib/mysql') == 'unlabeled_t'
    nudge: {ko: $node에서 ls -ldZ /var/lib/mysql 출력을 확인합니다., en: Check ls -ldZ /var/lib/mysql on $node.}
    diagnosis:
      ko: 미러의 새 파일 시스템에 MariaDB용 SELinux 레이블이 없습니다.
      en: The mirror's new file system lacks MariaDB's SELinux label.
    command: {machine: $node, type: chown mysql:mysql /var/lib/mysql; restorecon -R /var/lib/mysql; pcs resource cleanup}

  - goal: volume
    when: "['node1', 'node2', 'node3', 'node4'].all(n, lvm(n).vgs.all(vg, !lvm(n).vgs[vg].pvs[0].matches('^/dev/sd[bc]')))"
    nudge: &lvs {ko: 'vgs, lvs 출력을 확인합니다.', en: Check vgs and lvs.}
    diagnosis: {ko: 공유 디스크에 볼륨 그룹이 없습니다., en: There is no volume group on a shared disk.}
    command: {machine: node1, type: vgcreate --setautoactivation n vg_db /dev/sdb}
  - goal: [volume, power]
    each: [node1, node2, node3, node4]
    when: >-
      size(lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))) == 0
      && ['node1', 'node2', 'node3', 'node4'].exists(n, lvm(n).vgs.exists(vg, lvm(n).vgs[vg].pvs[0].matches('^/dev/sd[bc]')))
    nudge: {ko: $node에서 pvs --foreign 출력을 확인합니다., en: Check pvs --foreign on $node.}
    diagnosis: {ko: $node에서 공유 디스크의 볼륨 그룹이 보이지 않습니다., en: $node doesn't see the volume group on the shared disk.}
    command: {machine: $node, type: partprobe; vgimportdevices --all --foreign}
  - goal: volume
    each: [node1, node2, node3, node4]
    when: >-
      lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg, lvm('$node').vgs[vg]).exists(vg, vg.systemId == lvm('$node').systemId
      && size(vg.lvs) == 0)
    nudge: *lvs
    diagnosis: {ko: 볼륨 그룹에 논리 볼륨이 없습니다., en: The volume group has no logical volume.}
    command:
      machine: $node
      type: lvcreate -l 100%FREE -n lv_db fact(lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))[0])
  - goal: volume
    each: [node1, node2, node3, node4]
    when: >-
      lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg, lvm('$node').vgs[vg]).exists(vg, vg.systemId == lvm('$node').systemId
      && vg.lvs.all(lv, vg.lvs[lv].filesystem == ''))
    nudge: {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: {ko: 볼륨에 아직 파일 시스템이 없습니다., en: The volume has no file system yet.}
    command:
      machine: $node
      type: >-
        vgchange -ay fact(lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))[0]);
        mkfs.xfs /dev/fact(lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))[0])/fact(lvm('$node').vgs.filter(vg,
        lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg, lvm('$node').vgs[vg].lvs.map(lv, lv)[0])[0])
  - goal: volume
    each: [node1, node2, node3, node4]
    when: >-
      file('$node', '/proc/mounts').matches('/dev/drbd[^ ]+ /var/lib/mysql ')
      && '$node' == runs('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')
      && !resources('Filesystem directory=/var/lib/mysql').exists(r, r.parameters.device.contains('drbd'))
    nudge: &move {ko: 실행 중인 데이터베이스의 파일은 복사하는 동안에도 바뀝니다., en: A running database changes its files while you copy them.}
    diagnosis:
      ko: MariaDB가 아직 $node의 미러를 사용합니다. 옮기는 동안 중지합니다.
      en: MariaDB still uses the mirror on $node. Stop it for the move.
    command: {machine: $node, type: pcs resource disable resource(systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql) --wait}
  # The move has stopped MariaDB, so the goal service must not start it again halfway.
  - goal: service
    each: [node1, node2, node3, node4]
    when: >-
      file('$node', '/proc/mounts').matches('/dev/drbd[^ ]+ /var/lib/mysql ') && size(resources('Filesystem directory=/var/lib/mysql')) == 0
      && lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg, lvm('$node').vgs[vg]).exists(vg, vg.systemId == lvm('$node').systemId
      && vg.lvs.exists(lv, vg.lvs[lv].filesystem != '')) && !file('$node', '/proc/mounts').contains(' /mnt ')
      && runs('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql') == ''
    nudge: *move
    diagnosis:
      ko: MariaDB를 시작하기 전에 미러의 데이터를 볼륨으로 복사합니다. 이름이 같은 파일은 덮어씁니다.
      en: Before MariaDB starts, copy its data from the mirror to the volume. That overwrites files of the same name.
    command:
      machine: $node
      type: >-
        mount /dev/fact(lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))[0])/fact(lvm('$node').vgs.filter(vg,
        lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg,
        lvm('$node').vgs[vg].lvs.map(lv, lv)[0])[0]) /mnt && cp -a /var/lib/mysql/. /mnt/ && umount /mnt /var/lib/mysql
  - goal: volume
    each: [node1, node2, node3, node4]
    when: >-
      file('$node', '/proc/mounts').matches('/dev/drbd[^ ]+ /var/lib/mysql ') && size(resources('Filesystem directory=/var/lib/mysql')) == 0
      && lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg, lvm('$node').vgs[vg]).exists(vg, vg.systemId == lvm('$node').systemId
      && vg.lvs.exists(lv, vg.lvs[lv].filesystem != '')) && !file('$node', '/proc/mounts').contains(' /mnt ')
      && runs('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql') == ''
    nudge: *move
    diagnosis:
      ko: 데이터가 미러에 있습니다. 볼륨에 복사하면 같은 이름의 파일을 덮어씁니다.
      en: The data is on the mirror. Copying it to the volume overwrites files of the same name.
    command:
      machine: $node
      type: >-
        mount /dev/fact(lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))[0])/fact(lvm('$node').vgs.filter(vg,
        lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg,
        lvm('$node').vgs[vg].lvs.map(lv, lv)[0])[0]) /mnt && cp -a /var/lib/mysql/. /mnt/ && umount /mnt /var/lib/mysql
  - goal: volume
    each: [node1, node2, node3, node4]
    when: >-
      file('$node', '/proc/mounts').matches('/dev/drbd[^ ]+ /var/lib/mysql ')
      && !resources('Filesystem directory=/var/lib/mysql').exists(r, r.parameters.device.contains('drbd'))
    nudge: {ko: $node에서 findmnt /var/lib/mysql 출력을 확인합니다., en: Check findmnt /var/lib/mysql on $node.}
    diagnosis:
      ko: $node에 직접 마운트한 미러가 남아 있습니다. 그 파일은 미러에 그대로 남습니다.
      en: The mirror is still mounted by hand on $node. Its files stay on it when you unmount it.
    command: {machine: $node, type: umount /var/lib/mysql; pcs resource refresh}
  - goal: service
    each: [node1, node2, node3, node4]
    when: >-
      file('$node', '/proc/mounts').matches('/dev/drbd[^ ]+ /var/lib/mysql ')
      && !resources('Filesystem directory=/var/lib/mysql').exists(r, r.parameters.device.contains('drbd'))
      && size(resources('Filesystem directory=/var/lib/mysql')) > 0 && runs('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql') == ''
    nudge: {ko: $node에서 findmnt /var/lib/mysql 출력을 확인합니다., en: Check findmnt /var/lib/mysql on $node.}
    diagnosis:
      ko: MariaDB를 시작하기 전에 $node에 직접 마운트한 미러를 해제합니다. 그 파일은 미러에 그대로 남습니다.
      en: Before MariaDB starts, unmount the mirror that is mounted by hand on $node. Its files stay on it.
    command: {machine: $node, type: umount /var/lib/mysql; pcs resource refresh}
  - goal: volume
    each: [node1, node2, node3, node4]
    when: >-
      size(resources('LVM-activate')) == 0
      && lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg, lvm('$node').vgs[vg]).exists(vg, vg.systemId == lvm('$node').systemId
      && vg.lvs.exists(lv, vg.lvs[lv].filesystem != ''))
    nudge: *status
    diagnosis: {ko: 볼륨 그룹을 넘겨받아 활성화하는 리소스가 없습니다., en: No resource takes the volume group over and activates it.}
    command:
      machine: $node
      type: >-
        pcs resource create db_lvm LVM-activate vgname=fact(lvm('$node').vgs.filter(vg,
        lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))[0]) vg_access_mode=system_id
        --group fact((resource('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql').parents + ['database'])[0])
  - goal: volume
    each: [node1, node2, node3, node4]
    when: >-
      size(resources('LVM-activate')) > 0 && size(resources('Filesystem directory=/var/lib/mysql')) == 0
      && lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg, lvm('$node').vgs[vg]).exists(vg, vg.systemId == lvm('$node').systemId
      && vg.lvs.exists(lv, vg.lvs[lv].filesystem != ''))
    nudge: *status
    diagnosis: {ko: /var/lib/mysql에 볼륨을 마운트하는 리소스가 없습니다., en: No resource mounts the volume on /var/lib/mysql.}
    command:
      machine: $node
      type: >-
        pcs resource create db_fs Filesystem device=/dev/fact(lvm('$node').vgs.filter(vg,
        lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))[0])/fact(lvm('$node').vgs.filter(vg,
        lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg,
        lvm('$node').vgs[vg].lvs.map(lv, lv)[0])[0]) directory=/var/lib/mysql fstype=fact(lvm('$node').vgs.filter(vg,
        lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))
        .map(vg, lvm('$node').vgs[vg].lvs).map(lvs, lvs.map(lv, lvs[lv].filesystem)[0])[0]) --group fact((resource('LVM-activate').parents + ['database'])[0])
  - goal: volume
    when: >-
      resources('LVM-activate').exists(r, size(r.parents) == 0) && size(resources('Filesystem directory=/var/lib/mysql')) > 0
      && !(waitsFor('Filesystem directory=/var/lib/mysql', 'LVM-activate') && follows('Filesystem directory=/var/lib/mysql', 'LVM-activate'))
    nudge: *groups
    diagnosis: {ko: LVM-activate 리소스가 그룹에 속해 있지 않습니다., en: The LVM-activate resource is in no group.}
    command: {machine: node1, type: pcs resource group add database resource(LVM-activate)}
  - goal: volume
    when: >-
      resources('LVM-activate').exists(r, size(r.parents) > 0) && size(resources('Filesystem directory=/var/lib/mysql')) > 0
      && !(waitsFor('Filesystem directory=/var/lib/mysql', 'LVM-activate') && follows('Filesystem directory=/var/lib/mysql', 'LVM-activate'))
    nudge: *groups
    diagnosis:
      ko: 마운트가 활성화 뒤에 같은 노드에서 시작한다는 보장이 없습니다.
      en: The mount isn't bound to start after the activation, on the same node.
    command:
      machine: node1
      type: >-
        pcs resource group add fact(resource('LVM-activate').parents[0]) resource(Filesystem directory=/var/lib/mysql)
        --after resource(LVM-activate)
  - goal: volume
    each: [node1, node2, node3, node4]
    when: >-
      size(resources('LVM-activate')) > 0 && size(resources('Filesystem directory=/var/lib/mysql')) > 0
      && lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg, lvm('$node').vgs[vg]).exists(vg, vg.systemId == lvm('$node').systemId
      && vg.lvs.exists(lv, vg.lvs[lv].filesystem != ''))
      && !lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).exists(vg, lvm('$node').vgs[vg].lvs.exists(lv, parameter('Filesystem directory=/var/lib/mysql', 'device').matches(vg + '[-/]' + lv + '$|^UUID=|^LABEL=')
      && parameter('Filesystem directory=/var/lib/mysql', 'fstype') == lvm('$node').vgs[vg].lvs[lv].filesystem))
    nudge: {ko: pcs resource config 출력을 확인합니다., en: Check pcs resource config.}
    diagnosis:
      ko: 마운트의 device나 fstype이 논리 볼륨과 다릅니다. 바꾸어도 데이터는 복사되지 않습니다.
      en: The mount's device or fstype isn't that of the logical volume. Changing it copies no data.
    command:
      machine: $node
      type: >-
        pcs resource update resource(Filesystem directory=/var/lib/mysql) device=/dev/fact(lvm('$node').vgs.filter(vg,
        lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))[0])/fact(lvm('$node').vgs.filter(vg,
        lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]')).map(vg,
        lvm('$node').vgs[vg].lvs.map(lv, lv)[0])[0]) fstype=fact(lvm('$node').vgs.filter(vg,
        lvm('$node').vgs[vg].pvs[0].matches('^/dev/sd[bc]'))
        .map(vg, lvm('$node').vgs[vg].lvs).map(lvs, lvs.map(lv, lvs[lv].filesystem)[0])[0]); pcs resource cleanup
  - goal: [service, volume]
    when: >-
      resources('Filesystem directory=/var/lib/mysql').exists(r, size(r.parents) > 0)
      && size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')) > 0
      && !(waitsFor('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql', 'Filesystem directory=/var/lib/mysql')
      && follows('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql', 'Filesystem directory=/var/lib/mysql'))
    nudge: *groups
    diagnosis:
      ko: MariaDB가 마운트 뒤에 같은 노드에서 시작한다는 보장이 없습니다.
      en: MariaDB isn't bound to start after the mount, on the same node.
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact(resource('Filesystem directory=/var/lib/mysql').parents[0]) resource(systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql)
        --after resource(Filesystem directory=/var/lib/mysql)
  - goal: [service, volume]
    when: >-
      enforcesLabels && runs('Filesystem directory=/var/lib/mysql') != ''
      && [label(runs('Filesystem directory=/var/lib/mysql'), '/var/lib/mysql')].exists(type, type != '' && !type.startsWith('mysqld_'))
    nudge:
      ko: 볼륨이 마운트된 노드에서 ls -ldZ로 마운트 지점을 확인합니다.
      en: Run ls -ldZ on the mount point, where the volume is mounted.
    diagnosis: {ko: 볼륨에 서버가 사용할 수 있는 SELinux 레이블이 없습니다., en: The volume lacks the SELinux label that the server needs.}
    command: {machine: runs(Filesystem directory=/var/lib/mysql), type: restorecon -R /var/lib/mysql; pcs resource cleanup}
  - goal: service
    when: meta('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql', 'target-role') == 'Stopped'
    nudge: *status
    diagnosis: {ko: MariaDB 리소스가 비활성화되어 있습니다., en: MariaDB's resource is disabled.}
    command:
      machine: node1
      type: >-
        pcs resource enable
        fact(cibValue('node1', "//*[descendant-or-self::*/@id='" + resource('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql').id + "'][meta_attributes/*/@value='Stopped']", 'id')) --wait
  - goal: [service, volume]
    when: >-
      runs('Filesystem directory=/var/lib/mysql') != ''
      && size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')) > 0
      && runs('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql') == ''
      && meta('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql', 'target-role') != 'Stopped'
    nudge: {ko: 새 파일 시스템의 소유자는 root입니다., en: A new file system belongs to root.}
    diagnosis:
      ko: MariaDB가 중지되어 있습니다. 시작하려면 mysql 계정이 데이터 디렉터리를 소유해야 합니다.
      en: MariaDB is stopped. To start, it needs a data directory that belongs to mysql.
    command: {machine: runs(Filesystem directory=/var/lib/mysql), type: chown -R mysql:mysql /var/lib/mysql; pcs resource cleanup}
  - goal: [service, power, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: machines.$node.running && !allows('$node', '192.168.90.1', 3306)
    nudge:
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 3306 포트를 막습니다.
      en: The firewall of $node blocks port 3306, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=mysql; firewall-cmd --reload}
  - goal: service
    nudge: *status
    diagnosis: {ko: MariaDB는 가상 IP와 같은 노드에서 실행되어야 합니다., en: MariaDB must run on the node with the virtual IP.}
    command: {machine: node1, type: pcs status --full}
  - goal: volume
    nudge: *status
    diagnosis:
      ko: 활성화, 마운트, MariaDB가 한 노드에서 이 순서로 시작해야 합니다.
      en: The activation, the mount and MariaDB must start in that order, on one node.
    command: {machine: node1, type: pcs status --full}

  - goal: safe
    when: machines.node1.cluster.running && size(resources('stonith')) == 0
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis: {ko: 펜스 장치가 없습니다., en: There is no fence device.}
    command:
      machine: node1
      type: >-
        pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos
        pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3;node4.example.com:node4'
  - goal: safe
    when: size(resources('stonith')) > 0 && same(option('stonith-enabled'), 'false')
    nudge: &property {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis: {ko: '펜싱이 꺼져 있어, 응답 없는 노드가 계속 데이터를 쓸 수 있습니다.', en: 'Fencing is off, so a silent node could go on writing.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: safe
    when: option('no-quorum-policy') == 'ignore'
    nudge: *property
    diagnosis:
      ko: 쿼럼을 무시하므로, 갈라진 클러스터의 양쪽이 모두 서비스를 실행할 수 있습니다.
      en: Quorum is ignored, so both halves of a split cluster could run the services.
    command: {machine: node1, type: "pcs property set no-quorum-policy=fact(size(resources('controld')) > 0 ? 'freeze' : 'stop')"}
  - goal: safe
    nudge: *property
    diagnosis:
      ko: 펜스 장치가 있고 펜싱이 켜져 있어야 하며, 쿼럼을 무시하면 안 됩니다.
      en: Fencing needs a device and must be on, and quorum must not be ignored.
    command: {machine: node1, type: pcs config}

  - goal: [review, weaknesses]
    when: cib('node1', "//rsc_location[starts-with(@id, 'cli-prefer-')]")
    nudge: &constraints {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis: {ko: 리소스를 옮길 때 생긴 제약 조건이 남아 있습니다., en: A move has left its constraint behind.}
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_location[starts-with(@id, 'cli-prefer-')]", 'id'))
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: machines.$node.units.mariadb.enabled
    nudge: *only-cluster
    diagnosis: {ko: $node에서는 systemd도 부팅할 때 mariadb 서비스를 시작합니다., en: 'On $node, systemd also starts mariadb at boot.'}
    command: {machine: $node, type: systemctl disable mariadb}
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/var/lib/mysql/?\s')
    nudge: {ko: 클러스터의 볼륨은 클러스터만 마운트해야 합니다., en: Only the cluster may mount its volumes.}
    diagnosis: {ko: $node의 /etc/fstab에도 /var/lib/mysql 항목이 있습니다., en: /etc/fstab on $node also lists /var/lib/mysql.}
    command: {machine: $node, type: sed -i '\|/var/lib/mysql|d' /etc/fstab}
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge:
      ko: $node에서 systemctl is-enabled pacemaker 출력을 확인합니다.
      en: Check systemctl is-enabled pacemaker on $node.
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: $node doesn't start the cluster at boot.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: [power, review, weaknesses]
    when: size(machines.node1.cluster.standby) > 0
    nudge: *status
    diagnosis: {ko: 대기 상태인 노드는 아무것도 넘겨받지 않습니다., en: 'A node is in standby, so it takes nothing over.'}
    command: {machine: node1, type: pcs node unstandby --all}
  - goal: [power, review, weaknesses]
    when: cib('node1', "//rsc_location[starts-with(@id, 'cli-ban-')]")
    nudge: *constraints
    diagnosis: {ko: pcs resource ban이 만든 금지 제약 조건이 남아 있습니다., en: A ban from pcs resource ban is still in place.}
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_location[starts-with(@id, 'cli-ban-')]", 'id'))
  - goal: [power, review, weaknesses]
    when: cib('node1', "//node_state//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs resource failcount show 출력을 확인합니다., en: Check pcs resource failcount show.}
    diagnosis:
      ko: 기록된 실패는 원인을 고친 뒤에도 지울 때까지 그 노드를 막습니다.
      en: A recorded failure bars its node until you clean it up, even after the cause is fixed.
    command: {machine: node1, type: pcs resource cleanup; crm_resource --wait}
  - goal: power
    nudge: {ko: 서비스를 넘겨받을 노드도 준비되어 있어야 합니다., en: The node that takes over must be ready too.}
    diagnosis:
      ko: 볼륨은 공유 디스크에 있고, 모든 노드에 MariaDB가 있어야 합니다.
      en: The volume must be on a shared disk, and every node needs MariaDB.
    command: {machine: node1, type: pcs status --full}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: power
    title:
      ko: 어느 노드의 전원이 꺼져도 MariaDB가 데이터와 함께 복구됩니다.
      en: MariaDB returns with its data whichever node loses power.
    served: *server
    keepsWrites: *server
    under: [power-off]
