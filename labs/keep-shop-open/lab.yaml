# Any design is allowed: only the customers judge it.
id: keep-shop-open
title: {ko: 쇼핑몰 지키기, en: Keep the shop open}
duration: 120
difficulty: advanced
world: ready
topology:
  # DRBD's fencing handler needs the cluster's nodes to be named like their hosts.
  domain: ''
  networks:
    - {name: front, subnet: 192.168.90.0/24}
    - {name: back, subnet: 10.1.0.0/24}
  pdus:
    - {address: 10.0.0.21}
    - {address: 10.0.0.22}
  machines:
    - {name: node1, bmc: {address: 10.0.0.11}}
    - {name: node2, bmc: {address: 10.0.0.12}}
    - {name: node3, bmc: {address: 10.0.0.13}}
    - {name: node4, bmc: {address: 10.0.0.14}}
  disks:
    - {name: sdb, size: 1G, machines: [node1]}
    - {name: sdb, size: 1G, machines: [node2]}
    - {name: sdb, size: 1G, machines: [node3]}
    - {name: sdb, size: 1G, machines: [node4]}
machines: [node1, node2, node3, node4, host]
files:
  - {from: files/index.php, machine: node1, to: /root/index.php}
tolerated: all
# No check reads the configuration. No disaster starts a fence race between nodes whose one link is also their way to the BMCs.
exempt: [pcs stonith disable bmc3]
staged: true
customers:
  order: http://192.168.90.200/
  form: item=ORDER
  list: http://192.168.90.200/
  earlier: [1001-tea, 1002-rice, 1003-soap]

goals:
  - id: open
    weight: 0
    text: {ko: 쇼핑몰이 열려 있습니다., en: The shop is open.}
    succeeds: host# curl -fsm 3 http://192.168.90.200/

promises:
  - id: web-crash
    title: {ko: Apache 종료, en: Apache dies}
    keepsOrders: true
    under: [kill]
    chapter: resource
  - id: web-hang
    title: {ko: Apache 멈춤, en: Apache hangs}
    keepsOrders: true
    under: [hang]
    chapter: nines
  - id: db-crash
    title: {ko: DB 종료, en: Database dies}
    keepsOrders: true
    under: [kill-database]
    chapter: constraint
  - id: power-cut
    title: {ko: 전원 차단, en: A power cut}
    keepsOrders: true
    under: [power-off]
    weight: 3
    chapter: drbd-cluster
  - id: freeze
    title: {ko: 노드 멈춤, en: A frozen node}
    keepsOrders: true
    under: [freeze]
    weight: 2
    chapter: stonith
  - id: dead-disk
    title: {ko: 디스크 고장, en: A dead disk}
    keepsOrders: true
    under: [disk]
    weight: 2
    chapter: drbd
  - id: stale-copy
    title: {ko: 뒤처진 사본, en: A stale copy}
    keepsOrders: true
    under: [replication]
    weight: 2
    chapter: drbd-cluster
  - id: dead-bmc
    title: {ko: BMC 고장, en: A dead BMC}
    keepsOrders: true
    under: [bmc, pdu]
    within: 180
    weight: 2
    chapter: fence-levels
  - id: cut-cable
    title: {ko: 케이블 단선, en: A cut cable}
    keepsOrders: true
    under: [uplink, switch]
    chapter: links
  - id: dark-room
    title: {ko: 전체 정전, en: A blackout}
    keepsOrders: true
    under: [blackout]
    within: 300
    chapter: outages

# The first hint that fits is given, so each design's steps end with one that only looks. Hints may read the configuration; checks never do.
hints:
  # A closed shop may be a finished one. What is merely switched off comes first, and no hint leaves a disk that has files.
  - goal: open
    when: meta('apache|httpd', 'target-role') == 'Stopped'
    nudge: {ko: pcs status에서 disabled를 찾아봅니다., en: Look for “disabled” in pcs status.}
    diagnosis: {ko: 쇼핑몰의 리소스가 비활성화되어 있습니다., en: The shop's resources are disabled.}
    command:
      machine: node1
      type: >-
        pcs resource enable fact((resource('apache|httpd').parents + [''])[0]) resource(apache|httpd); sleep 40
  - goal: open
    each: &all [node1, node2, node3, node4]
    when: machines.$node.booting
    nudge: {ko: $node 머신이 아직 부팅 중입니다., en: $node is still booting.}
    diagnosis: {ko: 부팅을 마치고 서비스가 시작될 때까지 기다립니다., en: Wait until it has booted and the services have started.}
    command: {machine: host, type: sleep 90}
  - goal: open
    each: *all
    when: "!machines.$node.running && ('$node' == 'node1' || machines.$node.cluster.configured || 'targetcli' in machines.$node.packages)"
    nudge: {ko: 쇼핑몰에 필요한 머신이 모두 실행 중입니까?, en: Are all of the shop's machines running?}
    diagnosis: {ko: $node 머신이 실행 중이 아닙니다., en: $node isn't running.}
    command: {machine: host, type: virsh start $node && sleep 90}
  - goal: open
    each: *all
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.active
    nudge: {ko: $node에서 pcs status를 확인합니다., en: Check pcs status on $node.}
    diagnosis: {ko: $node에서 클러스터가 실행되고 있지 않습니다., en: The cluster isn't running on $node.}
    command: {machine: $node, type: pcs cluster start --all; sleep 60}
  - goal: open
    when: machines.node1.cluster.configured && machines.node1.cluster.dc == ''
    nudge: {ko: 클러스터가 아직 시작하는 중입니다., en: The cluster is still starting.}
    diagnosis: {ko: DC가 선출되어야 리소스가 시작됩니다., en: The cluster starts no resource until it has elected a DC.}
    command: {machine: host, type: sleep 60}
  - goal: open
    each: &pair [node1, node2]
    when: machines.$node.initiator.automatic && machines.$node.initiator.disks == [] && machines.node3.target.names + machines.node4.target.names != []
    nudge: &sees-disk {ko: $node에서 공유 디스크가 보입니까?, en: Does $node see the shared disk?}
    diagnosis: {ko: 타깃은 실행 중인데 이 노드는 로그인되어 있지 않습니다., en: "The target is running, but this node isn't logged in."}
    command: {machine: $node, type: iscsiadm -m node --login && pcs resource cleanup && sleep 30}
  - goal: open
    when: size(resources('IPaddr2|IPaddr ip=192.168.90.200')) == 0 && size(resources('Filesystem|pgsql')) > 0 && size(resources('apache|httpd')) > 0
    nudge: &who-has-address {ko: 192.168.90.200 주소는 어느 머신에 있습니까?, en: Which machine has the address 192.168.90.200?}
    diagnosis: &vip-how {ko: 주소는 node1의 연결이 아니라 쇼핑몰 그룹의 리소스가 맡아야 합니다., en: "The address belongs in a resource of the shop's group, not in node1's connection."}
    command: &create-vip
      machine: node1
      type: |-
        nmcli connection modify eth0 -ipv4.addresses 192.168.90.200/24
        nmcli connection up eth0
        pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group fact(resource('apache|httpd').parents[0]) --before resource(apache|httpd) && sleep 10
  - goal: open
    when: >-
      size(resources('IPaddr2|IPaddr ip=192.168.90.200')) == 0 &&
      !['node1', 'node2', 'node3', 'node4'].exists(n, '192.168.90.200' in machines[n].addresses.eth0 || 'keepalived' in machines[n].packages)
    nudge: *who-has-address
    diagnosis: {ko: 주소를 맡은 리소스가 없고 node1에도 주소가 없습니다., en: 'No resource provides the address, and node1 no longer has it.'}
    command: {machine: node1, type: nmcli connection modify eth0 +ipv4.addresses 192.168.90.200/24; nmcli connection up eth0}
  - goal: open
    when: size(resources('apache|httpd')) == 0 && resources('IPaddr2 ip=192.168.90.200').exists(r, r.parents != [])
    nudge: &who-starts-web {ko: 웹 서버는 누가 시작합니까?, en: Who starts the web server?}
    diagnosis: {ko: 쇼핑몰의 그룹에 웹 서버가 없습니다., en: The shop's group has no web server.}
    command:
      machine: node1
      type: |-
        systemctl disable --now httpd
        pcs resource create web apache statusurl=http://127.0.0.1/server-status op monitor interval=10s timeout=10s --group fact(resource('IPaddr2 ip=192.168.90.200').parents[0]) && sleep 10
  - goal: open
    when: size(resources('postgresql|pgsql')) == 0 && size(resources('Filesystem')) > 0 && size(resources('apache|httpd')) > 0
    nudge: &who-starts-db {ko: 데이터베이스는 누가 시작합니까?, en: Who starts the database?}
    diagnosis: &db-how {ko: PostgreSQL도 리소스로 만들어 같은 그룹의 웹 서버 앞에 넣습니다., en: 'Make PostgreSQL a resource too, in the same group and before the web server.'}
    command: &create-db
      machine: node1
      type: |-
        systemctl disable --now postgresql
        pcs resource create db systemd:postgresql op monitor interval=10s --group fact(resource('apache|httpd').parents[0]) --before resource(apache|httpd) && sleep 20
  - goal: open
    when: size(resources('Filesystem')) == 0 && follows('apache|httpd', 'drbd') && resources('drbd').exists(r, r.promoted == ['node2'])
    nudge: {ko: 쇼핑몰은 미러를 따라갑니다. 미러는 어디에서 승격되었습니까?, en: The shop follows the mirror. Where is that promoted?}
    diagnosis: {ko: 미러를 마운트하는 리소스가 없으므로 데이터베이스는 node1에서만 시작됩니다. 미러를 그곳에서 승격합니다., en: 'No resource mounts the mirror, so the database starts only on node1. Promote the mirror there.'}
    command: {machine: node1, type: "pcs resource cleanup; pcs resource move fact(resource('drbd').parents[0]) node1 --promoted; sleep 30"}
  - goal: open
    when: >-
      size(resources('Filesystem')) == 0 && !(runs('apache|httpd') in ['', 'node1']) &&
      file(runs('apache|httpd'), '/var/lib/pgsql/data/PG_VERSION') == '' && file(runs('apache|httpd'), '/var/www/html/index.php').contains("'dbname=shop'")
    nudge: {ko: 웹 서버는 어느 노드에서 실행되고 주문은 어디에 있습니까?, en: 'Where does the web server run, and where are the orders?'}
    diagnosis: {ko: 웹 서버가 있는 노드에는 주문이 없으므로 쇼핑몰은 아직 node1에서 실행해야 합니다., en: 'The node of the web server has no orders, so for now the shop must run on node1.'}
    command: {machine: node1, type: pcs constraint location resource(apache|httpd) prefers node1=1000; pcs resource cleanup; sleep 20}
  - goal: open
    when: >-
      size(resources('postgresql|pgsql|Filesystem')) == 0 && !machines.node1.units.postgresql.active &&
      ['node2', 'node3', 'node4'].all(n, file(n, '/var/lib/pgsql/data/PG_VERSION') == '')
    nudge: *who-starts-db
    diagnosis: {ko: 클러스터도 systemd도 PostgreSQL을 실행하지 않습니다., en: Neither the cluster nor systemd runs PostgreSQL.}
    command: {machine: node1, type: systemctl enable --now postgresql}
  - goal: open
    when: size(resources('apache|httpd|nginx|haproxy')) == 0 && !machines.node1.units.httpd.active && '192.168.90.200' in machines.node1.addresses.eth0
    nudge: *who-starts-web
    diagnosis: {ko: 클러스터도 systemd도 Apache를 실행하지 않습니다., en: Neither the cluster nor systemd runs Apache.}
    command: {machine: node1, type: systemctl enable --now httpd}
  - goal: open
    when: >-
      resources('Filesystem').exists(r, r.parameters.device.startsWith('/dev/')) &&
      ['node1', 'node2', 'node3', 'node4'].all(n, emptyDisks(n) && !file(n, '/etc/target/saveconfig.json').contains('fileio'))
    nudge: {ko: 새 디스크에 주문이 있습니까?, en: Does the new disk have the orders?}
    diagnosis: {ko: 새 디스크에는 파일이 하나도 없습니다. 주문을 복사할 때까지는 node1의 시스템 디스크를 씁니다., en: "The new disk has no files at all. Use node1's system disk until you have copied the orders."}
    command: {machine: node1, type: pcs resource delete resource(Filesystem) && pcs resource cleanup && sleep 30}
  - goal: open
    when: >-
      idle && follows('apache|httpd', 'drbd') && resources('drbd').all(r, r.promoted == []) && emptyDisks('node1') && emptyDisks('node2')
    nudge: {ko: drbdadm status에 UpToDate인 디스크가 있습니까?, en: Does drbdadm status show a disk that is UpToDate?}
    diagnosis: {ko: 쇼핑몰은 승격되지 않는 빈 미러를 기다리고 있습니다. 미러의 리소스를 지우고 미러부터 완성합니다., en: "The shop waits for an empty mirror that isn't promoted. Delete its resource, and finish the mirror first."}
    command: {machine: node1, type: pcs resource delete resource(drbd) && pcs resource cleanup && sleep 30}
  - goal: open
    nudge: {ko: pcs status에서 실패 기록을 읽습니다., en: Read the failed actions in pcs status.}
    diagnosis: {ko: 시작에 실패한 리소스는 원인을 고친 뒤에도 기록을 지워야 다시 시작됩니다., en: 'After a failed start, correct the cause and then clear the failure.'}
    command: {machine: node1, type: pcs resource cleanup; sleep 30}

  - goal: web-crash
    when: &keepalived "['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].units.keepalived.active)"
    nudge: &keepalived-idea {ko: keepalived는 주소만 옮깁니다. 나머지는 누가 맡습니까?, en: keepalived moves only the address. Who looks after the rest?}
    diagnosis: &keepalived-limits
      ko: 검사 스크립트는 쇼핑몰의 페이지를 직접 요청해야 하고, 주소를 넘겨받는 머신에도 같은 주문이 있어야 합니다. keepalived는 펜싱을 하지 않습니다.
      en: A track script must ask for the shop's page, and the machine that takes the address needs the same orders. keepalived does no fencing.
    command: &keepalived-log {machine: node1, type: journalctl -u keepalived -n 20}
  - goal: web-crash
    when: '!machines.node1.cluster.configured'
    nudge: {ko: Apache가 제대로 동작하는지 지켜볼 무언가가 필요합니다., en: Something must watch whether Apache works.}
    diagnosis: {ko: Pacemaker는 노드가 하나뿐이어도 리소스를 재시작합니다. node1만으로 클러스터를 만듭니다., en: Pacemaker restarts resources even with a single node. Set up a cluster of node1 alone.}
    command: {machine: node1, type: pcs cluster setup shop node1 --enable --start --wait=120}
  - goal: web-crash
    when: >-
      machines.node1.cluster.running && machines.node1.sbd.timeout == 0 &&
      !cib('node1', "//primitive[@class='stonith']") && !cib('node1', "//nvpair[@name='stonith-enabled'][@value='false']")
    nudge: {ko: pcs status의 경고를 읽어 봅니다., en: Read the warning in pcs status.}
    diagnosis: {ko: 펜스 장치가 없으면 클러스터는 아무것도 시작하지 않습니다. 장치를 만들 때까지만 펜싱을 꺼 둡니다., en: 'Without a fence device, the cluster starts nothing. Turn fencing off until you have one.'}
    command: {machine: node1, type: pcs property set stonith-enabled=false}
  - goal: web-crash
    when: size(resources('apache|httpd|nginx')) == 0
    nudge: {ko: 클러스터는 자기 리소스만 감시합니다., en: The cluster watches only its own resources.}
    diagnosis: {ko: Apache를 systemd에서 떼어 내고 모니터가 있는 리소스로 만듭니다., en: 'Take Apache away from systemd, and make it a resource with a monitor.'}
    command:
      machine: node1
      type: |-
        systemctl disable --now httpd
        pcs resource create web systemd:httpd op monitor interval=10s --group fact((resources('postgresql|IPaddr2').filter(r, r.parents != []).map(r, r.parents[0]) + ['shop'])[0]) && sleep 10
  - goal: web-crash
    when: "size(resources('apache|httpd')) > 0 && !operations('apache|httpd').exists(op, op.name == 'monitor' && seconds(op.interval) <= 60)"
    nudge: {ko: 클러스터는 웹 서버를 얼마나 자주 검사합니까?, en: How often does the cluster check the web server?}
    diagnosis: {ko: 장애는 다음 모니터에서야 발견됩니다. 주기를 줄입니다., en: A failure is found only by the next monitor. Shorten its interval.}
    command: {machine: node1, type: pcs resource update resource(apache|httpd) op monitor interval=10s}
  - goal: [web-crash, web-hang, db-crash]
    when: property('maintenance-mode') == 'true'
    nudge: {ko: pcs status의 리소스 옆에 무엇이 적혀 있습니까?, en: What does pcs status say beside the resources?}
    diagnosis: {ko: 유지보수 모드에서는 클러스터가 아무것도 감시하거나 재시작하지 않습니다., en: 'In maintenance mode, the cluster neither watches nor restarts anything.'}
    command: {machine: node1, type: pcs property set maintenance-mode=false}
  - goal: web-crash
    nudge: &replay {ko: 타일을 눌러 장애를 다시 봅니다. 어디서부터 잘못됩니까?, en: Press the tile to watch it again. What goes wrong first?}
    diagnosis: &by-hand {ko: 같은 장애를 직접 일으키고 클러스터의 상태를 읽어 봅니다. 끝나면 실행 취소할 수 있습니다., en: "Cause the same failure yourself, and read the cluster's status. You can undo it afterwards."}
    command: &status {machine: node1, type: pcs status --full}

  - goal: web-hang
    when: *keepalived
    nudge: *keepalived-idea
    diagnosis: *keepalived-limits
    command: *keepalived-log
  # Deleting a resource deletes its constraints too.
  - goal: web-hang
    when: >-
      size(resources('heartbeat:apache')) == 0 &&
      resources('httpd').exists(r, ['rsc', 'with-rsc', 'first', 'then'].exists(a, cib('node1', '//constraints/*[@' + a + '="' + r.id + '"]')))
    nudge: &hung-idea {ko: 멈춘 프로세스도 살아는 있습니다. 모니터는 실제로 무엇을 확인합니까?, en: A hung process is still there. What does your monitor really check?}
    diagnosis:
      ko: systemd 리소스는 유닛이 활성 상태인지만 봅니다. 페이지를 직접 요청하는 apache 에이전트로 바꿉니다. 리소스를 지우면 그 제약 조건도 사라지므로 먼저 적어 둡니다.
      en: A systemd resource checks only that its unit is active. Replace it by the apache agent, which asks for a page. Deleting it deletes its constraints too, so note them first.
    command: {machine: node1, type: pcs constraint config}
  - goal: web-hang
    when: size(resources('heartbeat:apache')) == 0 && size(resources('httpd')) > 0
    nudge: *hung-idea
    diagnosis: {ko: systemd 리소스는 유닛이 활성 상태인지만 봅니다. apache 에이전트는 페이지를 직접 요청합니다., en: A systemd resource checks only that its unit is active. The apache agent asks for a page.}
    command:
      machine: node1
      type: |-
        pcs resource delete resource(httpd) &&
        pcs resource create resource(httpd) apache statusurl=http://127.0.0.1/server-status op monitor interval=10s timeout=10s --group fact((resource('httpd').parents + ['shop'])[0]) && sleep 10
  - goal: web-hang
    when: size(resources('heartbeat:apache')) > 0 && operations('heartbeat:apache').exists(op, op.name == 'monitor' && seconds(op.interval) + seconds(op.timeout) > 50)
    nudge: {ko: 멈춘 서버를 알아채기까지 얼마나 걸립니까?, en: How long does it take to notice a hung server?}
    diagnosis: {ko: 모니터 주기와 타임아웃에 중지 시간까지 더해집니다. 앞의 둘을 줄입니다., en: "The monitor's interval, its timeout and the stop add up. Shorten the first two."}
    command: {machine: node1, type: 'pcs resource update resource(heartbeat:apache) op monitor interval=10s timeout=10s'}
  - {goal: web-hang, nudge: *replay, diagnosis: *by-hand, command: *status}

  - goal: db-crash
    when: *keepalived
    nudge: *keepalived-idea
    diagnosis: *keepalived-limits
    command: *keepalived-log
  # A replicated database already fails over when it dies.
  - goal: db-crash
    each: *pair
    when: >-
      resources('pgsql').exists(r, size(r.promoted) == 1 && !('$node' in r.running)) && label('$node', '/var/lib/pgsql/tmp/PGSQL.lock') != ''
    nudge: {ko: $node의 대기 서버는 실행 중입니까?, en: Is the standby on $node running?}
    diagnosis: {ko: 이전 주 서버는 잠금 파일 때문에 합류하지 못합니다. 지금의 주 서버에서 다시 복사합니다. 이전 데이터는 다른 이름으로 남겨 둡니다., en: 'A lock file keeps a former primary out. Copy the present primary afresh, and keep the old data under another name.'}
    command:
      machine: $node
      type: |-
        su - postgres -c 'pg_basebackup -h fact(parameter('pgsql', 'master_ip')) -D fresh && mv data data.$(date +%s) && mv fresh data && rm tmp/PGSQL.lock' &&
        pcs resource cleanup resource(pgsql) && sleep 30
  - goal: db-crash
    when: parameter('pgsql', 'rep_mode') == 'async'
    nudge: {ko: "주문은 대기 서버에 도착하기 전에 확정됩니까, 도착한 뒤에 확정됩니까?", en: Is an order confirmed before the standby has it or after?}
    diagnosis: {ko: 동기 복제에서는 대기 서버가 받았거나 승격에서 제외될 때까지 주문이 기다립니다. 바꾸려면 대기 서버부터 중지합니다., en: 'With synchronous replication, an order waits until the standby has it or is barred from promotion. To switch, stop the standby first.'}
    command:
      machine: node1
      type: |-
        pcs node standby fact(runs('pgsql') == 'node1' ? 'node2' : 'node1'); sleep 20
        pcs resource disable fact(resource('pgsql').parents[0]); sleep 30
        pcs resource update resource(pgsql) rep_mode=sync
        pcs resource enable fact(resource('pgsql').parents[0]); sleep 30
        pcs node unstandby fact(runs('pgsql') == 'node1' ? 'node2' : 'node1'); sleep 30
  - goal: db-crash
    when: resources('pgsql').exists(r, 'rep_mode' in r.parameters)
    nudge: &standby-ready {ko: 대기 서버가 넘겨받을 준비가 되었습니까?, en: Is the standby ready to take over?}
    diagnosis: &standby-state
      ko: 에이전트는 데이터 상태가 STREAMING|SYNC인 대기 서버를 승격합니다. “PostgreSQL 복제” 장에 설명이 있습니다.
      en: The agent promotes a standby whose data status is STREAMING|SYNC. The chapter “Replicating PostgreSQL” explains this.
    command: &attributes {machine: node1, type: crm_mon -1A}
  - goal: db-crash
    when: "!file('node1', '/var/www/html/index.php').contains(\"'dbname=shop'\")"
    nudge: {ko: 쇼핑몰의 프로그램을 바꾸었습니다. 지금은 어느 데이터베이스를 씁니까?, en: You have changed the shop's program. Which database does it use now?}
    diagnosis: {ko: 그 서버도 누군가 감시하고 재시작해야 합니다., en: 'Something must watch that server too, and restart it.'}
    command: *status
  - goal: db-crash
    when: size(resources('postgresql|pgsql')) == 0 && resources('apache|httpd').exists(r, r.parents == [])
    nudge: &one-node {ko: 웹 서버와 데이터베이스는 같은 노드에 있어야 합니다., en: The web server and its database belong on one node.}
    diagnosis: {ko: 그룹이 가장 간단합니다. 웹 서버부터 그룹에 넣습니다., en: A group is the simplest way. Begin it with the web server.}
    command: {machine: node1, type: pcs resource group add shop resource(apache|httpd)}
  - goal: db-crash
    when: size(resources('postgresql|pgsql')) == 0
    nudge: {ko: Apache가 멀쩡해도 쇼핑몰은 닫힐 수 있습니다. 데이터베이스는 누가 감시합니까?, en: The shop can close while Apache is fine. Who watches the database?}
    diagnosis: *db-how
    command: *create-db
  - goal: db-crash
    when: "size(resources('postgresql|pgsql')) > 0 && !operations('postgresql|pgsql').exists(op, op.name == 'monitor' && seconds(op.interval) <= 60)"
    nudge: {ko: 클러스터는 데이터베이스를 얼마나 자주 검사합니까?, en: How often does the cluster check the database?}
    diagnosis: {ko: 데이터베이스가 종료되어도 다음 모니터까지는 아무도 모릅니다. 간격을 줄입니다., en: Nobody knows that the database has died until its next monitor. Shorten the interval.}
    command: {machine: node1, type: pcs resource update resource(postgresql|pgsql) op monitor interval=10s}
  - {goal: db-crash, nudge: *replay, diagnosis: *by-hand, command: *status}

  # What every design needs for a power cut.
  - goal: power-cut
    when: *keepalived
    nudge: *keepalived-idea
    diagnosis: *keepalived-limits
    command: *keepalived-log
  - goal: power-cut
    when: >-
      size(resources('Filesystem')) == 0 && !resources('pgsql').exists(r, 'rep_mode' in r.parameters) &&
      resources('apache|httpd').exists(r, r.parents == [])
    nudge: *one-node
    diagnosis: &one-group {ko: 둘을 한 그룹에 넣어 함께 옮겨 다니게 합니다., en: 'Put both into one group, so that they move together.'}
    command: {machine: node1, type: "pcs resource group add fact((resources('postgresql|pgsql').filter(r, r.parents != []).map(r, r.parents[0]) + ['shop'])[0]) resource(apache|httpd) && sleep 20"}
  - goal: power-cut
    when: >-
      size(resources('Filesystem')) == 0 && !resources('pgsql').exists(r, 'rep_mode' in r.parameters) &&
      resources('apache|httpd').exists(web, resources('postgresql|pgsql').exists(db, db.parents != web.parents))
    nudge: *one-node
    diagnosis: *one-group
    command: {machine: node1, type: "pcs resource group add fact(resource('apache|httpd').parents[0]) resource(postgresql|pgsql) --before resource(apache|httpd) && sleep 20"}
  - goal: power-cut
    when: size(resources('IPaddr2|IPaddr ip=192.168.90.200')) == 0
    nudge: {ko: 다른 머신이 넘겨받아야 합니다. 그 머신에는 주소와 주문이 필요합니다., en: Another machine must take over. It will need the address and the orders.}
    diagnosis: *vip-how
    command: *create-vip
  - goal: power-cut
    when: files('node1', '/etc/NetworkManager/system-connections').contains('192.168.90.200')
    nudge: {ko: node1은 부팅할 때 어떤 주소를 올립니까?, en: Which addresses does node1 bring up at boot?}
    diagnosis: {ko: node1의 연결에 쇼핑몰의 주소가 남아 있어서 두 머신이 같은 주소를 갖게 됩니다., en: "A connection of node1 still has the shop's address, so two machines would answer there."}
    command: {machine: node1, type: nmcli connection modify eth0 -ipv4.addresses 192.168.90.200/24; nmcli connection up eth0; sleep 20}
  - goal: power-cut
    when: >-
      resources('IPaddr2 ip=192.168.90.200').exists(r, r.parents == [] && !follows(r.id, 'apache|httpd') && !follows('apache|httpd', r.id) &&
      !follows(r.id, 'Filesystem|drbd|pgsql'))
    nudge: {ko: 주소는 웹 서버를 따라갑니까?, en: Does the address follow the web server?}
    diagnosis: {ko: 둘을 묶지 않으면 서로 다른 노드에서 시작될 수 있습니다., en: 'Unless they are tied together, they may start on different nodes.'}
    command: {machine: node1, type: "pcs constraint colocation add resource(IPaddr2 ip=192.168.90.200) with fact((resource('apache|httpd').parents + [resource('apache|httpd').id])[0]) && sleep 10"}
  - goal: power-cut
    when: size(machines.node1.cluster.nodes) == 1 && !machines.node2.cluster.configured
    nudge: {ko: 클러스터에 넘겨받을 노드가 있습니까?, en: Does the cluster have a node that can take over?}
    diagnosis: {ko: node2를 추가합니다. 스티키니스가 있으면 그동안 쇼핑몰은 node1에 머뭅니다., en: Add node2. Stickiness keeps the shop on node1 meanwhile.}
    command: {machine: node1, type: pcs resource defaults update resource-stickiness=100; pcs cluster node add node2 --enable --start --wait=120}
  - goal: power-cut
    each: *all
    when: >-
      machines.$node.firewall.running && ['7788', '7789', '7790', '7791'].exists(port,
      files('$node', '/etc/drbd.d').contains(':' + port) && !(port + '/tcp' in machines.$node.firewall.permanentPorts && port + '/tcp' in machines.$node.firewall.runtimePorts))
    nudge: {ko: 미러의 두 머신은 서로 접속할 수 있습니까?, en: Can the two machines of the mirror reach each other?}
    diagnosis: {ko: $node의 방화벽에서 미러의 포트를 영구적으로 엽니다., en: Open the mirror's port permanently in the firewall of $node.}
    command:
      machine: $node
      type: |-
        firewall-cmd --permanent --add-port=fact(['7788', '7789', '7790', '7791'].filter(port, files('$node', '/etc/drbd.d').contains(':' + port))[0])/tcp &&
        firewall-cmd --reload && sleep 15
  - goal: power-cut
    each: *all
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent)) ||
      machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge: &after-reboot {ko: $node 머신은 재부팅한 뒤에도 제 역할을 할 수 있습니까?, en: Can $node still do its part after a reboot?}
    diagnosis: {ko: 방화벽 규칙 일부가 영구 설정에 없습니다., en: Some of its firewall rules aren't permanent.}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: power-cut
    each: *pair
    when: "!machines.$node.units['php-fpm'].enabled && size(resources('php-fpm')) == 0"
    nudge: *after-reboot
    diagnosis: {ko: 쇼핑몰의 프로그램을 실행하는 php-fpm을 클러스터도 systemd도 시작하지 않습니다., en: "Neither the cluster nor systemd starts php-fpm, which runs the shop's program."}
    command: {machine: $node, type: systemctl enable --now php-fpm}

  # The cluster replicates the database.
  - goal: power-cut
    each: *pair
    when: >-
      resources('pgsql').exists(r, 'rep_mode' in r.parameters) && machines.$node.firewall.running &&
      !('postgresql' in machines.$node.firewall.permanent) && !('5432/tcp' in machines.$node.firewall.permanentPorts)
    nudge: &standby-reach {ko: 두 노드 모두 주 서버가 될 수 있습니다. 대기 서버가 $node에 접속할 수 있습니까?, en: Either node may be the primary. Can a standby reach $node?}
    diagnosis: &open-postgresql-how {ko: $node의 방화벽에서 PostgreSQL을 엽니다., en: Open PostgreSQL in the firewall of $node.}
    command: &open-postgresql {machine: $node, type: firewall-cmd --permanent --add-service=postgresql; firewall-cmd --reload}
  - goal: power-cut
    when: resources('pgsql').exists(r, 'rep_mode' in r.parameters) && !follows('apache|httpd', 'pgsql') && file('node1', '/var/www/html/index.php').contains("'dbname=shop'")
    nudge: {ko: 주문을 받는 것은 주 서버뿐입니다., en: Only the primary takes orders.}
    diagnosis: &with-promoted {ko: 그룹을 승격된 인스턴스에 묶고 승격이 끝난 뒤에 시작하게 합니다., en: 'Tie the group to the promoted instance, and start it after the promotion.'}
    command:
      machine: node1
      type: |-
        pcs constraint colocation add fact(resource('apache|httpd').parents[0]) with Promoted fact(resource('pgsql').parents[0]) &&
        pcs constraint order promote fact(resource('pgsql').parents[0]) then start fact(resource('apache|httpd').parents[0])
  - goal: power-cut
    when: resources('pgsql').exists(r, 'rep_mode' in r.parameters)
    nudge: *standby-ready
    diagnosis: *standby-state
    command: *attributes

  # The shop's cluster manages a mirror.
  - goal: power-cut
    when: cib('node1', "//primitive[@type='drbd']") && size(resources('Filesystem')) > 0 && !follows('Filesystem', 'drbd')
    nudge: {ko: 미러는 승격된 쪽에서만 마운트할 수 있습니다., en: Only the promoted side of the mirror can be mounted.}
    diagnosis: *with-promoted
    command:
      machine: node1
      type: |-
        pcs constraint colocation add fact(resource('Filesystem').parents[0]) with Promoted fact(resource('drbd').parents[0]) &&
        pcs constraint order promote fact(resource('drbd').parents[0]) then start fact(resource('Filesystem').parents[0])
  - goal: power-cut
    when: cib('node1', "//primitive[@type='drbd']") && size(resources('Filesystem')) == 0 && resources('drbd').exists(r, r.promoted == ['node2'])
    nudge: &move-idea {ko: 쇼핑몰은 아직 node1의 시스템 디스크를 씁니다., en: The shop still uses the system disk of node1.}
    diagnosis: {ko: 주문을 복사하려면 미러가 node1에서 승격되어 있어야 합니다., en: 'To copy the orders, the mirror must be promoted there.'}
    command: {machine: node1, type: "pcs resource move fact(resource('drbd').parents[0]) node1 --promoted"}
  - goal: power-cut
    when: cib('node1', "//primitive[@type='drbd']") && size(resources('Filesystem')) == 0
    nudge: *move-idea
    diagnosis: &move-how
      ko: 새 디스크가 비어 있으면 포맷하고, 쇼핑몰을 중지한 채 주문을 복사합니다. 그 뒤로는 클러스터가 데이터베이스보다 먼저 마운트합니다.
      en: If the new disk is empty, format it, and copy the orders while the shop is stopped. From then on, the cluster mounts it before the database.
    command:
      machine: node1
      type: |-
        blkid $(drbdadm sh-dev fact(parameter('drbd', 'drbd_resource'))) || mkfs.xfs $(drbdadm sh-dev fact(parameter('drbd', 'drbd_resource')))
        mount $(drbdadm sh-dev fact(parameter('drbd', 'drbd_resource'))) /mnt &&
        pcs resource disable fact(resource('apache|httpd').parents[0]) --wait &&
        { test -e /mnt/PG_VERSION || cp -a /var/lib/pgsql/data/. /mnt/; } &&
        umount /mnt &&
        pcs resource create fs Filesystem device=$(drbdadm sh-dev fact(parameter('drbd', 'drbd_resource'))) directory=/var/lib/pgsql/data fstype=xfs --group fact(resource('apache|httpd').parents[0]) --before resource(postgresql|pgsql) &&
        pcs constraint colocation add fact(resource('apache|httpd').parents[0]) with Promoted fact(resource('drbd').parents[0]) &&
        pcs constraint order promote fact(resource('drbd').parents[0]) then start fact(resource('apache|httpd').parents[0])
        pcs resource enable fact(resource('apache|httpd').parents[0]) --wait
  - goal: power-cut
    when: cib('node1', "//primitive[@type='drbd']")
    nudge: *replay
    diagnosis: *by-hand
    command: *status

  # A target exists, and node1 has no mirror of its own.
  - goal: power-cut
    each: *pair
    when: >-
      machines.node3.target.names + machines.node4.target.names != [] && size(machines.node1.drbd.options) == 0 &&
      machines.$node.initiator.name == ''
    nudge: &initiator-idea {ko: $node에는 이니시에이터가 필요합니다., en: $node needs an initiator.}
    diagnosis: &initiator-how {ko: 설치하고 타깃이 허용할 이름을 붙입니다., en: 'Install it, and give it a name for the target to admit.'}
    command: &install-initiator {machine: $node, type: 'dnf -y install iscsi-initiator-utils; echo InitiatorName=iqn.2026-01.com.example:$node > /etc/iscsi/initiatorname.iscsi'}
  - goal: power-cut
    each: *pair
    when: >-
      machines.node3.target.names + machines.node4.target.names != [] && size(machines.node1.drbd.options) == 0 &&
      machines.$node.initiator.disks == []
    nudge: *sees-disk
    diagnosis: {ko: 타깃에 로그인합니다. 타깃의 ACL에 이 이니시에이터가 있어야 합니다., en: Log in to the target. Its ACL must have this initiator.}
    command:
      machine: $node
      type: >-
        iscsiadm -m discovery -t sendtargets --login -p
        fact(size(resources('iSCSITarget')) > 0 ? parameter('iSCSITarget', 'portals') : machines.node3.target.names != [] ? '192.168.90.13' : '192.168.90.14') && sleep 2
  - goal: power-cut
    when: >-
      size(machines.node1.initiator.disks) == 1 && size(machines.node1.drbd.options) == 0 && machines.node1.sbd.disks == [] &&
      size(resources('Filesystem')) == 0
    nudge: *move-idea
    diagnosis: *move-how
    command:
      machine: node1
      type: |-
        blkid $(ls /dev/disk/by-path/*-lun-? | head -1) || mkfs.xfs $(ls /dev/disk/by-path/*-lun-? | head -1)
        mount $(ls /dev/disk/by-path/*-lun-? | head -1) /mnt &&
        pcs resource disable fact(resource('apache|httpd').parents[0]) --wait &&
        { test -e /mnt/PG_VERSION || cp -a /var/lib/pgsql/data/. /mnt/; } &&
        umount /mnt &&
        pcs resource create fs Filesystem device=$(ls /dev/disk/by-path/*-lun-? | head -1) directory=/var/lib/pgsql/data fstype=xfs --group fact(resource('apache|httpd').parents[0]) --before resource(postgresql|pgsql) &&
        pcs resource enable fact(resource('apache|httpd').parents[0]) --wait
  - goal: power-cut
    when: >-
      size(machines.node1.initiator.disks) == 1 && size(machines.node1.drbd.options) == 0 && machines.node1.sbd.disks == [] &&
      size(resources('Filesystem directory=/var/lib/pgsql/data')) == 1 &&
      ['node3', 'node4'].all(n, !machines[n].cluster.configured && size(machines[n].drbd.options) == 0)
    nudge: {ko: 타깃을 실행하는 머신의 전원도 끊길 수 있습니다., en: The machine that runs the target can lose its power too.}
    diagnosis: {ko: "타깃에도 두 번째 머신과 미러가 필요합니다. 주문을 node1로 되가져오고, 쇼핑몰이 다시 열리면 타깃을 지웁니다. 그런 다음 미러 위에 다시 만듭니다.", en: "The target needs a second machine and a mirror. Take the orders back to node1, and erase the target once the shop is open again. Then rebuild it on a mirror."}
    command:
      machine: node1
      type: |-
        pcs resource disable fact(resource('apache|httpd').parents[0]) --wait &&
        mount fact(parameter('Filesystem', 'device')) /mnt &&
        mv /var/lib/pgsql/data /var/lib/pgsql/data.old &&
        cp -a /mnt /var/lib/pgsql/data &&
        umount /mnt &&
        pcs resource delete resource(Filesystem) &&
        pcs resource enable fact(resource('apache|httpd').parents[0]) && sleep 30 &&
        curl -f 192.168.90.200 &&
        for n in node1 node2; do ssh $n 'iscsiadm -m node --logout; iscsiadm -m node -o delete'; done &&
        ssh fact(machines.node3.target.names != [] ? 'node3' : 'node4') 'targetcli clearconfig confirm=true; systemctl disable target; wipefs -a /dev/sdb'
  - goal: power-cut
    when: size(resources('Filesystem|iSCSITarget')) > 0 || (machines.node3.target.names + machines.node4.target.names != [] && machines.node1.sbd.disks == [] && size(machines.node1.drbd.options) == 0)
    nudge: *replay
    diagnosis: *by-hand
    command: *status

  # A SAN is begun: node3 or node4 has targetcli, but exports nothing yet.
  - goal: power-cut
    each: &storage [node3, node4]
    when: >-
      ('targetcli' in machines.node3.packages + machines.node4.packages) && machines.node3.target.names + machines.node4.target.names == [] &&
      !('kmod-drbd9x' in machines.$node.packages && 'drbd9x-utils' in machines.$node.packages)
    nudge: &mirror-idea {ko: 주문을 담을 디스크를 두 머신에 미러링합니다., en: Mirror the orders' disk on two machines.}
    diagnosis: &drbd-packages {ko: $node에 DRBD의 모듈과 도구가 필요합니다., en: $node needs DRBD's module and tools.}
    command: {machine: $node, type: &install-drbd dnf -y install elrepo-release; dnf -y install kmod-drbd9x drbd9x-utils}

  # A mirror is built in the same steps on either pair of machines.
  - goal: power-cut
    each: *pair
    when: >-
      ('drbd9x-utils' in machines.node1.packages + machines.node2.packages) && !('drbd9x-utils' in machines.node3.packages) &&
      !('kmod-drbd9x' in machines.$node.packages && 'drbd9x-utils' in machines.$node.packages)
    nudge: *mirror-idea
    diagnosis: *drbd-packages
    command: {machine: $node, type: *install-drbd}
  - goal: power-cut
    each: *all
    when: >-
      ('drbd9x-utils' in machines.$node.packages) && ('$node' in ['node3', 'node4']) == ('drbd9x-utils' in machines.node3.packages) &&
      !files('$node', '/etc/drbd.d').matches('(?m)^\\s*resource\\s') &&
      files({'node1': 'node2', 'node2': 'node1', 'node3': 'node4', 'node4': 'node3'}['$node'], '/etc/drbd.d').matches('(?m)^\\s*resource\\s')
    nudge: &same-file {ko: 미러의 두 머신에는 같은 설정 파일이 필요합니다., en: Both machines of the mirror need the same resource file.}
    diagnosis: {ko: $node에는 아직 없으므로 상대 머신에서 복사합니다., en: '$node has none yet, so copy it from its peer.'}
    command:
      machine: node1
      type: >-
        scp -3 'fact({'node1': 'node2', 'node2': 'node1', 'node3': 'node4', 'node4': 'node3'}['$node']):/etc/drbd.d/*.res' $node:/etc/drbd.d/
  - goal: power-cut
    each: &first [node1, node3]
    when: >-
      ('drbd9x-utils' in machines.$node.packages) && ('$node' == 'node3') == ('drbd9x-utils' in machines.node3.packages) &&
      !files('$node', '/etc/drbd.d').matches('(?m)^\\s*resource\\s')
    nudge: *same-file
    diagnosis: {ko: $node의 빈 디스크를 예비 네트워크로 미러링합니다., en: Mirror the empty disk of $node over the spare network.}
    command:
      machine: $node
      type: |-
        cat > /etc/drbd.d/r0.res <<EOF
        resource r0 {
          device /dev/drbd0;
          disk /dev/sdb;
          meta-disk internal;
          on $node { address fact('$node' == 'node1' ? '10.1.0.11' : '10.1.0.13'):7788; }
          on fact('$node' == 'node1' ? 'node2' : 'node4') { address fact('$node' == 'node1' ? '10.1.0.12' : '10.1.0.14'):7788; }
        }
        EOF
  - goal: power-cut
    each: *all
    when: files('$node', '/etc/drbd.d').matches('(?m)^\\s*resource\\s') && size(machines.$node.drbd.options) == 0 && size(resources('drbd')) == 0
    nudge: {ko: $node에서 drbdadm status를 확인합니다., en: Check drbdadm status on $node.}
    diagnosis: {ko: 미러를 올립니다. 새 디스크에는 먼저 메타데이터를 만듭니다., en: Bring the mirror up. A new disk needs its metadata first.}
    command: {machine: $node, type: 'drbdadm up all || { drbdadm create-md all; drbdadm down all; drbdadm up all; }'}
  - goal: power-cut
    each: *first
    when: >-
      size(machines.$node.drbd.options) > 0 && machines.$node.drbd.replicating == [] && size(resources('drbd')) == 0 &&
      ['node1', 'node2', 'node3', 'node4'].all(n, emptyDisks(n) && machines[n].drbd.upToDate == [])
    nudge: {ko: 새 미러의 두 디스크는 모두 Inconsistent입니다., en: Both disks of a new mirror are Inconsistent.}
    diagnosis: {ko: 처음 한 번만 $node의 디스크를 원본으로 지정합니다. 상대의 디스크는 덮어씁니다., en: "This once, declare the disk of $node to be the good one. That overwrites its peer's."}
    command: {machine: $node, type: drbdadm primary --force all && timeout 300 drbdadm wait-sync all}
  - goal: power-cut
    each: *first
    when: size(machines.$node.drbd.options) > 0 && machines.$node.drbd.replicating == [] && size(resources('drbd')) == 0
    nudge: {ko: 미러의 두 디스크가 모두 UpToDate입니까?, en: Are both disks of the mirror UpToDate?}
    diagnosis: {ko: "동기화 중이면 기다립니다. Connecting이면 두 머신의 주소와 포트, 방화벽을 비교합니다.", en: "If it is synchronizing, wait. If it is Connecting, compare the two machines' addresses, ports and firewalls."}
    command: {machine: $node, type: timeout 120 drbdadm wait-sync all; drbdadm status}
  - goal: power-cut
    when: machines.node3.drbd.replicating != [] && !machines.node3.cluster.configured
    nudge: {ko: 타깃도 페일오버해야 합니다., en: The target must fail over too.}
    diagnosis: {ko: node3과 node4로 스토리지 클러스터를 따로 만듭니다. 펜싱은 다음 장애에서 추가합니다., en: Give node3 and node4 a cluster of their own. Its fencing comes with the next disaster.}
    command:
      machine: node3
      type: |-
        pcs cluster setup san node3 node4 --enable --start --wait=120 &&
        pcs property set stonith-enabled=false &&
        pcs resource defaults update resource-stickiness=100
  - goal: power-cut
    each: *all
    when: machines.$node.drbd.replicating != [] && machines.$node.mounted != [] && size(resources('drbd')) == 0
    nudge: {ko: $node에서 미러를 직접 마운트해 두었습니까?, en: Have you mounted the mirror by hand on $node?}
    diagnosis: {ko: 마운트된 미러는 클러스터가 옮길 수 없습니다. 먼저 umount로 해제합니다., en: The cluster can't move a mirror that is mounted. Unmount it first.}
    command: {machine: $node, type: umount $(drbdadm sh-dev all)}
  - goal: power-cut
    each: *first
    when: machines.$node.drbd.replicating != [] && size(resources('drbd')) == 0
    nudge: {ko: 미러의 다른 쪽은 누가 승격합니까?, en: Who promotes the other side of the mirror?}
    diagnosis: {ko: 미러를 승격 가능한 클론으로 만들어 클러스터에 맡깁니다., en: Hand the mirror to the cluster as a promotable clone.}
    command:
      machine: $node
      type: >-
        pcs resource create mirror ocf:linbit:drbd drbd_resource=fact(machines.$node.drbd.replicating[0])
        op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable notify=true && sleep 20

  # The SAN's cluster exports its mirror.
  - goal: power-cut
    each: *storage
    when: size(resources('drbd')) > 0 && !('targetcli' in machines.$node.packages && 'iscsi-target' in machines.$node.firewall.permanent)
    nudge: {ko: $node 머신이 타깃을 실행할 수 있습니까?, en: Can $node run the target?}
    diagnosis: {ko: targetcli를 설치하고 방화벽에서 iSCSI를 엽니다., en: 'Install targetcli, and open iSCSI in the firewall.'}
    command: {machine: $node, type: dnf -y install targetcli; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload}
  - goal: power-cut
    each: *pair
    when: size(resources('drbd')) > 0 && machines.$node.initiator.name == ''
    nudge: *initiator-idea
    diagnosis: *initiator-how
    command: *install-initiator
  - goal: power-cut
    when: size(resources('drbd')) > 0
    nudge: {ko: 미러가 승격된 노드에서 미러를 내보냅니다., en: Export the mirror from the node on which it is promoted.}
    diagnosis: {ko: "타깃, LUN, 주소 순서의 그룹을 만듭니다. 주소가 마지막이어야 이니시에이터가 오류 없이 기다립니다.", en: 'Make a group of target, LUN and address. With the address last, initiators wait instead of getting errors.'}
    command:
      machine: node3
      type: |-
        pcs resource create target iSCSITarget iqn=iqn.2026-01.com.example:shop portals=192.168.90.201:3260 allowed_initiators='fact(machines.node1.initiator.name) fact(machines.node2.initiator.name)' --group san &&
        pcs constraint colocation add san with Promoted fact(resource('drbd').parents[0]) &&
        pcs constraint order promote fact(resource('drbd').parents[0]) then start san &&
        pcs resource create lun iSCSILogicalUnit target_iqn=iqn.2026-01.com.example:shop lun=0 path=$(drbdadm sh-dev all) --group san &&
        pcs resource create portal IPaddr2 ip=192.168.90.201 cidr_netmask=24 --group san && sleep 20

  # Nothing is begun.
  - goal: power-cut
    when: >-
      !file('node1', '/var/lib/pgsql/data/pg_hba.conf').matches('(?m)^host\\s+replication\\s+\\S+\\s+(10|192|0|all|node|samenet)')
    nudge: {ko: "node2에도 주문이 있어야 합니다. 디스크를 미러링하거나, 디스크를 공유하거나, 데이터베이스를 복제할 수 있습니다.", en: 'node2 needs the orders too. You can mirror a disk, share one, or replicate the database.'}
    diagnosis:
      ko: DRBD 미러가 가장 간단합니다. SAN을 쓰려면 node3에 targetcli를 설치하고, 복제를 쓰려면 node1의 pg_hba.conf에서 10.1.0.0/24의 복제를 허용합니다. 힌트는 시작한 설계를 따라갑니다.
      en: A DRBD mirror is the shortest way. For a SAN, install targetcli on node3. For replication, admit it from 10.1.0.0/24 in node1's pg_hba.conf. The hints follow what you begin.
    command: {machine: node1, type: *install-drbd}

  # Replication is begun: pg_hba.conf admits another machine.
  - goal: power-cut
    each: *pair
    when: machines.$node.firewall.running && !('postgresql' in machines.$node.firewall.permanent) && !('5432/tcp' in machines.$node.firewall.permanentPorts)
    nudge: *standby-reach
    diagnosis: *open-postgresql-how
    command: *open-postgresql
  - goal: power-cut
    when: "!files('node1', '/var/lib/pgsql/data').matches('(?m)^listen_addresses')"
    nudge: {ko: PostgreSQL은 어느 주소에서 접속을 받습니까?, en: On which addresses does PostgreSQL listen?}
    diagnosis: {ko: 지금은 localhost뿐입니다. 끊긴 연결을 빨리 알아채도록 타임아웃도 줄입니다., en: 'Only on localhost. Shorten its timeouts too, so that it soon notices a broken link.'}
    command:
      machine: node1
      type: |-
        cat >> /var/lib/pgsql/data/postgresql.conf <<EOF
        listen_addresses = '*'
        wal_keep_size = 160
        wal_sender_timeout = 10s
        wal_receiver_timeout = 10s
        EOF
        pcs resource restart resource(postgresql|pgsql)
  - goal: power-cut
    when: "!file('node1', '/var/lib/pgsql/data/pg_hba.conf').contains('10.1.0.0/')"
    nudge: {ko: 복제는 어느 네트워크로 합니까?, en: Which network will carry the replication?}
    diagnosis: {ko: 예비 네트워크를 허용합니다. trust는 그 네트워크의 누구나 데이터베이스를 복사하게 하므로 운영 환경에서는 암호를 씁니다., en: 'Admit the spare network. trust lets anyone there copy the database, so in production use a password.'}
    command:
      machine: node1
      type: |-
        echo 'host replication postgres 10.1.0.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf
        su - postgres -c 'pg_ctl reload -D /var/lib/pgsql/data'
  - goal: power-cut
    when: file('node2', '/var/lib/pgsql/data/PG_VERSION') == ''
    nudge: {ko: 대기 서버는 주 서버의 사본으로 시작합니다., en: A standby begins as a copy of the primary.}
    diagnosis: {ko: 예비 네트워크로 복사합니다. pg_hba.conf가 그 네트워크를 허용해야 합니다., en: 'Copy it over the spare network, which pg_hba.conf must admit.'}
    command: {machine: node2, type: "su - postgres -c 'pg_basebackup -h 10.1.0.11 -D /var/lib/pgsql/data'"}
  - goal: power-cut
    when: size(resources('postgresql|pgsql')) > 0
    nudge: {ko: 대기 서버는 누가 승격합니까?, en: Who promotes the standby?}
    diagnosis: {ko: 데이터베이스를 승격 가능한 pgsql 클론으로 바꾸고 그룹을 주 서버에 묶습니다. 대기 서버가 접속할 가상 IP도 하나 필요합니다., en: 'Replace the database by a promotable pgsql clone, and tie the group to the primary. The standby needs a virtual IP at which it finds the primary.'}
    command:
      machine: node1
      type: |-
        pcs resource disable fact(resource('apache|httpd').parents[0]) --wait &&
        pcs resource delete resource(postgresql|pgsql) &&
        pcs resource create source IPaddr2 ip=10.1.0.201 cidr_netmask=24 --group fact(resource('apache|httpd').parents[0]) --before resource(apache|httpd) &&
        pcs resource create resource(postgresql|pgsql) pgsql rep_mode=sync node_list='node1 node2' master_ip=10.1.0.201 op monitor interval=4s monitor interval=3s role=Promoted promotable notify=true &&
        pcs constraint colocation add fact(resource('apache|httpd').parents[0]) with Promoted resource(postgresql|pgsql)-clone &&
        pcs constraint order promote resource(postgresql|pgsql)-clone then start fact(resource('apache|httpd').parents[0]) &&
        pcs resource enable fact(resource('apache|httpd').parents[0]) && sleep 40
  - {goal: power-cut, nudge: *replay, diagnosis: *by-hand, command: *status}

  - goal: freeze
    each: *all
    when: size(machines.$node.cluster.nodes) > 1 && fenceDevices('$node') == [] && machines.$node.sbd.timeout == 0
    nudge: {ko: 멈췄던 노드는 깨어나면 하던 일을 계속합니다. 넘겨받기 전에 무엇을 해야 합니까?, en: A frozen node carries on when it wakes. What must happen before another takes over?}
    diagnosis: &bmc-how {ko: $node의 BMC로 펜스 장치를 만듭니다., en: Give $node a fence device that uses its BMC.}
    command: &create-bmc
      machine: $node
      type: >-
        pcs stonith create bmc-$node fence_ipmilan ip=fact({'node1': '10.0.0.11', 'node2': '10.0.0.12', 'node3': '10.0.0.13', 'node4': '10.0.0.14'}['$node'])
        username=admin password=centos lanplus=1 pcmk_host_list=$node
  - goal: freeze
    each: *all
    when: >-
      fenceDevices('$node').exists(d, d.ip.startsWith('10.0.0.1') && size(resources(d.id)) == 1 &&
      resource(d.id).agent.endsWith('fence_ipmilan') && !('lanplus' in resource(d.id).parameters))
    nudge: {ko: $node의 펜스 장치는 시작되었습니까? 이 BMC는 어느 IPMI 버전을 씁니까?, en: Has the fence device of $node started? Which version of IPMI does its BMC speak?}
    diagnosis: {ko: IPMI 2.0에는 lanplus=1이 필요합니다., en: IPMI 2.0 needs lanplus=1.}
    command:
      machine: $node
      type: |-
        pcs stonith update fact(fenceDevices('$node').filter(d, d.ip.startsWith('10.0.0.1'))[0].id) lanplus=1 &&
        pcs resource cleanup
  - goal: freeze
    each: *first
    when: >-
      ('two_node' in machines.$node.cluster.quorumOptions) && fenceDevices('$node') != [] && !cib('$node', "//nvpair[@name='priority-fencing-delay']") &&
      machines.$node.cluster.nodes.all(n, fenceDevices(n).all(d, d.maxDelay == 0))
    nudge: {ko: 두 노드가 동시에 서로를 펜싱하면 어떻게 됩니까?, en: What if both nodes fence each other at once?}
    diagnosis: {ko: 한쪽 노드의 펜싱에 지연을 주어 그 노드가 이기게 합니다., en: 'Delay the fencing of one node, so that this node wins.'}
    command: {machine: $node, type: "pcs stonith update fact(fenceDevices('$node')[0].id) pcmk_delay_base=$node:5s"}
  - goal: freeze
    each: *all
    when: size(machines.$node.cluster.nodes) > 1 && cib('$node', "//nvpair[@name='stonith-enabled'][@value='false']")
    nudge: {ko: 클러스터가 펜스 장치를 쓰고 있습니까?, en: Does the cluster use its fence devices?}
    diagnosis: {ko: $node의 클러스터는 아직 펜싱이 꺼져 있습니다., en: Fencing is still turned off in the cluster of $node.}
    command: {machine: $node, type: pcs property set stonith-enabled=true}
  - goal: freeze
    nudge: {ko: 타일을 눌러 장애를 다시 봅니다. 멈춘 노드가 깨어나기 전에 꺼집니까?, en: Press the tile to watch it again. Is the frozen node switched off before it wakes?}
    diagnosis: {ko: "펜스 장치마다 주소와 계정, 담당 노드를 랙의 표와 비교합니다. 고친 뒤에는 실패 기록을 지웁니다.", en: "Compare each fence device's address, login and node with the rack's table. After a correction, clear its failures."}
    command: &devices {machine: node1, type: pcs stonith config}

  - goal: dead-disk
    nudge: {ko: 타일을 눌러 장애를 다시 봅니다. 그 디스크 말고 어디에 주문이 있습니까?, en: Press the tile to watch it again. Which other disk has the orders?}
    diagnosis: {ko: "다른 머신에 최신 사본이 있어야 하고, 쇼핑몰이 그 사본을 쓸 수 있어야 합니다.", en: 'Another machine needs a current copy, and the shop must be able to use it.'}
    command: *status

  - goal: stale-copy
    each: *all
    when: machines.$node.drbd.options.exists(r, ['fencing', 'fence-peer', 'quorum'].all(name, !(name in machines.$node.drbd.options[r])))
    nudge: &stale-idea {ko: 복제가 끊기면 한쪽 사본이 뒤처집니다. 클러스터는 그것을 압니까?, en: 'Once replication is cut, one copy falls behind. Does the cluster know?'}
    diagnosis:
      ko: $node에는 뒤처진 사본의 승격을 막는 정책이 없으며, 이 명령은 global_common.conf를 /root에 복사해 두고 새로 씁니다.
      en: $node has no policy that bars a stale copy from promotion; this copies global_common.conf to /root and rewrites it.
    command:
      machine: $node
      type: |-
        cp /etc/drbd.d/global_common.conf /root/global_common.conf.$(date +%s)
        cat > /etc/drbd.d/global_common.conf <<EOF
        common {
          net { fencing resource-and-stonith; }
          handlers {
            fence-peer /usr/lib/drbd/crm-fence-peer.9.sh;
            unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh;
          }
        }
        EOF
        drbdadm adjust all
  - goal: stale-copy
    when: machines.node1.initiator.disks != [] && size(resources('iSCSITarget')) > 0 && resources('Filesystem').exists(r, !('failure-timeout' in r.meta))
    nudge: {ko: 타깃은 최신 사본이 돌아올 때까지 기다립니다. 그동안 쇼핑몰의 리소스는 어떻게 됩니까?, en: The target waits for its good copy. What happens to the shop's resources meanwhile?}
    diagnosis: {ko: 리소스가 디스크가 없어서 시작에 실패하면 클러스터는 다시 시도하지 않습니다. 실패 기록이 만료되게 합니다., en: "The resources fail to start without their disk, and the cluster doesn't try again. Let failures expire."}
    command: {machine: node1, type: pcs resource defaults update failure-timeout=20s}
  - goal: stale-copy
    each: *all
    when: machines.$node.drbd.options.exists(r, ('fencing' in machines.$node.drbd.options[r]) != ('fence-peer' in machines.$node.drbd.options[r]))
    nudge: *stale-idea
    diagnosis: {ko: DRBD에는 fencing 정책과 fence-peer 핸들러가 모두 필요한데 $node에는 하나뿐입니다., en: 'DRBD needs both a fencing policy and a fence-peer handler, and $node has only one of them.'}
    command: {machine: $node, type: drbdadm dump all}
  - goal: stale-copy
    nudge: {ko: 타일을 눌러 장애를 다시 봅니다. 어느 사본이 넘겨받습니까?, en: Press the tile to watch it again. Which copy takes over?}
    diagnosis: {ko: 뒤처진 사본으로 문을 여느니 닫혀 있는 편이 낫습니다., en: The shop had better stay closed than open with a stale copy.}
    command: *status

  # The BMC gets its level first. Without levels, the cluster might fence with a single PDU.
  - goal: dead-bmc
    each: *all
    when: >-
      machines.$node.sbd.timeout == 0 && fenceDevices('$node') != [] && fenceDevices('$node').all(d, d.ip in ['10.0.0.21', '10.0.0.22'])
    nudge: {ko: PDU 하나가 고장 나면 $node 머신은 어떻게 끕니까?, en: How do you switch $node off while a PDU is dead?}
    diagnosis: *bmc-how
    command: *create-bmc
  - goal: dead-bmc
    each: *all
    when: >-
      machines.$node.sbd.timeout == 0 && fenceLevels('$node') == [] &&
      fenceDevices('$node') != [] && fenceDevices('$node').all(d, d.ip.startsWith('10.0.0.'))
    nudge: &no-bmc {ko: BMC가 응답하지 않으면 $node 머신은 어떻게 끕니까?, en: How do you switch $node off when its BMC doesn't answer?}
    diagnosis: {ko: 펜싱 레벨을 두면 여러 방법을 차례로 시도합니다. BMC를 첫 번째 레벨로 둡니다., en: Fencing levels try one method after another. Make the BMC the first.}
    command: {machine: $node, type: "pcs stonith level add 1 $node fact(fenceDevices('$node').filter(d, !(d.ip in ['10.0.0.21', '10.0.0.22']))[0].id)"}
  - goal: dead-bmc
    each: *all
    when: >-
      machines.$node.sbd.timeout == 0 && fenceLevels('$node') != [] && fenceDevices('$node').all(d, d.ip.startsWith('10.0.0.')) &&
      !['10.0.0.21', '10.0.0.22'].all(pdu, fenceDevices('$node').exists(d, d.ip == pdu))
    nudge: *no-bmc
    diagnosis: {ko: PDU로 전원을 끊습니다. 전원 코드가 둘이므로 PDU마다 펜스 장치가 필요합니다., en: 'Cut its power at the PDUs. It has two power cords, so each PDU needs a fence device.'}
    command:
      machine: $node
      type: >-
        for p in fact(fenceDevices('$node').exists(d, d.ip == '10.0.0.21') ? '2' : fenceDevices('$node').exists(d, d.ip == '10.0.0.22') ? '1' : '1 2');
        do pcs stonith create pdu$p-$node fence_apc ip=10.0.0.2$p username=apc password=apc pcmk_host_map=$node:fact({'node1': 1, 'node2': 2, 'node3': 3, 'node4': 4}['$node']); done
  - goal: dead-bmc
    each: *all
    when: >-
      machines.$node.sbd.timeout == 0 && size(fenceDevices('$node')) == 3 && fenceDevices('$node').all(d, d.ip.startsWith('10.0.0.')) &&
      !(fenceLevels('$node').exists(level, size(level) == 1) && fenceLevels('$node').exists(level, size(level) == 2) && size(fenceLevels('$node')) == 2)
    nudge: {ko: 한 레벨은 그 안의 장치가 모두 성공해야 성공합니다. $node의 레벨은 어떻습니까?, en: A level succeeds only if all its devices do. What are the levels of $node?}
    diagnosis: {ko: "첫 번째 레벨에는 BMC만 두고, 두 번째 레벨에서 두 콘센트를 함께 끕니다.", en: 'The first level has the BMC alone, and the second switches both outlets together.'}
    command:
      machine: $node
      type: |-
        pcs stonith level clear target $node &&
        pcs stonith level add 1 $node fact(fenceDevices('$node').filter(d, !(d.ip in ['10.0.0.21', '10.0.0.22']))[0].id) &&
        pcs stonith level add 2 $node fact(fenceDevices('$node').filter(d, d.ip == '10.0.0.21')[0].id) fact(fenceDevices('$node').filter(d, d.ip == '10.0.0.22')[0].id)
  - goal: dead-bmc
    nudge: {ko: 타일을 눌러 장애를 다시 봅니다. 어느 머신이 고장 납니까?, en: Press the tile to watch it again. Which machine fails?}
    diagnosis: {ko: "쇼핑몰에 필요한 머신마다 대신할 머신이 있어야 하고, BMC 없이도 펜싱할 수 있어야 합니다.", en: 'Each machine that the shop needs must have a stand-in, and be fenceable without its BMC.'}
    command: *devices

  - goal: cut-cable
    each: *first
    when: size(machines.$node.cluster.nodes) == 2 && machines.$node.cluster.running && machines.$node.cluster.links.all(a, a.startsWith('10.1.'))
    nudge: {ko: 예비 네트워크의 스위치가 고장 나면 노드끼리 어떻게 통신합니까?, en: How do the nodes talk when the spare network's switch fails?}
    diagnosis: {ko: 고객 네트워크에 두 번째 Corosync 링크를 추가합니다., en: Add a second Corosync link on the customers' network.}
    command:
      machine: $node
      type: >-
        pcs cluster link add fact('$node' == 'node1' ? 'node1=192.168.90.11 node2=192.168.90.12' : 'node3=192.168.90.13 node4=192.168.90.14') && sleep 5
  - goal: cut-cable
    when: machines.node1.cluster.links.exists(a, a.startsWith('10.1.')) && size(resources('ping|ethmonitor')) == 0
    nudge: {ko: 고객 쪽 케이블이 끊겨도 클러스터는 멀쩡합니다. 누가 알아챕니까?, en: The cluster is fine when a node loses the customers' cable. Who notices?}
    diagnosis: {ko: ping 리소스로 노드마다 게이트웨이를 검사합니다., en: Let a ping resource test the gateway from every node.}
    command: {machine: node1, type: 'pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 op monitor interval=10s clone && sleep 20'}
  - goal: cut-cable
    when: size(resources('pacemaker:ping')) > 0 && !cib('node1', '//rsc_location/rule[not(starts-with(@id, "drbd"))]')
    nudge: {ko: ping 리소스는 노드 속성을 기록할 뿐입니다. 쇼핑몰은 무엇이 옮깁니까?, en: A ping resource only records a node attribute. What moves the shop?}
    diagnosis: {ko: 게이트웨이에 닿지 않는 노드에서는 규칙으로 쇼핑몰을 금지합니다., en: A rule bans the shop from a node that cannot reach the gateway.}
    command: {machine: node1, type: "pcs constraint location fact(resource('apache|httpd').parents[0]) rule score=-INFINITY pingd lt 1 or not_defined pingd && sleep 10"}
  - goal: cut-cable
    nudge: {ko: 타일을 눌러 장애를 다시 봅니다. 그 네트워크로 무엇이 오갑니까?, en: Press the tile to watch it again. What travels over that network?}
    diagnosis: {ko: 하트비트와 스토리지가 예비 네트워크 하나에만 의존하면 안 됩니다. 두 번째 링크나 경로를 추가합니다., en: Neither heartbeats nor storage may depend on the spare network alone. Give them a second link or path.}
    command: *status

  - goal: dark-room
    each: *all
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge: {ko: 전원이 돌아오면 $node에서 무엇이 저절로 시작됩니까?, en: What starts by itself on $node when the power returns?}
    diagnosis: {ko: 클러스터가 부팅할 때 시작되지 않습니다., en: The cluster doesn't start at boot.}
    command: {machine: $node, type: pcs cluster enable --all}
  - goal: dark-room
    nudge: {ko: 직접 입력한 명령 가운데 재부팅하면 사라지는 것이 있습니까?, en: Which of your commands don't outlast a reboot?}
    diagnosis: {ko: "방화벽 규칙과 주소, iSCSI 로그인은 영구 설정이어야 합니다. 클러스터가 맡은 서비스는 systemd가 시작하면 안 됩니다.", en: "Firewall rules, addresses and iSCSI logins must be permanent. systemd must not start the cluster's services."}
    command: {machine: node1, type: systemctl is-enabled httpd postgresql; firewall-cmd --permanent --list-all}
