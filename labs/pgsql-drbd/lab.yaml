# The exercise on page 317 of the 2025 edition.
id: pgsql-drbd
title:
  ko: DRBD 위의 PostgreSQL
  en: PostgreSQL on DRBD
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
  # The slides give DRBD no fencing policy.
  - drbd-unprotected
  # Two copies are enough.
  - takeover-forbidden
  - leftover-ban

goals:
  - id: mirror
    text:
      ko: DRBD 미러가 연결되어 있고 모든 사본이 UpToDate 상태입니다.
      en: A DRBD mirror is connected, and all its copies are UpToDate.
    # It is taken down before the cluster gets it. The next goal checks it again.
    latched: true
    checks:
      - &replicating
        holds: size(machines.filter(m, size(machines[m].drbd.replicating) > 0)) >= 2
        otherwise:
          ko: 연결과 동기화가 끝난 DRBD 리소스가 없습니다.
          en: No DRBD resource is connected and in sync.
      - each: [node1, node2, node3, node4]
        probe: {machine: $node, run: '! lsblk -rno NAME /dev/sdb /dev/sdc | grep ^drbd[0-9]'}
        otherwise:
          ko: $node의 사본이 /dev/sdd가 아닌 공유 디스크에 있습니다.
          en: $node's copy is on a shared disk, not on /dev/sdd.

  - id: mounted
    text:
      ko: 클러스터가 미러를 승격한 뒤 /var/lib/pgsql/data에 마운트합니다.
      en: The cluster promotes the mirror, and then mounts it on /var/lib/pgsql/data.
    settling: '!idle'
    checks:
      - running: linbit:drbd
      - *replicating
      - running: &mount Filesystem directory=/var/lib/pgsql/data
      - holds: file(runs('Filesystem directory=/var/lib/pgsql/data'), '/proc/mounts').matches('/dev/drbd[^ ]+ /var/lib/pgsql/data ')
        otherwise:
          ko: /var/lib/pgsql/data에 마운트된 장치가 DRBD가 아닙니다.
          en: The device on /var/lib/pgsql/data is not DRBD.
      - reviewed: [storage-not-ordered, storage-not-colocated]

  - id: database
    text:
      ko: PostgreSQL이 192.168.90.243에서 접속을 받습니다.
      en: PostgreSQL accepts connections at 192.168.90.243.
    settling: '!idle'
    checks:
      - running: &server heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
      - startsBefore: [*mount, *server]
      - servedAt: {address: '192.168.90.243:5432', from: host}
      - reachable: *server
      - startsBefore: [*server, IPaddr2|IPaddr ip=192.168.90.243]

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
        cat > /etc/drbd.d/resource1.res <<END
        resource resource1 {
          device /dev/drbd2;
          disk /dev/sdd;
          meta-disk internal;
          net { fencing resource-only; }
          handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }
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
  # The cluster would restart a copy that stays Primary by hand, and so cut the first sync short.
  - goal: mirror
    each: [node1, node2, node3, node4]
    when: >-
      size(resources('linbit:drbd')) > 0 && size(machines.$node.drbd.options) > 0
      && ['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].drbd.upToDate) == 0)
    nudge: *drbd
    diagnosis:
      ko: UpToDate인 사본이 없으므로, 한 노드를 잠시 강제로 Primary로 만들어 다른 사본을 덮어씁니다.
      en: No copy is UpToDate, so force one node to be Primary for a moment, which overwrites the other copies.
    command: {machine: $node, type: drbdadm primary --force all; drbdadm secondary all}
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

  - goal: [mounted, database, power, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: >-
      files('$node', '/etc/drbd.d').matches(r'(?m)^\s*resource ') && files('$node', '/etc/drbd.d').contains('$node')
      && !('postgresql-server' in machines.$node.packages)
    nudge: {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis: {ko: $node에 postgresql-server 패키지가 없습니다., en: postgresql-server is not installed on $node.}
    command: {machine: $node, type: dnf -y install postgresql-server}
  - goal: mounted
    each: [node1, node2, node3, node4]
    when: file('$node', '/proc/mounts').contains('/dev/drbd') && runs('Filesystem directory=/var/lib/pgsql/data') != '$node'
    nudge: {ko: $node에서 findmnt 출력을 확인합니다., en: Check findmnt on $node.}
    diagnosis:
      ko: $node에 직접 마운트한 미러는 클러스터가 강등할 수 없습니다.
      en: The cluster can't demote a mirror that is mounted by hand on $node.
    command: {machine: $node, type: 'umount /dev/drbd[0-9]*'}
  - goal: mounted
    when: reached('mirror') && size(resources('linbit:drbd')) == 0 && files('node1', '/etc/drbd.d').matches(r'(?m)^\s*resource ')
    nudge: &agent {ko: DRBD 에이전트는 승격 가능 클론으로만 동작합니다., en: DRBD's agent works only in a promotable clone.}
    diagnosis: {ko: 미러를 관리하는 리소스가 없습니다., en: No resource manages the mirror.}
    command:
      machine: node1
      type: >-
        pcs resource create pgsql-drbd ocf:linbit:drbd drbd_resource=$(drbdadm sh-resources)
        op monitor interval=15s role=Promoted monitor interval=30s role=Unpromoted promotable notify=true
  - goal: mounted
    when: resources('linbit:drbd').exists(r, size(r.parents) == 0)
    nudge: *agent
    diagnosis: {ko: 미러의 리소스가 클론이 아닙니다., en: The mirror's resource isn't cloned.}
    command: {machine: node1, type: pcs resource promotable resource(linbit:drbd) meta notify=true; pcs resource cleanup}
  - goal: mounted
    when: size(resources('linbit:drbd')) > 0 && !(same(meta('linbit:drbd', 'promotable'), 'true') && same(meta('linbit:drbd', 'notify'), 'true'))
    nudge: &config {ko: pcs resource config 출력을 확인합니다., en: Check pcs resource config.}
    diagnosis: {ko: 클론에는 promotable=true와 notify=true가 필요합니다., en: The clone needs promotable=true and notify=true.}
    command:
      machine: node1
      type: pcs resource meta fact(resource('linbit:drbd').parents[0]) promotable=true notify=true; pcs resource cleanup
  - goal: mounted
    when: >-
      size(resources('linbit:drbd')) > 0 && files('node1', '/etc/drbd.d').matches(r'(?m)^\s*resource ')
      && !files('node1', '/etc/drbd.d').matches('resource +"?' + parameter('linbit:drbd', 'drbd_resource') + '"?[\\s{]')
    nudge: *config
    diagnosis: {ko: drbd_resource가 .res 파일에 있는 이름이 아닙니다., en: drbd_resource isn't the name in the .res file.}
    command: {machine: node1, type: pcs resource update resource(linbit:drbd) drbd_resource=$(drbdadm sh-resources); pcs resource cleanup}
  - goal: [mounted, power, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: >-
      size(resources('linbit:drbd')) > 0 && !files('$node', '/etc/drbd.d').contains('$node')
      && machines.exists(m, size(machines[m].drbd.replicating) > 0) && preference('$node', 'linbit:drbd') > -1000000
    nudge: {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis: {ko: $node에는 사본이 없는데 미러의 실행이 금지되어 있지 않습니다., en: "$node has no copy, but the mirror isn't banned from it."}
    command:
      machine: node1
      type: pcs constraint location fact(resource('linbit:drbd').parents[0]) avoids $node.example.com; pcs resource cleanup
  - goal: mounted
    when: >-
      size(resources('Filesystem directory=/var/lib/pgsql/data')) == 0
      && resources('Filesystem').exists(r, r.parameters.device.contains('drbd'))
    nudge: *config
    diagnosis: {ko: 미러의 마운트 지점이 /var/lib/pgsql/data가 아닙니다., en: The mirror's mount point isn't /var/lib/pgsql/data.}
    command:
      machine: node1
      type: pcs resource update fact(resources('Filesystem').filter(r, r.parameters.device.contains('drbd'))[0].id) directory=/var/lib/pgsql/data
  - goal: mounted
    when: size(resources('linbit:drbd')) > 0 && size(resources('Filesystem directory=/var/lib/pgsql/data')) == 0
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis:
      ko: 미러를 마운트하는 리소스가 없습니다. 제약 조건을 만들 때까지 비활성화해 둡니다.
      en: No resource mounts the mirror. Keep it disabled until its constraints exist.
    command:
      machine: node1
      type: >-
        pcs resource create pgsql-fs Filesystem device=$(drbdadm sh-dev all) directory=/var/lib/pgsql/data fstype=xfs
        --group database --disabled
  - goal: mounted
    when: >-
      size(resources('Filesystem directory=/var/lib/pgsql/data')) > 0
      && !parameter('Filesystem directory=/var/lib/pgsql/data', 'device').startsWith('/dev/drbd')
    nudge: *config
    diagnosis: {ko: 마운트의 device가 DRBD 장치가 아닙니다., en: The mount's device isn't a DRBD device.}
    command:
      machine: node1
      type: pcs resource update resource(Filesystem directory=/var/lib/pgsql/data) device=$(drbdadm sh-dev all); pcs resource cleanup
  - goal: mounted
    when: >-
      size(resources('linbit:drbd')) > 0 && size(resources('Filesystem directory=/var/lib/pgsql/data')) > 0
      && !cib('node1', "//rsc_colocation[@with-rsc-role='Promoted' or @with-rsc-role='Master'][@score='INFINITY']")
    nudge: &promoted {ko: 미러는 승격된 노드에서만 마운트할 수 있습니다., en: The mirror can be mounted only where it is promoted.}
    diagnosis: {ko: 마운트를 Promoted 역할에 묶는 코로케이션이 없습니다., en: No colocation ties the mount to the Promoted role.}
    command:
      machine: node1
      type: >-
        pcs constraint colocation add
        fact(resources('Filesystem directory=/var/lib/pgsql/data').map(r, (r.parents + [r.id])[0])[0]) with Promoted
        fact(resource('linbit:drbd').parents[0]) --force
  - goal: mounted
    when: >-
      size(resources('linbit:drbd')) > 0 && size(resources('Filesystem directory=/var/lib/pgsql/data')) > 0
      && !cib('node1', "//rsc_order[@first-action='promote' and not(@then-action='promote')][not(@kind='Optional')]")
    nudge: *promoted
    diagnosis: {ko: 마운트가 승격을 기다리게 하는 순서 제약 조건이 없습니다., en: No order makes the mount wait for the promotion.}
    command:
      machine: node1
      type: >-
        pcs constraint order promote fact(resource('linbit:drbd').parents[0]) then start
        fact(resources('Filesystem directory=/var/lib/pgsql/data').map(r, (r.parents + [r.id])[0])[0])
  - goal: [mounted, database]
    when: >-
      resources('Filesystem directory=/var/lib/pgsql/data').exists(r, size(r.parents) > 0)
      && resources('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service|IPaddr2|IPaddr').exists(r, r.parents == resource('Filesystem directory=/var/lib/pgsql/data').parents
      && !waitsFor(r.id, 'Filesystem directory=/var/lib/pgsql/data'))
    nudge: &groups {ko: 그룹은 멤버를 한 노드에서 나열된 순서대로 시작합니다., en: 'A group starts its members on one node, in their order.'}
    diagnosis: {ko: 마운트가 그룹의 맨 앞에 있지 않습니다., en: The mount isn't first in its group.}
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact(resource('Filesystem directory=/var/lib/pgsql/data').parents[0]) resource(Filesystem directory=/var/lib/pgsql/data)
        --before fact(resources(resource('Filesystem directory=/var/lib/pgsql/data').parents[0])[0].id)
  - goal: mounted
    when: meta('linbit:drbd', 'target-role') == 'Stopped'
    nudge: *status
    diagnosis: {ko: 미러의 리소스가 아직 비활성화되어 있습니다., en: The mirror's resource is still disabled.}
    command:
      machine: node1
      type: >-
        pcs resource enable
        fact(cibValue('node1', "//*[descendant-or-self::*/@id='" + resource('linbit:drbd').id + "'][meta_attributes/*/@value='Stopped']", 'id')) --wait
  - goal: mounted
    when: meta('Filesystem directory=/var/lib/pgsql/data', 'target-role') == 'Stopped'
    nudge: *status
    diagnosis: {ko: 마운트 리소스가 아직 비활성화되어 있습니다., en: The mount is still disabled.}
    command:
      machine: node1
      type: >-
        pcs resource enable
        fact(cibValue('node1', "//*[descendant-or-self::*/@id='" + resource('Filesystem directory=/var/lib/pgsql/data').id + "'][meta_attributes/*/@value='Stopped']", 'id')) --wait
  - goal: mounted
    each: [node1, node2, node3, node4]
    when: >-
      size(machines.$node.drbd.primary) > 0 && size(resources('Filesystem directory=/var/lib/pgsql/data')) > 0
      && runs('Filesystem directory=/var/lib/pgsql/data') == ''
    nudge: {ko: Primary인 $node에서 lsblk -f를 실행합니다., en: 'Run lsblk -f on $node, the Primary.'}
    diagnosis:
      ko: 미러가 마운트되지 않았습니다. blkid에 파일 시스템이 보이지 않으면 새로 만듭니다.
      en: The mirror isn't mounted. If blkid finds no file system on it, make one.
    command: {machine: $node, type: blkid $(drbdadm sh-dev all) || mkfs.xfs $(drbdadm sh-dev all); pcs resource cleanup}
  - goal: mounted
    nudge: *promoted
    diagnosis:
      ko: 마운트에는 Promoted 역할과의 코로케이션과, 승격 뒤에 시작하는 순서가 필요합니다.
      en: The mount needs a colocation with the Promoted role, and an order after the promotion.
    command: {machine: node1, type: pcs status --full}

  - goal: database
    when: >-
      enforcesLabels && runs('Filesystem directory=/var/lib/pgsql/data') != ''
      && [label(runs('Filesystem directory=/var/lib/pgsql/data'), '/var/lib/pgsql/data')].exists(type, type != ''
      && !type.startsWith('postgresql_'))
    nudge:
      ko: 볼륨이 마운트된 노드에서 ls -ldZ로 마운트 지점을 확인합니다.
      en: Run ls -ldZ on the mount point, where the volume is mounted.
    diagnosis: {ko: 볼륨에 서버가 사용할 수 있는 SELinux 레이블이 없습니다., en: The volume lacks the SELinux label that the server needs.}
    command: {machine: runs(Filesystem directory=/var/lib/pgsql/data), type: restorecon -R /var/lib/pgsql/data; pcs resource cleanup}
  - goal: database
    when: >-
      runs('Filesystem directory=/var/lib/pgsql/data') != ''
      && file(runs('Filesystem directory=/var/lib/pgsql/data'), '/var/lib/pgsql/data/PG_VERSION') == ''
      && file(runs('Filesystem directory=/var/lib/pgsql/data'), '/var/lib/pgsql/data/postgresql.conf') != ''
    nudge: {ko: initdb는 비어 있는 디렉터리만 초기화합니다., en: initdb initializes only an empty directory.}
    diagnosis:
      ko: 미러에 postgresql.conf만 있고 데이터베이스는 없으므로, 그 파일을 /root로 옮기고 초기화합니다.
      en: The mirror has a postgresql.conf but no database, so move that file to /root and initialize it.
    command:
      machine: runs(Filesystem directory=/var/lib/pgsql/data)
      type: |-
        mv /var/lib/pgsql/data/postgresql.conf /root/
        chown postgres:postgres /var/lib/pgsql/data
        postgresql-setup --initdb
        pcs resource cleanup
  - goal: database
    when: >-
      runs('Filesystem directory=/var/lib/pgsql/data') != ''
      && file(runs('Filesystem directory=/var/lib/pgsql/data'), '/var/lib/pgsql/data/PG_VERSION') == ''
    nudge:
      ko: 데이터베이스는 미러가 마운트된 노드에서 한 번만 초기화합니다.
      en: Initialize the database once, on the node that has the mirror mounted.
    diagnosis: {ko: 미러에 아직 데이터베이스가 없습니다., en: The mirror holds no database yet.}
    command:
      machine: runs(Filesystem directory=/var/lib/pgsql/data)
      type: chown postgres:postgres /var/lib/pgsql/data; postgresql-setup --initdb; pcs resource cleanup
  - goal: database
    when: >-
      runs('Filesystem directory=/var/lib/pgsql/data') != ''
      && file(runs('Filesystem directory=/var/lib/pgsql/data'), '/var/lib/pgsql/data/PG_VERSION') != ''
      && !(file(runs('Filesystem directory=/var/lib/pgsql/data'), '/var/lib/pgsql/data/postgresql.conf') + file(runs('Filesystem directory=/var/lib/pgsql/data'), '/var/lib/pgsql/data/postgresql.auto.conf')) .matches(r'(?m)^\s*listen_addresses[^#\n]*(\*|0\.0\.0\.0)')
    nudge: {ko: ss -ltn 출력을 확인합니다., en: Check ss -ltn.}
    diagnosis:
      ko: listen_addresses가 서버보다 나중에 생기는 가상 IP를 포함하지 않습니다.
      en: listen_addresses doesn't cover the virtual IP, which comes up after the server.
    command:
      machine: runs(Filesystem directory=/var/lib/pgsql/data)
      type: >-
        echo "listen_addresses = '*'" >> /var/lib/pgsql/data/postgresql.conf;
        fact(runs('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service') == '' ? 'sync'
        : 'pcs resource restart ' + resource('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service').id)
  - goal: database
    when: >-
      resources('Filesystem directory=/var/lib/pgsql/data').exists(r, size(r.parents) == 0)
      && size(resources('Filesystem directory=/var/lib/pgsql/data')) > 0
      && !(waitsFor('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service', 'Filesystem directory=/var/lib/pgsql/data')
      && follows('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service', 'Filesystem directory=/var/lib/pgsql/data'))
    nudge: *groups
    diagnosis: {ko: 마운트가 그룹에 속해 있지 않습니다., en: The mount is in no group.}
    command: {machine: node1, type: pcs resource group add database resource(Filesystem directory=/var/lib/pgsql/data)}
  - goal: database
    when: >-
      resources('Filesystem directory=/var/lib/pgsql/data').exists(r, size(r.parents) > 0)
      && size(resources('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')) == 0
    nudge: *status
    diagnosis: {ko: 데이터베이스를 실행하는 리소스가 없습니다., en: No resource runs the database.}
    command:
      machine: node1
      type: >-
        pcs resource create pgsql ocf:heartbeat:pgsql --group fact(resource('Filesystem directory=/var/lib/pgsql/data').parents[0])
        --after resource(Filesystem directory=/var/lib/pgsql/data)
  - goal: database
    when: >-
      resources('Filesystem directory=/var/lib/pgsql/data').exists(r, size(r.parents) > 0)
      && size(resources('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')) > 0
      && !(waitsFor('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service', 'Filesystem directory=/var/lib/pgsql/data')
      && follows('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service', 'Filesystem directory=/var/lib/pgsql/data'))
    nudge: *groups
    diagnosis:
      ko: PostgreSQL이 마운트 뒤에 같은 노드에서 시작한다는 보장이 없습니다.
      en: PostgreSQL isn't bound to start after the mount, on the same node.
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact(resource('Filesystem directory=/var/lib/pgsql/data').parents[0]) resource(heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service)
        --after resource(Filesystem directory=/var/lib/pgsql/data)
  - goal: database
    when: size(resources('IPaddr2|IPaddr ip=192.168.90.243')) == 0 && size(resources('IPaddr2|IPaddr for~database')) > 0
    nudge: *config
    diagnosis: {ko: 가상 IP가 192.168.90.243이 아닙니다., en: The virtual IP isn't 192.168.90.243.}
    command: {machine: node1, type: pcs resource update resource(IPaddr2|IPaddr for~database) ip=192.168.90.243}
  - goal: database
    when: >-
      size(resources('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')) > 0
      && size(resources('IPaddr2|IPaddr ip=192.168.90.243')) == 0
    nudge: *status
    diagnosis: {ko: 192.168.90.243 주소를 관리하는 리소스가 없습니다., en: No resource manages 192.168.90.243.}
    command:
      machine: node1
      type: >-
        pcs resource create pgsql-vip IPaddr2 ip=192.168.90.243
        --group fact((resource('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service').parents + ['database'])[0]) --wait
  - goal: database
    when: >-
      resources('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service').exists(r, size(r.parents) > 0)
      && size(resources('IPaddr2|IPaddr ip=192.168.90.243')) > 0
      && !(waitsFor('IPaddr2|IPaddr ip=192.168.90.243', 'heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')
      && follows('IPaddr2|IPaddr ip=192.168.90.243', 'heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service'))
    nudge: *groups
    diagnosis:
      ko: 가상 IP가 PostgreSQL 뒤에 같은 노드에서 시작한다는 보장이 없습니다.
      en: The virtual IP isn't bound to start after PostgreSQL, on the same node.
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact(resource('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service').parents[0]) resource(IPaddr2|IPaddr ip=192.168.90.243)
        --after resource(heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service)
  - goal: [database, power, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: machines.$node.running && !allows('$node', '192.168.90.1', 5432)
    nudge:
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 5432 포트를 막습니다.
      en: The firewall of $node blocks port 5432, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=postgresql; firewall-cmd --reload}
  - goal: database
    nudge: *status
    diagnosis:
      ko: 마운트, PostgreSQL, 가상 IP가 한 노드에서 이 순서로 시작해야 합니다.
      en: The mount, PostgreSQL and the virtual IP must start in that order, on one node.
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

  - goal: [power, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: machines.$node.units.postgresql.enabled
    nudge: &only-cluster {ko: 클러스터의 서비스는 클러스터만 시작해야 합니다., en: Only the cluster may start its services.}
    diagnosis:
      ko: $node에서는 systemd도 부팅할 때 postgresql 서비스를 시작합니다.
      en: On $node, systemd also starts postgresql at boot.
    command: {machine: $node, type: systemctl disable postgresql}
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: machines.$node.units.drbd.enabled
    nudge: *only-cluster
    diagnosis: {ko: $node에서는 systemd도 부팅할 때 drbd 서비스를 시작합니다., en: 'On $node, systemd also starts drbd at boot.'}
    command: {machine: $node, type: systemctl disable drbd}
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/var/lib/pgsql/data/?\s')
    nudge: {ko: 클러스터의 볼륨은 클러스터만 마운트해야 합니다., en: Only the cluster may mount its volumes.}
    diagnosis:
      ko: $node의 /etc/fstab에도 /var/lib/pgsql/data 항목이 있습니다.
      en: /etc/fstab on $node also lists /var/lib/pgsql/data.
    command: {machine: $node, type: sed -i '\|/var/lib/pgsql/data|d' /etc/fstab}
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
    when: >-
      runs('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service') != ''
      && cib('node1', "//node_state//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs resource failcount show 출력을 확인합니다., en: Check pcs resource failcount show.}
    diagnosis:
      ko: 기록된 실패는 원인을 고친 뒤에도 지울 때까지 그 노드를 막습니다.
      en: A recorded failure bars its node until you clean it up, even after the cause is fixed.
    command: {machine: node1, type: pcs resource cleanup; crm_resource --wait}
  - goal: power
    nudge: {ko: 서비스를 넘겨받을 노드도 준비되어 있어야 합니다., en: The node that takes over must be ready too.}
    diagnosis:
      ko: 사본이 있는 노드마다 PostgreSQL이 있고, 사본이 UpToDate 상태여야 합니다.
      en: Every node with a copy needs PostgreSQL, and its copy must be UpToDate.
    command: {machine: node1, type: pcs status --full}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: power
    served: 192.168.90.243
    keepsWrites: 192.168.90.243
    under: [power-off]
