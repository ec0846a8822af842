# From one server to a replicated pair, through a failover, and back to a pair.
id: pg-replication
title: {ko: PostgreSQL 복제와 페일오버, en: Replicate PostgreSQL and fail it over}
duration: 35
difficulty: advanced
world: after-replicated-db
machines: [node1, node2, host]

goals:
  - id: copy
    latched: true
    text: {ko: node2에 데이터베이스의 사본이 있습니다., en: node2 has a copy of the database.}
    checks:
      - holds: file('node2', '/var/lib/pgsql/data/PG_VERSION') != ''
        otherwise: {ko: node2의 데이터 디렉터리가 비어 있습니다., en: The data directory of node2 is empty.}
      - probe:
          machine: node2
          run: su - postgres -c "pg_isready || pg_ctl start -D /var/lib/pgsql/data; psql shop -Atc 'SELECT item FROM orders'"
          shows: ^piano$
        otherwise: {ko: node2의 서버에서 주문을 조회할 수 없습니다., en: The server of node2 does not show the orders.}

  - id: managed
    text: {ko: Pacemaker가 승격한 서버가 192.168.90.200에서 주문을 받습니다., en: A server that Pacemaker has promoted takes orders at 192.168.90.200.}
    settling: size(resources('pgsql')) > 0 && !idle
    checks:
      - each: &nodes [node1, node2]
        holds: '!machines.$node.units.postgresql.enabled && !machines.$node.units.postgresql.active'
        otherwise: {ko: $node에서는 아직 systemd가 PostgreSQL을 관리합니다., en: 'On $node, systemd is still in charge of PostgreSQL.'}
      - holds: resources('pgsql').exists(r, size(r.promoted) == 1)
        otherwise: {ko: 승격된 pgsql 리소스가 없습니다., en: No pgsql resource is promoted.}
      - probe: {machine: host, run: "psql -h 192.168.90.200 -U postgres shop -c \"INSERT INTO orders (item) VALUES ('check')\"", limit: 10}
        otherwise: {ko: 192.168.90.200에서 주문을 받지 않습니다., en: No order is accepted at 192.168.90.200.}
      - probe: {machine: host, run: "psql -h 192.168.90.200 -U postgres shop -Atc 'SELECT item FROM orders ORDER BY id'", shows: 'kettle\nlamp\npiano'}
        otherwise: {ko: 처음에 있던 주문이 사라졌습니다., en: The orders from the beginning are gone.}

  - id: failover
    latched: true
    text: {ko: node2가 주 서버 역할을 넘겨받았습니다., en: node2 has taken over as the primary.}
    checks:
      - holds: resource('pgsql').promoted == ['node2']
        otherwise: {ko: node2는 아직 승격되지 않았습니다., en: node2 has not been promoted yet.}

  - id: back
    text: {ko: 페일오버 뒤에 새 주문이 다시 두 서버 모두에 도착합니다., en: 'After the failover, new orders reach both servers again.'}
    settling: '!idle'
    checks:
      - holds: reached('failover')
        otherwise: {ko: 먼저 페일오버합니다., en: Fail over first.}
      - holds: size(resource('pgsql').running) == 2 && !resource('pgsql').failed
        otherwise: {ko: 클러스터가 두 노드 모두에서 데이터베이스를 실행하지는 않습니다., en: The cluster does not run the database on both nodes.}
      - probe:
          machine: host
          run: |
            sql() { psql -h 192.168.90.$1 -U postgres shop -Atc "$2"; }
            mark=check-$(date +%s%N)
            sql 200 "INSERT INTO orders (item) VALUES ('$mark')" && sleep 2 &&
              sql 110 'SELECT item FROM orders' | grep $mark && sql 120 'SELECT item FROM orders' | grep $mark
          limit: 10
        otherwise: {ko: 복사본에서 넣은 주문이 두 서버 모두에 도착하지는 않았습니다., en: An order that was placed in a copy did not reach both servers.}
      - probe: {machine: host, run: "psql -h 192.168.90.200 -U postgres -Atc 'SELECT application_name FROM pg_stat_replication'", shows: '^node[12]$'}
        otherwise:
          ko: 대기 서버가 노드 이름으로 접속하지 않아서 에이전트가 승격하지 않습니다. postgresql.auto.conf의 primary_conninfo를 확인합니다.
          en: The standby does not connect under its node's name, so the agent won't promote it. Check primary_conninfo in postgresql.auto.conf.

  - id: device
    guard: true
    text: {ko: 클러스터의 펜스 장치를 보존합니다., en: The cluster keeps its fence device.}
    checks:
      - holds: size(resources('pgsql')) == 0 || size(resources('stonith')) > 0
        otherwise:
          ko: 펜스 장치가 없어졌습니다. 빈 파일에서 시작한 CIB를 적용하면 이렇게 됩니다. 장치를 다시 만들거나 실행 취소하십시오.
          en: The fence device is gone, as after pushing a CIB that began as an empty file. Create it again, or undo.

hints:
  - goal: copy
    when: size(resources('pgsql')) > 0 && runs('pgsql') == '' && file('node2', '/var/lib/pgsql/data/PG_VERSION') == ''
    nudge: {ko: 복사해 올 서버가 실행 중입니까?, en: Is there a running server to copy from?}
    diagnosis: {ko: 유일한 사본이 node1에 있으므로 잠금 파일을 지우고 시작해도 됩니다., en: 'node1 has the only copy, so it is safe to unlock and start it.'}
    command: {machine: node1, type: rm -f /var/lib/pgsql/tmp/PGSQL.lock; pcs resource cleanup; sleep 40}
  - goal: copy
    when: "!file('node1', '/var/lib/pgsql/data/pg_hba.conf').contains('host replication postgres 192.168.90.0/24 trust')"
    nudge: {ko: node1의 pg_hba.conf를 읽어 봅니다., en: Read pg_hba.conf on node1.}
    diagnosis: {ko: 데이터베이스 all에는 복제 접속이 포함되지 않습니다., en: The database all does not include replication connections.}
    command:
      machine: node1
      type: |-
        echo 'host replication postgres 192.168.90.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf
        su - postgres -c 'pg_ctl reload -D /var/lib/pgsql/data'
  - goal: copy
    nudge: {ko: pg_basebackup --help를 읽어 봅니다., en: Read pg_basebackup --help.}
    diagnosis:
      ko: 스탠바이는 실행 중인 프라이머리의 사본으로 시작하며, 이 명령은 node2의 데이터를 교체합니다.
      en: A standby begins as a copy of the running primary, which replaces node2's data.
    command:
      machine: node2
      type: |-
        systemctl stop postgresql
        su - postgres -c 'pg_ctl status -D data; [[ $? = [34] ]] &&
          pg_basebackup -h node1 -D fresh &&
          rm -rf data && mv fresh data'
        pcs resource cleanup
        sleep 20
  - goal: [managed, device]
    when: size(resources('pgsql')) > 0 && size(resources('stonith')) == 0
    nudge: {ko: pcs stonith config를 확인합니다., en: Check pcs stonith config.}
    diagnosis:
      ko: 펜스 장치가 없어졌으므로 다시 만듭니다.
      en: The fence device is gone, so create it again.
    command:
      machine: node1
      type: |-
        pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node1,node2 pcmk_delay_base='node1:5s;node2:0s'
        sleep 40
  - goal: managed
    each: *nodes
    when: machines.$node.units.postgresql.enabled || machines.$node.units.postgresql.active
    nudge: {ko: $node에서 systemctl status postgresql을 확인합니다., en: Check systemctl status postgresql on $node.}
    diagnosis: {ko: systemd는 예전 주 서버를 부팅할 때 주 서버로 다시 시작해 버립니다., en: 'At boot, systemd would start an old primary as a primary again.'}
    command: {machine: $node, type: systemctl disable --now postgresql}
  - goal: managed
    when: size(resources('pgsql')) == 0
    nudge: {ko: pcs resource describe pgsql을 읽어 봅니다., en: Read pcs resource describe pgsql.}
    diagnosis: {ko: 승격 가능한 클론과 승격된 인스턴스를 따라가는 가상 IP가 필요합니다., en: 'You need a promotable clone, and a virtual IP that follows its promoted instance.'}
    command:
      machine: node1
      type: |-
        pcs cluster cib db.xml
        pcs -f db.xml resource create db ocf:heartbeat:pgsql rep_mode=sync node_list='node1 node2' master_ip=192.168.90.200 op monitor interval=4s monitor interval=3s role=Promoted promotable notify=true
        pcs -f db.xml resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24
        pcs -f db.xml constraint colocation add vip with Promoted db-clone
        pcs -f db.xml constraint order promote db-clone then start vip
        pcs cluster cib-push db.xml --config; sleep 40
  - goal: managed
    when: size(resources('IPaddr2')) == 0
    nudge: {ko: 어느 리소스가 192.168.90.200을 관리합니까?, en: Which resource manages 192.168.90.200?}
    diagnosis: {ko: 클라이언트와 대기 서버 모두 가상 IP로 주 서버에 접속합니다., en: Both the clients and the standby reach the primary at the virtual IP.}
    command:
      machine: node2
      type: |-
        pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --disabled
        pcs constraint colocation add vip with Promoted fact(resource('pgsql').parents[0])
        pcs constraint order promote fact(resource('pgsql').parents[0]) then start vip
        pcs resource enable vip; sleep 20
  - goal: failover
    when: >-
      cib('node2', "//nodes/node[@uname='node2']//nvpair[@value='STREAMING|SYNC']")
    nudge: {ko: crm_mon -1A에서 node2가 HS:sync인지 확인합니다., en: 'Check in crm_mon -1A that node2 is HS:sync.'}
    diagnosis: {ko: 대기 서버가 따라잡았으면 주 서버를 펜싱합니다., en: 'Once the standby has caught up, fence the primary.'}
    command: {machine: node2, type: pcs stonith fence node1; sleep 60}
  - goal: failover
    when: >-
      cib('node2', "//nvpair[@name='rep_mode'][@value='async']") &&
      cib('node2', "//nodes/node[@uname='node2']//nvpair[@value='STREAMING|ASYNC']")
    nudge: {ko: pgsql 리소스의 rep_mode를 확인합니다., en: Check the pgsql resource's rep_mode.}
    diagnosis: {ko: 주 서버를 펜싱하면 비동기 대기 서버도 역할을 넘겨받습니다. 다만 rep_mode=sync가 아니면 확정된 주문을 잃을 수 있습니다., en: 'An asynchronous standby takes over too if you fence the primary, but without rep_mode=sync it can lose confirmed orders.'}
    command: {machine: node2, type: pcs stonith fence node1; sleep 60}
  - goal: failover
    nudge: {ko: crm_mon -1A에서 node2의 데이터 상태를 확인합니다., en: Check node2's data status in crm_mon -1A.}
    diagnosis: {ko: STREAMING|SYNC가 되기 전에는 펜싱하지 않습니다. 기다려도 그대로라면 master_ip와 가상 IP를 확인합니다., en: "Don't fence before it is STREAMING|SYNC. If waiting doesn't help, check master_ip and the virtual IP."}
    command: {machine: node2, type: sleep 40}
  - goal: back
    each: *nodes
    when: resources('pgsql').exists(r, size(r.promoted) == 1) && runs('pgsql') != '$node'
    nudge: {ko: pcs status에서 $node의 실패 이유를 읽습니다., en: Read in pcs status why $node failed.}
    diagnosis:
      ko: $node의 데이터를 현재 프라이머리의 사본으로 교체하고, 잠금 파일과 실패 기록을 지웁니다.
      en: Replace the data on $node by a copy of the current primary, and clear the lock file and failure.
    command:
      machine: $node
      type: |-
        pcs node standby
        crm_resource --wait
        su - postgres -c 'pg_ctl status -D data; [[ $? = [34] ]] &&
          pg_basebackup -h 192.168.90.200 -D fresh &&
          rm -rf data && mv fresh data && rm -f tmp/PGSQL.lock'
        pcs resource cleanup
        pcs node unstandby
        sleep 20

  - goal: device
    nudge: {ko: 빈 파일로 시작한 CIB를 적용했습니까?, en: Did you push a CIB that began as an empty file?}
    diagnosis:
      ko: 빈 파일에서 시작한 CIB를 적용하면 기존 구성이 지워지므로, 되돌린 뒤 pcs cluster cib로 시작합니다.
      en: Pushing a CIB that began empty erases the configuration, so go back and begin with pcs cluster cib.
    command: {machine: node1, type: pcs config}
  - goal: [power, blackout, weaknesses]
    each: [node1, node2]
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent))
      || machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 영구 설정에 없는 규칙이 있어 재부팅하면 사라집니다., en: "A rule isn't permanent, so a reboot loses it."}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: synchronous
    nudge: {ko: 프라이머리는 스탠바이가 받은 뒤에 커밋을 확정합니까?, en: Does the primary confirm a commit only once the standby has it?}
    diagnosis:
      ko: 리소스에 rep_mode=sync가 있고, 스탠바이가 STREAMING|SYNC여야 합니다.
      en: The resource needs rep_mode=sync, and the standby must be STREAMING|SYNC.
    command: {machine: node1, type: crm_mon -1A; pcs resource config resource(pgsql)}
  - goal: [power, blackout]
    nudge: {ko: 다른 노드가 넘겨받으려면 무엇이 필요합니까?, en: What does another node need in order to take over?}
    diagnosis:
      ko: 넘겨받으려면 동기 스탠바이와 두 역할의 monitor, Promoted 역할을 따르는 가상 IP가 필요합니다.
      en: A takeover needs a synchronous standby, a monitor for each role, and an address that follows the Promoted one.
    command: {machine: node1, type: crm_mon -1A; pcs constraint}

# The agent's lock file rightly keeps a primary that died from starting again. The promises allow for that.
tolerated: [lost-at-boot, crash-not-recovered]

exam:
  - id: synchronous
    title: {ko: 대기 서버가 멈춘 동안 주문이 들어옵니다., en: An order arrives while the standby hangs.}
    weight: 1
    do: [{wait: 60}]
    expect:
      - within: 0
        probe:
          machine: host
          run: |
            sql() { timeout 2 psql -h 192.168.90.$1 -U postgres shop -Atc "$2"; }
            follower=node1; [ "$(sql 110 'SELECT pg_is_in_recovery()')" = t ] || follower=node2
            virsh -q suspend $follower
            sql 200 "INSERT INTO orders (item) VALUES ('check')"
          status: 124
        text: {ko: 복제가 동기식이어서 주문이 대기 서버를 기다립니다., en: 'The replication is synchronous, so the order waits for the standby.'}

promises:
  - id: power
    weight: 3
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    keepsWrites: 192.168.90.200
    under: [power-off, kill, split]
    within: 90
  - id: blackout
    served: 192.168.90.200
    keepsGoals: [managed, back]
    under: [restart]
