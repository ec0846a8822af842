# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 8609fb2a802ec1cc
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: pg-replication
    format: 12
    title:
      ko: PostgreSQL 복제와 페일오버
      en: Replicate PostgreSQL and fail it over
    world: after-replicated-db
    machines:
      - node1
      - node2
      - host
    goals:
      - id: copy
        latched: true
        text:
          ko: node2에 데이터베이스의 사본이 있습니다.
          en: node2 has a copy of the database.
        checks:
          - holds: file('node2', '/var/lib/pgsql/data/PG_VERSION') != ''
            otherwise:
              ko: node2의 데이터 디렉터리가 비어 있습니다.
              en: The data directory of node2 is empty.
          - probe:
              machine: node2
              run: su - postgres -c "pg_isready || pg_ctl start -D /var/lib/pgsql/data; psql shop -Atc 'SELECT item FROM orders'"
              shows: ^piano$
            otherwise:
              ko: node2의 서버에서 주문을 조회할 수 없습니다.
              en: The server of node2 does not show the orders.
      - id: managed
        text:
          ko: Pacemaker가 승격한 서버가 192.168.90.200에서 주문을 받습니다.
          en: A server that Pacemaker has promoted takes orders at 192.168.90.200.
        settling: size(resources('pgsql')) > 0 && !idle
        checks:
          - each:
              - node1
              - node2
            holds: "!machines.$node.units.postgresql.enabled && !machines.$node.units.postgresql.active"
            otherwise:
              ko: $node에서는 아직 systemd가 PostgreSQL을 관리합니다.
              en: On $node, systemd is still in charge of PostgreSQL.
          - holds: resources('pgsql').exists(r, size(r.promoted) == 1)
            otherwise:
              ko: 승격된 pgsql 리소스가 없습니다.
              en: No pgsql resource is promoted.
          - probe:
              machine: host
              run: psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) VALUES ('check')"
              limit: 10
            otherwise:
              ko: 192.168.90.200에서 주문을 받지 않습니다.
              en: No order is accepted at 192.168.90.200.
          - probe:
              machine: host
              run: psql -h 192.168.90.200 -U postgres shop -Atc 'SELECT item FROM orders ORDER BY id'
              shows: kettle\nlamp\npiano
            otherwise:
              ko: 처음에 있던 주문이 사라졌습니다.
              en: The orders from the beginning are gone.
      - id: failover
        latched: true
        text:
          ko: node2가 주 서버 역할을 넘겨받았습니다.
          en: node2 has taken over as the primary.
        checks:
          - holds: resource('pgsql').promoted == ['node2']
            otherwise:
              ko: node2는 아직 승격되지 않았습니다.
              en: node2 has not been promoted yet.
      - id: back
        text:
          ko: 페일오버 뒤에 새 주문이 다시 두 서버 모두에 도착합니다.
          en: After the failover, new orders reach both servers again.
        settling: "!idle"
        checks:
          - holds: reached('failover')
            otherwise:
              ko: 먼저 페일오버합니다.
              en: Fail over first.
          - holds: size(resource('pgsql').running) == 2 && !resource('pgsql').failed
            otherwise:
              ko: 클러스터가 두 노드 모두에서 데이터베이스를 실행하지는 않습니다.
              en: The cluster does not run the database on both nodes.
          - probe:
              machine: host
              run: |
                sql() { psql -h 192.168.90.$1 -U postgres shop -Atc "$2"; }
                mark=check-$(date +%s%N)
                sql 200 "INSERT INTO orders (item) VALUES ('$mark')" && sleep 2 &&
                  sql 110 'SELECT item FROM orders' | grep $mark && sql 120 'SELECT item FROM orders' | grep $mark
              limit: 10
            otherwise:
              ko: 복사본에서 넣은 주문이 두 서버 모두에 도착하지는 않았습니다.
              en: An order that was placed in a copy did not reach both servers.
          - probe:
              machine: host
              run: psql -h 192.168.90.200 -U postgres -Atc 'SELECT application_name FROM pg_stat_replication'
              shows: ^node[12]$
            otherwise:
              ko: 대기 서버가 노드 이름으로 접속하지 않아서 에이전트가 승격하지 않습니다. postgresql.auto.conf의 primary_conninfo를 확인합니다.
              en: The standby does not connect under its node's name, so the agent won't promote it. Check primary_conninfo in postgresql.auto.conf.
      - id: device
        guard: true
        text:
          ko: 클러스터의 펜스 장치를 보존합니다.
          en: The cluster keeps its fence device.
        checks:
          - holds: size(resources('pgsql')) == 0 || size(resources('stonith')) > 0
            otherwise:
              ko: 펜스 장치가 없어졌습니다. 빈 파일에서 시작한 CIB를 적용하면 이렇게 됩니다. 장치를 다시 만들거나 실행 취소하십시오.
              en: The fence device is gone, as after pushing a CIB that began as an empty file. Create it again, or undo.
    tolerated:
      - lost-at-boot
      - crash-not-recovered
    exam:
      - id: synchronous
        title:
          ko: 대기 서버가 멈춘 동안 주문이 들어옵니다.
          en: An order arrives while the standby hangs.
        weight: 1
        do:
          - wait: 60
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
            text:
              ko: 복제가 동기식이어서 주문이 대기 서버를 기다립니다.
              en: The replication is synchronous, so the order waits for the standby.
    promises:
      - id: power
        weight: 3
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        keepsWrites: 192.168.90.200
        under:
          - power-off
          - kill
          - split
        within: 90
      - id: blackout
        served: 192.168.90.200
        keepsGoals:
          - managed
          - back
        under:
          - restart
  files:
    before.sh: |
      # Only the cluster and its fencing remain. The database is one ordinary server on node1.
      node1# pcs resource disable vip db-clone; crm_resource --wait; pcs resource delete vip; pcs resource delete db-clone
      node1# for n in node1 node2; do crm_attribute -N $n -l forever -n db-data-status -D; for a in db-status master-db; do crm_attribute -N $n -l reboot -n $a -D; done; done
      node1-2# rm -rf /var/lib/pgsql/data/* /var/lib/pgsql/tmp
      node1# postgresql-setup --initdb; printf "listen_addresses = '*'\nwal_log_hints = on\nwal_keep_size = 160\nwal_sender_timeout = 10s\nwal_receiver_timeout = 10s\n" >> /var/lib/pgsql/data/postgresql.conf
      node1# echo 'host all all 192.168.90.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf; systemctl enable --now postgresql
      node1# su - postgres -c "createdb shop; psql shop -c 'CREATE TABLE orders (id serial PRIMARY KEY, item text)'"
      node1# psql -h node1 -U postgres shop -c "INSERT INTO orders (item) VALUES ('kettle'), ('lamp'), ('piano')"
- revision: 540cbb3aaa7691f3
  releases:
    - 1.1.0
  changes:
    lab/goals/4..5: []
- revision: 0f9d2255cc23f40c
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 233798862d5ac29c
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: d8f1036507e8c391
  releases:
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/exam/0..0:
      - id: power
        title:
          ko: 주문을 받은 직후 주 서버의 전원이 꺼집니다.
          en: The primary loses its power just after an order.
        weight: 1
        do:
          - wait: 15
          - run:
              machine: host
              command: date +%s%N > /tmp/order; timeout 10 psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) VALUES ('$(cat /tmp/order)')"
          - powerOff: runs(pgsql)
        expect:
          - within: 90
            probe:
              machine: host
              run: psql -h 192.168.90.200 -U postgres shop -Atc 'SELECT item FROM orders' | grep -xf /tmp/order
            text:
              ko: 새 주 서버에 그 주문이 있습니다.
              en: The new primary has that order.
          - within: 90
            probe:
              machine: host
              run: psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) VALUES ('next')"
              limit: 10
            text:
              ko: 새 주문을 받습니다.
              en: New orders are accepted.
      - id: blackout
        title:
          ko: 두 노드의 전원이 나갔다 들어온 뒤 예전 주 서버를 재구축합니다.
          en: Both nodes lose their power, and the old primary is then rebuilt.
        weight: 1
        do:
          - wait: 15
          - reset: node1
          - reset: node2
          - wait: 180
          - run:
              machine: runs(pgsql)
              command: su - postgres -c "pg_rewind -D /var/lib/pgsql/data --source-server='host=192.168.90.200 user=postgres'"; find /var -name PGSQL.lock -delete; pcs resource cleanup
        expect:
          - within: 90
            probe:
              machine: host
              run: |
                sql() { psql -h 192.168.90.$1 -U postgres shop -Atc "$2"; }
                mark=check-$(date +%s%N)
                sql 200 "INSERT INTO orders (item) VALUES ('$mark')" && sleep 2 &&
                  sql 110 'SELECT item FROM orders' | grep $mark && sql 120 'SELECT item FROM orders' | grep $mark
              limit: 10
            text:
              ko: 새 주문이 두 서버 모두에 도착합니다.
              en: New orders reach both servers.
          - within: 40
            fenceable: all
            text:
              ko: 펜싱도 여전히 동작합니다.
              en: Fencing still works.
      - id: crash
        title:
          ko: 주 서버의 프로세스가 비정상 종료됩니다.
          en: The primary's processes crash.
        weight: 1
        do:
          - wait: 15
          - run:
              machine: runs(pgsql)
              command: pkill -KILL -u postgres
        expect:
          - within: 90
            probe:
              machine: host
              run: psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) VALUES ('next')"
              limit: 10
            text:
              ko: 새 주문을 받습니다.
              en: New orders are accepted.
      - id: split
        title:
          ko: 두 노드 사이가 끊어집니다.
          en: The nodes lose each other.
        weight: 1
        do:
          - wait: 15
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
        expect:
          - within: 90
            probe:
              machine: host
              run: psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) VALUES ('next')"
              limit: 10
            text:
              ko: 새 주문을 받습니다.
              en: New orders are accepted.
        always:
          holds: "!['node1', 'node2'].all(n, '192.168.90.200' in machines[n].addresses.eth1)"
          text:
            ko: 두 노드가 가상 IP를 동시에 갖지 않습니다.
            en: The virtual IP is never on both nodes.
    lab/promises: null
- revision: 45523c31934708cd
  releases:
    - 0.12.0
  changes:
    lab/exam/4..5: []
    files/before.sh: |
      # Only the cluster and its fencing remain. The database is one ordinary server on node1.
      node1# pcs resource disable vip db-clone; crm_resource --wait; pcs resource delete vip; pcs resource delete db-clone
      node1# for n in node1 node2; do crm_attribute -N $n -l forever -n db-data-status -D; done
      node1-2# rm -rf /var/lib/pgsql/data/* /var/lib/pgsql/tmp
      node1# postgresql-setup --initdb; printf "listen_addresses = '*'\nwal_log_hints = on\nwal_keep_size = 160\nwal_sender_timeout = 10s\nwal_receiver_timeout = 10s\n" >> /var/lib/pgsql/data/postgresql.conf
      node1# echo 'host all all 192.168.90.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf; systemctl enable --now postgresql
      node1# su - postgres -c "createdb shop; psql shop -c 'CREATE TABLE orders (id serial PRIMARY KEY, item text)'"
      node1# psql -h node1 -U postgres shop -c "INSERT INTO orders (item) VALUES ('kettle'), ('lamp'), ('piano')"
