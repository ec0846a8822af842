# The goal is tried with a client: a commit must not return while the standby can't receive it.
id: pg-lost-orders
title: {ko: 사라진 주문, en: The orders that vanished}
duration: 25
difficulty: advanced
world: after-replicated-db
machines: [host, node1, node2]
files:
  - {from: files/rush-hour, machine: host, to: /usr/local/bin/rush-hour, mode: '755'}
  - {from: files/rebuild-standby, machine: node1, to: /usr/local/bin/rebuild-standby, mode: '755'}
  - {from: files/rebuild-standby, machine: node2, to: /usr/local/bin/rebuild-standby, mode: '755'}

goals:
  - id: count
    text: {ko: 첫 장애에서 확정된 주문이 몇 건 사라졌습니까?, en: How many confirmed orders did the first failure lose?}
    checks:
      - answer: '7'
        otherwise: {ko: 영수증은 있는데 테이블에는 없는 주문을 셉니다., en: Count the orders that have a receipt but no row.}

  - id: pair
    text: {ko: 새 주문이 두 서버 모두에 도착합니다., en: New orders reach both servers.}
    settling: '!idle'
    checks:
      - &replicates
        probe:
          machine: host
          run: |
            sql() { psql -h 192.168.90.$1 -U postgres shop -Atc "$2"; }
            mark=check-$(date +%s%N)
            sql 200 "INSERT INTO orders (item) VALUES ('$mark')" && sleep 2 &&
              sql 110 'SELECT item FROM orders' | grep $mark && sql 120 'SELECT item FROM orders' | grep $mark
          limit: 10
        otherwise: {ko: 복사본에서 넣은 주문이 두 서버 모두에 도착하지는 않았습니다., en: An order that was placed in a copy did not reach both servers.}
      - probe: {machine: host, run: "psql -h 192.168.90.200 -U postgres shop -Atc 'SELECT item FROM orders ORDER BY id'", shows: 'kettle.*\nlamp.*\nchair.*\nradio.*\nclock'}
        otherwise: {ko: 장애에서 살아남았던 주문이 사라졌습니다., en: Orders that survived the failure are gone.}

  - id: zero
    text: {ko: 주문은 대기 서버에 도착한 뒤에만 확정됩니다., en: An order is confirmed only when the standby has it.}
    settling: '!idle'
    checks:
      - *replicates
      - probe:
          machine: host
          run: |
            sql() { timeout 2 psql -h 192.168.90.$1 -U postgres shop -Atc "$2"; }
            follower=node1; [ "$(sql 110 'SELECT pg_is_in_recovery()')" = t ] || follower=node2
            virsh suspend $follower
            sql 200 "INSERT INTO orders (item) VALUES ('check')"
          status: 124
        otherwise: {ko: 복사본에서 대기 서버를 멈췄는데도 주문이 바로 확정되었습니다., en: 'In a copy, the standby was paused, and an order was still confirmed at once.'}
      - each: &nodes [node1, node2]
        probe: {machine: $node, run: psql -h $node -U postgres -c 'SELECT pg_reload_conf()'; psql -h $node -U postgres shop -Atc 'SHOW synchronous_commit', shows: '^(on|remote_)'}
        otherwise: {ko: $node의 서버는 승격되면 대기 서버를 기다리지 않습니다., en: 'As the primary, $node would not wait for its standby.'}
      # The simulated disk loses nothing without fsync, so no trial would show this.
      - each: *nodes
        probe: {machine: $node, run: psql -h $node -U postgres -c 'SELECT pg_reload_conf()'; psql -h $node -U postgres -Atc 'SHOW fsync', shows: ^on$}
        otherwise: {ko: $node의 fsync가 꺼져 있어서 정전되면 확정된 주문도 사라질 수 있습니다., en: 'With fsync off on $node, a power cut can lose confirmed orders.'}
      - holds: parameter('pgsql', 'rep_mode') == 'sync'
        otherwise: {ko: 에이전트는 여전히 뒤처진 대기 서버도 승격합니다., en: The agent would still promote a standby that lags behind.}

  - id: cost
    text:
      ko: "동기 복제 중에 대기 서버가 멈춥니다. 그 순간 들어온 주문은 어떻게 됩니까? (fails: 실패, waits: 기다린 뒤 확정, unaffected: 영향 없음)"
      en: With synchronous replication, the standby hangs. What about an order that is placed just then?
    choices: [fails, waits, unaffected]
    checks:
      - answer: "'waits'"
        otherwise: {ko: 대기 서버를 멈추고 주문에 걸리는 시간을 재 봅니다., en: 'Pause the standby, and time an order.'}

hints:
  - goal: count
    nudge: {ko: host의 /root/receipts를 orders 테이블과 비교합니다., en: Compare /root/receipts on host with the table orders.}
    diagnosis: {ko: 영수증은 열두 장인데 행은 다섯 개였습니다., en: There were twelve receipts and five rows.}
    command: {machine: node2, type: lab answer count 7}
  - goal: pair
    each: *nodes
    when: resources('pgsql').exists(r, size(r.promoted) == 1) && runs('pgsql') != '$node'
    nudge: {ko: crm_mon -1A에서 $node의 상태를 확인합니다., en: Look at $node in crm_mon -1A.}
    diagnosis:
      ko: 이전 프라이머리의 데이터는 현재 프라이머리의 새 사본으로 교체해야 합니다.
      en: An old primary's data must be replaced by a fresh copy from the current one.
    command: {machine: $node, type: rebuild-standby}
  - goal: pair
    when: resources('pgsql').exists(r, size(r.machines) > 0 && size(r.promoted) == 0)
    nudge: {ko: pcs status에 Promoted인 노드가 있습니까?, en: Does pcs status show a promoted node?}
    diagnosis: {ko: 재시작한 데이터베이스는 모니터가 몇 번 실행된 뒤에 승격됩니다. 그때까지 기다립니다., en: A restarted database is promoted only after a few monitors. Wait for that.}
    command: {machine: node2, type: sleep 40}
  - goal: zero
    when: parameter('pgsql', 'rep_mode') != 'sync'
    nudge: {ko: pcs resource config에서 rep_mode를 확인합니다., en: Check rep_mode in pcs resource config.}
    diagnosis:
      ko: rep_mode를 바꾸면 데이터베이스가 다시 시작됩니다. 잠금 파일이 남지 않도록 대기 서버부터 중지합니다.
      en: Changing rep_mode restarts the database. Stop the standby first, so that no lock file is left.
    command:
      machine: node2
      type: |-
        pcs node standby fact(runs('pgsql') == 'node1' ? 'node2' : 'node1'); sleep 10
        pcs resource update resource(pgsql) rep_mode=sync
        pcs resource cleanup; sleep 40
        pcs node unstandby --all; sleep 20
  - goal: zero
    nudge: {ko: 두 서버에서 SHOW synchronous_commit을 실행합니다., en: Run SHOW synchronous_commit on both servers.}
    diagnosis: {ko: local이면 동기 대기 서버가 있어도 기다리지 않습니다., en: "With local, a commit doesn't wait even for a synchronous standby."}
    command:
      machine: node2
      type: for n in node1 node2; do psql -h $n -U postgres -c 'ALTER SYSTEM SET synchronous_commit = on' -c 'ALTER SYSTEM SET fsync = on' -c 'SELECT pg_reload_conf()'; done
  - goal: cost
    nudge: {ko: 커밋은 누구의 응답을 기다립니까?, en: Whose answer does a commit need?}
    diagnosis: {ko: 에이전트가 대기 서버를 포기할 때까지 모든 커밋이 기다립니다., en: Every commit waits until the agent gives up on the standby.}
    command: {machine: node2, type: lab answer cost waits}

  - goal: [standby, power, weaknesses]
    each: [node1, node2]
    when: file('$node', '/var/lib/pgsql/data/postgresql.auto.conf').matches(r'(?m)^synchronous_standby_names\W+[\w*]')
    nudge: {ko: $node의 postgresql.auto.conf를 읽어 봅니다., en: Read postgresql.auto.conf on $node.}
    diagnosis:
      ko: 직접 설정한 synchronous_standby_names 때문에 스탠바이가 없어도 커밋이 계속 기다립니다.
      en: Your own synchronous_standby_names keeps commits waiting even when the standby is gone.
    command:
      machine: $node
      type: psql -h $node -U postgres -c 'ALTER SYSTEM RESET synchronous_standby_names' -c 'SELECT pg_reload_conf()'
  - goal: [standby, power, blackout]
    nudge: {ko: 커밋이 스탠바이를 기다릴지는 누가 정합니까?, en: Who decides whether a commit waits for the standby?}
    diagnosis:
      ko: 에이전트가 정해야 하므로, 두 서버의 파일에서 synchronous_로 시작하는 설정을 확인합니다.
      en: The agent must, so check the synchronous_ settings in both servers' files.
    command: {machine: node2, type: crm_mon -1A}

# The agent's lock file rightly keeps a primary that died from starting again. The promises allow for that.
tolerated: [lost-at-boot, crash-not-recovered]

exam:
  - id: standby
    title: {ko: 대기 서버가 중지됩니다., en: The standby is stopped.}
    weight: 1
    do: [{run: {machine: runs(pgsql), command: 'pcs node standby $(crm_node -n | tr 12 21)'}}]
    expect:
      - within: 90
        probe: {machine: host, run: psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) VALUES ('next')", limit: 10}
        text: {ko: 새 주문을 받습니다., en: New orders are accepted.}

promises:
  - id: power
    weight: 4
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    keepsWrites: 192.168.90.200
    under: [power-off, kill, split, isolate]
    within: 90
  - id: blackout
    served: 192.168.90.200
    keepsGoals: [pair, zero]
    under: [restart]

symptoms:
  - {at: start, machine: host, run: "psql -h 192.168.90.200 -U postgres shop -Atc 'SELECT item FROM orders' > /tmp/rows; grep -cvxFf /tmp/rows /root/receipts", shows: '^7$'}
