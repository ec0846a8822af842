# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 46692b8c5d6fb160
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: pg-lost-orders
    format: 12
    title:
      ko: 사라진 주문
      en: The orders that vanished
    world: after-replicated-db
    machines:
      - host
      - node1
      - node2
    goals:
      - id: count
        text:
          ko: 첫 장애에서 확정된 주문이 몇 건 사라졌습니까?
          en: How many confirmed orders did the first failure lose?
        checks:
          - answer: "7"
            otherwise:
              ko: 영수증은 있는데 테이블에는 없는 주문을 셉니다.
              en: Count the orders that have a receipt but no row.
      - id: pair
        text:
          ko: 새 주문이 두 서버 모두에 도착합니다.
          en: New orders reach both servers.
        settling: "!idle"
        checks:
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
              run: psql -h 192.168.90.200 -U postgres shop -Atc 'SELECT item FROM orders ORDER BY id'
              shows: kettle.*\nlamp.*\nchair.*\nradio.*\nclock
            otherwise:
              ko: 장애에서 살아남았던 주문이 사라졌습니다.
              en: Orders that survived the failure are gone.
      - id: zero
        text:
          ko: 주문은 대기 서버에 도착한 뒤에만 확정됩니다.
          en: An order is confirmed only when the standby has it.
        settling: "!idle"
        checks:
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
              run: |
                sql() { timeout 2 psql -h 192.168.90.$1 -U postgres shop -Atc "$2"; }
                follower=node1; [ "$(sql 110 'SELECT pg_is_in_recovery()')" = t ] || follower=node2
                virsh suspend $follower
                sql 200 "INSERT INTO orders (item) VALUES ('check')"
              status: 124
            otherwise:
              ko: 복사본에서 대기 서버를 멈췄는데도 주문이 바로 확정되었습니다.
              en: In a copy, the standby was paused, and an order was still confirmed at once.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: psql -h $node -U postgres -c 'SELECT pg_reload_conf()'; psql -h $node -U postgres shop -Atc 'SHOW synchronous_commit'
              shows: ^(on|remote_)
            otherwise:
              ko: $node의 서버는 승격되면 대기 서버를 기다리지 않습니다.
              en: As the primary, $node would not wait for its standby.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: psql -h $node -U postgres -c 'SELECT pg_reload_conf()'; psql -h $node -U postgres -Atc 'SHOW fsync'
              shows: ^on$
            otherwise:
              ko: $node의 fsync가 꺼져 있어서 정전되면 확정된 주문도 사라질 수 있습니다.
              en: With fsync off on $node, a power cut can lose confirmed orders.
          - holds: parameter('pgsql', 'rep_mode') == 'sync'
            otherwise:
              ko: 에이전트는 여전히 뒤처진 대기 서버도 승격합니다.
              en: The agent would still promote a standby that lags behind.
      - id: cost
        text:
          ko: "동기 복제 중에 대기 서버가 멈춥니다. 그 순간 들어온 주문은 어떻게 됩니까? (fails: 실패, waits: 기다린 뒤 확정, unaffected: 영향 없음)"
          en: With synchronous replication, the standby hangs. What about an order that is placed just then?
        choices:
          - fails
          - waits
          - unaffected
        checks:
          - answer: "'waits'"
            otherwise:
              ko: 대기 서버를 멈추고 주문에 걸리는 시간을 재 봅니다.
              en: Pause the standby, and time an order.
    tolerated:
      - lost-at-boot
      - crash-not-recovered
    exam:
      - id: standby
        title:
          ko: 대기 서버가 중지됩니다.
          en: The standby is stopped.
        weight: 1
        do:
          - run:
              machine: runs(pgsql)
              command: pcs node standby $(crm_node -n | tr 12 21)
        expect:
          - within: 90
            probe:
              machine: host
              run: psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) VALUES ('next')"
              limit: 10
            text:
              ko: 새 주문을 받습니다.
              en: New orders are accepted.
    promises:
      - id: power
        weight: 4
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        keepsWrites: 192.168.90.200
        under:
          - power-off
          - kill
          - split
          - isolate
        within: 90
      - id: blackout
        served: 192.168.90.200
        keepsGoals:
          - pair
          - zero
        under:
          - restart
    files:
      - from: files/rush-hour
        machine: host
        to: /usr/local/bin/rush-hour
        mode: "755"
      - from: files/rebuild-standby
        machine: node1
        to: /usr/local/bin/rebuild-standby
        mode: "755"
      - from: files/rebuild-standby
        machine: node2
        to: /usr/local/bin/rebuild-standby
        mode: "755"
  files:
    before.sh: |
      # Two separate settings each let a commit return before the standby has it.
      node1# pcs node standby node2; crm_resource --wait; sleep 5; pcs resource disable db-clone; crm_resource --wait
      node1-2# echo 'synchronous_commit = local  # faster checkout' >> /var/lib/pgsql/data/postgresql.conf
      node1# pcs resource update db rep_mode=async; pcs resource enable db-clone; sleep 30; pcs node unstandby node2; sleep 20
      host# rush-hour
    files/rebuild-standby: |
      #!/bin/bash
      # Replaces this node's database with a copy of the primary's.
      set -e
      if ip -o addr | grep -qF 192.168.90.200/; then echo 'This node is the primary.' >&2; exit 1; fi
      pg_isready -h 192.168.90.200
      pcs node standby
      crm_resource --wait
      # Standby doesn't stop a server that the cluster doesn't manage.
      if su - postgres -c 'pg_ctl status -D data'; then echo 'Stop PostgreSQL on this node, and run this again.' >&2; exit 1; fi
      su - postgres -c 'pg_basebackup -h 192.168.90.200 -D fresh && rm -rf data && mv fresh data'
      rm -f /var/lib/pgsql/tmp/PGSQL.lock
      pcs resource cleanup
      pcs node unstandby
      sleep 20
    files/rush-hour: |
      #!/bin/bash
      # Takes orders while the standby's link fails, and then cuts the primary's power.
      # An order gets a receipt only if the database has confirmed it.
      primary=node1 standby=node2
      if [ "$(psql -h 192.168.90.110 -U postgres -Atc 'SELECT pg_is_in_recovery()')" != f ]; then primary=node2 standby=node1; fi
      cable=$(virsh domiflist $standby | awk '/internal/ {print $1}')

      order() {
        for product in "$@"; do
          item=$product-$(date +%H%M%S)
          if ! timeout 2 psql -h 192.168.90.200 -U postgres shop -qc "INSERT INTO orders (item) VALUES ('$item')"; then
            echo "not confirmed: $item"
            return
          fi
          echo "confirmed: $item"
          echo $item >> /root/receipts
        done
      }

      if [ -f /root/receipts ]; then
        cat /root/receipts >> /root/receipts.old
        echo 'Earlier receipts are now in /root/receipts.old.'
      fi
      : > /root/receipts
      order kettle lamp chair radio clock
      sleep 1
      echo "The link of $standby fails."
      virsh domif-setlink $standby $cable down > /dev/null
      order piano sofa camera tent guitar bicycle wedding-ring
      echo "$primary loses its power."
      virsh destroy $primary > /dev/null
      virsh domif-setlink $standby $cable up > /dev/null
- revision: b496bd2f7899ebb0
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: b572d8be62cb8ac5
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 7f4c9f9bc8da9fb8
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
    lab/exam/1..1:
      - id: orders
        title:
          ko: 주문이 계속 들어오는 동안 노드가 고립되거나 꺼집니다.
          en: A node is cut off or loses its power while orders keep coming.
        weight: 1
        expect:
          - within: 0
            survives:
              - isolate
              - power-off
            text:
              ko: 확정된 주문은 하나도 사라지지 않습니다.
              en: No confirmed order is lost.
    lab/promises: null
    files/files%2Frebuild-standby: |
      #!/bin/bash
      # Replaces this node's database with a copy of the primary's.
      set -e
      if ip -o addr | grep -qF 192.168.90.200/; then echo 'This node is the primary.' >&2; exit 1; fi
      pg_isready -h 192.168.90.200
      pcs node standby
      crm_resource --wait
      rm -rf /var/lib/pgsql/data; su - postgres -c 'pg_basebackup -h 192.168.90.200 -D /var/lib/pgsql/data'
      rm -f /var/lib/pgsql/tmp/PGSQL.lock
      pcs resource cleanup
      pcs node unstandby
      sleep 20
- revision: 096f74e3abca1db4
  releases:
    - 0.12.0
  changes:
    lab/goals/zero/checks/3..4: []
    files/files%2Frush-hour: |
      #!/bin/bash
      # Takes orders while the standby's link fails, and then cuts the primary's power.
      # An order gets a receipt only if the database has confirmed it.
      primary=node1 standby=node2
      if [ "$(psql -h 192.168.90.110 -U postgres -Atc 'SELECT pg_is_in_recovery()')" != f ]; then primary=node2 standby=node1; fi
      cable=$(virsh domiflist $standby | awk '/internal/ {print $1}')

      order() {
        for product in "$@"; do
          item=$product-$(date +%H%M%S)
          if ! timeout 2 psql -h 192.168.90.200 -U postgres shop -qc "INSERT INTO orders (item) VALUES ('$item')"; then
            echo "not confirmed: $item"
            return
          fi
          echo "confirmed: $item"
          echo $item >> /root/receipts
        done
      }

      : > /root/receipts
      order kettle lamp chair radio clock
      sleep 1
      echo "The link of $standby fails."
      virsh domif-setlink $standby $cable down > /dev/null
      order piano sofa camera tent guitar bicycle wedding-ring
      echo "$primary loses its power."
      virsh destroy $primary > /dev/null
      virsh domif-setlink $standby $cable up > /dev/null
