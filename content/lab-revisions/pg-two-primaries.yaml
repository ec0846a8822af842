# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 5a5bcdb42dc5ff48
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: pg-two-primaries
    format: 12
    title:
      ko: 주 서버가 둘
      en: Two primaries
    world: after-replicated-db
    machines:
      - node1
      - node2
      - host
    goals:
      - id: diverged
        text:
          ko: node1만 받은 주문은 몇 건입니까?
          en: How many orders did only node1 receive?
        checks:
          - answer: "3"
            otherwise:
              ko: 행의 개수나 번호가 아니라 내용을 비교합니다.
              en: Compare the contents of the rows, not their count or numbers.
      - id: rescue
        text:
          ko: 양쪽이 받은 모든 주문이 주 서버에 한 번씩 있습니다.
          en: The primary has every order of both sides, once each.
        settling: "!idle"
        checks:
          - probe:
              machine: host
              run: |
                rows=$(psql -h 192.168.90.200 -U postgres shop -Atc 'SELECT item FROM orders')
                for product in kettle lamp chair toothbrush sofa radio piano tent camera; do
                  [ $(echo "$rows" | grep -cx $product) = 1 ] || exit 1
                done
            otherwise:
              ko: 192.168.90.200에서 조회하면 빠졌거나 중복된 주문이 있습니다.
              en: At 192.168.90.200, an order is missing or appears twice.
      - id: pair
        text:
          ko: 새 주문이 다시 두 서버 모두에 도착합니다.
          en: New orders reach both servers again.
        settling: "!idle"
        checks:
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
      - id: prevent
        text:
          ko: 클러스터가 새 주 서버를 승격하기 전에 예전 주 서버를 멈출 수 있습니다.
          en: The cluster can stop an old primary before it promotes a new one.
        checks:
          - fenceable: all
    tolerated:
      - lost-at-boot
      - crash-not-recovered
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
          - rescue
          - pair
          - prevent
        under:
          - restart
  files:
    before.sh: |
      node1# pcs property set stonith-enabled=false
      host# psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) VALUES ('kettle'), ('lamp'), ('chair')"
      fault# {kind: link, network: internal, from: node1, to: node2, cut: true}
      wait# 60
      # Both primaries take orders, and give out the same numbers.
      node1# psql -h node1 -U postgres shop -c "INSERT INTO orders VALUES (5001, 'piano'), (5002, 'tent'), (5003, 'camera')"
      node2# psql -h node2 -U postgres shop -c "INSERT INTO orders VALUES (5001, 'toothbrush'), (5002, 'sofa'), (5003, 'radio')"
      node1# pcs cluster stop --force
      fault# {kind: heal}
      node2# pcs resource restart vip
- revision: 3e4dca883b283ff3
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 1318060511b47da5
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: ef9f1f7d8de76265
  releases:
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
    lab/exam:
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
              command: rm -rf /var/lib/pgsql/data; su - postgres -c 'pg_basebackup -h 192.168.90.200 -D /var/lib/pgsql/data'; find /var -name PGSQL.lock -delete; pcs resource cleanup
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
