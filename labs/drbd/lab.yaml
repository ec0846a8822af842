# A mirror that was switched by hand is handed over to Pacemaker.
id: drbd
title:
  ko: Pacemaker로 DRBD 관리하기
  en: DRBD under Pacemaker
duration: 25
difficulty: advanced
world: after-mirror-cluster
machines: [node1, node2, host]

goals:
  - id: predict
    level: extended
    weight: 0
    text:
      ko: '예측: 읽기 전용 마운트까지 포함하면, /dev/drbd0을 동시에 마운트할 수 있는 노드는 몇 대입니까?'
      en: 'Predict: counting read-only mounts, how many nodes can have /dev/drbd0 mounted while one of them writes to it?'
    choices: ['0', '1', '2']
    checks:
      - answer: '1'
        otherwise: {ko: node1에서 마운트한 뒤 node2에서도 마운트해 봅니다., en: 'Mount it on node1, then try on node2.'}

  - id: release
    text:
      ko: 클러스터 말고는 아무것도 DRBD를 시작하거나 마운트하지 않습니다.
      en: Nothing but the cluster starts or mounts DRBD.
    settling: '!idle'
    checks:
      - each: &nodes [node1, node2]
        holds: '!machines.$node.units.drbd.enabled'
        otherwise: {ko: $node에서 drbd.service가 부팅할 때 시작됩니다., en: drbd.service starts at boot on $node.}
      - each: *nodes
        holds: size(machines.$node.mounted) == 0 || resources('Filesystem').exists(r, '$node' in r.machines)
        otherwise: {ko: $node에 수동으로 마운트한 디스크가 남아 있습니다., en: A disk is still mounted by hand on $node.}
      - reviewed: [mount-at-boot]

  - id: mirror
    text:
      ko: 클러스터가 두 노드에서 r0을 실행하고, 한쪽을 승격하며, 두 역할을 모두 감시합니다.
      en: The cluster runs r0 on both nodes, promotes one of them, and monitors both roles.
    settling: '!idle'
    checks:
      - holds: size(resources('drbd drbd_resource=r0')) > 0
        otherwise: {ko: r0을 관리하는 ocf:linbit:drbd 리소스가 없습니다., en: 'No ocf:linbit:drbd resource manages r0.'}
      - running: drbd drbd_resource=r0
      - holds: resources('drbd drbd_resource=r0').all(r, r.managed && size(r.machines) == 2 && size(r.promoted) == 1)
        otherwise:
          ko: 클러스터의 관리 아래 두 노드에서 실행되고 한 노드에서만 승격되어야 합니다.
          en: It must be managed, run on both nodes, and be promoted on exactly one.
      - each: *nodes
        holds: "'r0' in machines.$node.drbd.replicating"
        otherwise: {ko: $node의 사본이 연결되지 않았거나 최신이 아닙니다., en: The copy on $node is disconnected or out of date.}
      - reviewed: [no-monitor, role-not-monitored]

  - id: site
    text:
      ko: 웹 사이트가 미러에 있는 페이지를 제공하고, 승격된 노드를 따라갑니다.
      en: The web site serves the page on the mirror, and follows the promoted node.
    settling: '!idle'
    checks:
      - holds: size(resources('Filesystem directory=/var/www/html')) > 0
        otherwise: {ko: /var/www/html을 마운트하는 리소스가 없습니다., en: No resource mounts /var/www/html.}
      - reviewed: [storage-not-ordered, storage-not-colocated]
      - startsBefore: [Filesystem directory=/var/www/html, website]
      - running: Filesystem directory=/var/www/html
      - holds: "'drbd0' in machines[runs('Filesystem directory=/var/www/html')].mounted"
        otherwise: {ko: 마운트된 장치가 /dev/drbd0이 아닙니다., en: The mounted device is not /dev/drbd0.}
      - running: web
      - servedAt: {address: 'http://192.168.90.200/', from: host, shows: replicated disk}
      - each: *nodes
        takesOver: {resource: web, on: $node}
      - each: *nodes
        mayRun: {resource: Filesystem directory=/var/www/html, on: $node}

  - id: data
    guard: true
    text: {ko: 미러의 데이터와 기존 클러스터를 보존합니다., en: The data on the mirror and the existing cluster are kept.}
    checks:
      - holds: >-
          resources('Filesystem directory=/var/www/html').all(r, r.machines.all(m,
          !('drbd0' in machines[m].mounted) || file(m, '/var/www/html/orders/1001').contains('2 chairs for Han')))
        otherwise: {ko: 주문 1001이 없어졌습니다. 실행 취소하거나 처음부터 다시 시작하십시오., en: 'Order 1001 is gone. Undo, or start over.'}
      - holds: size(resources('drbd')) == 0 || size(resources('stonith')) + size(resources('website')) > 0
        otherwise:
          ko: 펜스 장치와 website가 없어졌습니다. 빈 파일에서 시작한 CIB를 적용하면 이렇게 됩니다. 실행 취소하거나 처음부터 다시 시작하십시오.
          en: The fence device and website are gone, as after pushing a CIB that began as an empty file. Undo, or start over.

  - id: fencing
    guard: true
    text:
      ko: 노드 펜싱이 계속 켜져 있습니다.
      en: Node fencing stays enabled.
    checks:
      - reviewed: [fencing-disabled]

hints:
  - goal: predict
    nudge: {ko: XFS는 자신이 디스크의 유일한 사용자라고 가정합니다., en: XFS assumes that it is the only user of its disk.}
    diagnosis: {ko: Primary가 있는 동안 Secondary에서는 장치를 읽기용으로도 열 수 없습니다., en: "While there is a Primary, the Secondary's device can't be opened even for reading."}
    command: {machine: node1, type: lab answer predict 1}
  - goal: release
    each: *nodes
    when: size(machines.$node.mounted) > 0 && !resources('Filesystem').exists(r, '$node' in r.machines)
    nudge: {ko: $node에서 findmnt /dev/drbd0을 확인합니다., en: Check findmnt /dev/drbd0 on $node.}
    diagnosis: {ko: 클러스터가 모르는 마운트가 있으면 그 노드를 강등할 수 없습니다., en: "A node can't be demoted while it has a mount that the cluster doesn't know."}
    command: {machine: $node, type: umount /dev/drbd0}
  - goal: release
    each: *nodes
    when: machines.$node.units.drbd.enabled
    nudge: {ko: $node에서 systemctl status drbd를 확인합니다., en: Check systemctl status drbd on $node.}
    diagnosis: {ko: 클러스터가 관리하는 서비스를 systemd도 시작하면 안 됩니다., en: systemd must not start a service that the cluster manages.}
    command: {machine: $node, type: systemctl disable drbd}
  - goal: release
    each: *nodes
    when: file('$node', '/etc/fstab').matches('drbd|/var/www/html')
    nudge: {ko: $node의 /etc/fstab을 확인합니다., en: Check /etc/fstab on $node.}
    diagnosis: {ko: 이 줄이 있으면 노드가 부팅하면서 클러스터 몰래 미러를 마운트하려고 합니다., en: "With that line, a booting node tries to mount the mirror behind the cluster's back."}
    command: {machine: $node, type: "sed -i -E '/drbd|.var.www.html/d' /etc/fstab"}
  - goal: mirror
    when: size(resources('drbd')) == 0
    nudge: {ko: 'pcs resource describe ocf:linbit:drbd를 읽어 봅니다.', en: 'Read pcs resource describe ocf:linbit:drbd.'}
    diagnosis: {ko: DRBD 에이전트는 승격 가능 클론으로만 동작하므로 클론과 함께 만듭니다., en: 'The DRBD agent works only in a promotable clone, so create both at once.'}
    command:
      machine: node1
      type: pcs resource create data ocf:linbit:drbd drbd_resource=r0 op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable notify=true
  - goal: mirror
    when: size(resources('drbd drbd_resource=r0')) == 0
    nudge: {ko: drbd_resource의 값을 drbdadm dump와 비교합니다., en: Compare drbd_resource with drbdadm dump.}
    diagnosis: {ko: DRBD 리소스의 이름은 r0입니다., en: The DRBD resource is called r0.}
    command: {machine: node1, type: pcs resource update resource(drbd) drbd_resource=r0; pcs resource cleanup}
  - goal: mirror
    when: >-
      !cib('node1', "//clone[primitive/@type='drbd']//nvpair[@name='promotable']")
    nudge: {ko: 이 리소스는 두 노드에서 서로 다른 역할로 실행되어야 합니다., en: 'This resource must run on both nodes, in different roles.'}
    diagnosis: {ko: 승격 가능 클론으로 만듭니다. 에이전트에는 notify=true가 필요합니다., en: Make it a promotable clone. The agent needs notify=true.}
    command: {machine: node1, type: pcs resource promotable resource(drbd) meta notify=true; pcs resource cleanup}
  - goal: mirror
    when: >-
      !cib('node1', "//clone[primitive/@type='drbd']//nvpair[@name='notify' and (@value='true' or @value='yes' or @value='on' or @value='1')]")
    nudge: {ko: pcs status에서 종료 사유를 읽어 봅니다., en: Read the exit reason in pcs status.}
    diagnosis: {ko: 에이전트는 상대 인스턴스의 변화를 통지받아야 합니다., en: The agent must be notified of what happens to the other instance.}
    command: {machine: node1, type: "pcs resource meta fact(resource('drbd').parents[0]) notify=true; pcs resource cleanup"}
  - goal: mirror
    when: >-
      !cib('node1', "//primitive[@type='drbd']//op[@name='monitor' and @role='Promoted']")
      || !cib('node1', "//primitive[@type='drbd']//op[@name='monitor' and not(@role='Promoted')]")
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis: {ko: 모니터 하나는 한 역할만 감시합니다. 역할마다 주기가 다른 모니터를 둡니다., en: 'A monitor watches one role. Give each role its own, with a different interval.'}
    command:
      machine: node1
      type: |-
        pcs resource op remove resource(drbd) monitor
        pcs resource op add resource(drbd) monitor interval=29s role=Promoted
        pcs resource op add resource(drbd) monitor interval=31s role=Unpromoted
  - goal: site
    when: size(resources('Filesystem')) == 0
    nudge: {ko: 승격된 노드에서 장치를 마운트할 리소스가 필요합니다., en: Something must mount the device on the promoted node.}
    diagnosis: {ko: 제약 조건을 만들기 전에 시작하지 않도록 비활성화한 상태로 만듭니다., en: "Create it disabled, so that it doesn't start before its constraints exist."}
    command: {machine: node1, type: pcs resource create fs Filesystem device=/dev/drbd0 directory=/var/www/html fstype=xfs --disabled}
  - goal: site
    when: >-
      !resources('Filesystem directory=/var/www/html').exists(r, r.parameters.device.matches('^/dev/drbd(0|/by-res/r0/0)$'))
    nudge: {ko: Filesystem 리소스의 device와 directory를 확인합니다., en: Check the device and the directory of the Filesystem resource.}
    diagnosis: {ko: 복제되는 장치는 /dev/drbd0이고 Apache의 문서 루트는 /var/www/html입니다., en: "The replicated device is /dev/drbd0, and Apache's document root is /var/www/html."}
    command: {machine: node1, type: pcs resource update resource(Filesystem) device=/dev/drbd0 directory=/var/www/html; pcs resource cleanup}
  - goal: site
    when: >-
      !cib('node1', "//group[@id='web']/primitive[1][@type='Filesystem']") && !cib('node1', "//rsc_order[@then='web' and @first=//primitive[@type='Filesystem']/@id]")
    nudge: {ko: Apache보다 파일 시스템이 먼저 시작해야 합니다., en: The file system must start before Apache.}
    diagnosis: {ko: 그룹의 맨 앞에 넣으면 순서와 위치가 함께 정해집니다., en: The first place in the group gives it both the order and the location.}
    command: {machine: node1, type: pcs resource group add web resource(Filesystem) --before vip}
  - goal: site
    when: >-
      !cib('node1', "//group[@id='web']/primitive[@type='Filesystem']") && !cib('node1', "//rsc_colocation[@rsc='web']")
    nudge: {ko: 순서 제약 조건은 위치를 정하지 않습니다., en: An order doesn't give a location.}
    diagnosis: {ko: 그룹은 파일 시스템이 마운트된 노드에서 실행되어야 합니다., en: The group must run where the file system is mounted.}
    command: {machine: node1, type: pcs constraint colocation add web with resource(Filesystem)}
  - goal: site
    when: >-
      !cib('node1', "//rsc_colocation[@with-rsc-role='Promoted' and @score='INFINITY']")
    nudge: {ko: 클론은 두 노드 모두에서 실행됩니다. 어느 쪽에서 마운트할 수 있습니까?, en: The clone runs on both nodes. Which of them can mount the device?}
    diagnosis: {ko: 파일 시스템이나 그 그룹을 클론의 Promoted 역할과 코로케이션으로 묶습니다., en: Colocate the file system or its group with the Promoted role of the clone.}
    command: {machine: node1, type: "pcs constraint colocation add fact((resource('Filesystem').parents + [resource('Filesystem').id])[0]) with Promoted fact(resource('drbd').parents[0]) --force"}
  - goal: site
    when: >-
      !cib('node1', "//rsc_order[@first-action='promote' and @then-action='start' and (@then=//primitive[@type='Filesystem']/@id or @then=//group[primitive/@type='Filesystem']/@id)]")
    nudge: {ko: 코로케이션은 순서를 정하지 않습니다., en: A colocation doesn't give an order.}
    diagnosis: {ko: 파일 시스템은 클론이 시작된 뒤가 아니라 승격된 뒤에 시작해야 합니다., en: 'The file system must start after the clone is promoted, not merely started.'}
    command: {machine: node1, type: "pcs constraint order promote fact(resource('drbd').parents[0]) then start fact((resource('Filesystem').parents + [resource('Filesystem').id])[0])"}
  - goal: site
    when: >-
      cib('node1', "//lrm_rsc_op[@operation='promote' and contains(@id, '_last_failure_')]")
    nudge: {ko: pcs status에서 실패한 작업을 확인합니다., en: Look for failed actions in pcs status.}
    diagnosis: {ko: 승격에 실패한 노드는 실패 기록을 지울 때까지 다시 승격되지 않습니다., en: A node whose promotion failed isn't promoted again until the failure is cleaned up.}
    command: {machine: node1, type: pcs resource cleanup}
  - goal: fencing
    when: property('stonith-enabled') == 'false'
    nudge: {ko: pcs property에서 stonith-enabled를 확인합니다., en: Check stonith-enabled in pcs property.}
    diagnosis: {ko: 펜싱이 없으면 네트워크가 갈라질 때 두 노드가 모두 승격됩니다., en: 'Without fencing, both nodes are promoted when the network splits.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}

  - goal: data
    nudge: {ko: "미러를 포맷했거나, 빈 파일로 시작한 CIB를 적용했습니까?", en: "Did you format the mirror, or push a CIB that began empty?"}
    diagnosis:
      ko: 미러를 포맷하거나 빈 CIB를 적용하면 기존 내용이 지워지므로, 그 명령 전으로 되돌립니다.
      en: Formatting the mirror or pushing an empty CIB erases what was there, so go back to before that command.
    command: {machine: node1, type: pcs status}
  - goal: [power, weaknesses]
    when: >-
      resources('Filesystem|apache').exists(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0
      && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node1
      type: pcs resource update fact(resources('Filesystem|apache').filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s
  - goal: secondary
    nudge: {ko: Secondary의 DRBD가 내려가면 누가 알아차립니까?, en: Who notices when DRBD goes down on the Secondary?}
    diagnosis:
      ko: Unpromoted 역할에도 자주 실행되는 monitor가 따로 있어야 합니다.
      en: The Unpromoted role needs a frequent monitor of its own.
    command: {machine: node1, type: pcs resource config resource(drbd)}
  - goal: power
    nudge: {ko: 다른 노드가 넘겨받으려면 무엇이 필요합니까?, en: What does another node need in order to take over?}
    diagnosis:
      ko: 이전 Primary가 펜싱되고, 승격한 노드에서 마운트와 웹 서버가 차례로 시작되어야 합니다.
      en: The old Primary must be fenced, and the mount and server must follow the promotion.
    command: {machine: node1, type: pcs constraint; pcs stonith config}

exam:
  - id: secondary
    title: {ko: Secondary의 DRBD가 중지됩니다., en: DRBD is taken down on the Secondary.}
    weight: 1
    do: [{run: {machine: spare(website), command: drbdadm down r0}}]
    expect:
      - within: 150
        holds: "['node1', 'node2'].all(n, 'r0' in machines[n].drbd.replicating)"
        text: {ko: 두 노드가 복제하고 있습니다., en: Both nodes are replicating.}

promises:
  - id: power
    weight: 2
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    keepsWrites: 192.168.90.200
    succeeds: runs(website)# date > /var/www/html/new-order && curl -fsSm 3 192.168.90.200/new-order | cmp - /var/www/html/new-order
    under: [power-off, split]
    within: 60

symptoms:
  - {at: start, machine: node1, run: drbdadm status, shows: 'r0 role:Secondary'}
  - {at: end, machine: node1, run: pcs resource, shows: 'Unpromoted: \[ node'}
