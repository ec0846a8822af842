# Both copies have as many rows and the same keys, so only their contents show what diverged.
id: pg-two-primaries
title: {ko: 주 서버가 둘, en: Two primaries}
duration: 30
difficulty: advanced
world: after-replicated-db
machines: [node1, node2, host]

goals:
  - id: diverged
    text: {ko: node1만 받은 주문은 몇 건입니까?, en: How many orders did only node1 receive?}
    checks:
      - answer: '3'
        otherwise: {ko: 행의 개수나 번호가 아니라 내용을 비교합니다., en: 'Compare the contents of the rows, not their count or numbers.'}

  - id: rescue
    text: {ko: 양쪽이 받은 모든 주문이 주 서버에 한 번씩 있습니다., en: 'The primary has every order of both sides, once each.'}
    settling: '!idle'
    checks:
      - probe:
          machine: host
          run: |
            rows=$(psql -h 192.168.90.200 -U postgres shop -Atc 'SELECT item FROM orders')
            for product in kettle lamp chair toothbrush sofa radio piano tent camera; do
              [ $(echo "$rows" | grep -cx $product) = 1 ] || exit 1
            done
        otherwise: {ko: 192.168.90.200에서 조회하면 빠졌거나 중복된 주문이 있습니다., en: 'At 192.168.90.200, an order is missing or appears twice.'}

  - id: pair
    text: {ko: 새 주문이 다시 두 서버 모두에 도착합니다., en: New orders reach both servers again.}
    settling: '!idle'
    checks:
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

  - id: prevent
    text: {ko: 클러스터가 새 주 서버를 승격하기 전에 예전 주 서버를 멈출 수 있습니다., en: The cluster can stop an old primary before it promotes a new one.}
    checks:
      - fenceable: all

hints:
  - goal: diverged
    nudge: {ko: node1의 서버를 네트워크 없이 시작하고 두 테이블을 비교합니다., en: 'Start the server of node1 without the network, and compare the two tables.'}
    diagnosis: {ko: 5001번부터 5003번까지는 양쪽에서 서로 다른 주문입니다., en: The numbers 5001 to 5003 are different orders on the two sides.}
    command: {machine: node1, type: lab answer diverged 3}
  - goal: rescue
    when: >-
      resources('pgsql').exists(r, 'node1' in r.promoted) && file('node1', '/var/lib/pgsql/data/postmaster.pid') != ''
      && !machines.node1.listening.exists(s, s.endsWith(':5432'))
    nudge: {ko: pcs status에서 어느 노드가 Promoted입니까?, en: Which node does pcs status show as promoted?}
    diagnosis:
      ko: node1에서 직접 시작한 서버를 클러스터가 주 서버로 삼았습니다. node1을 중지하고, node2의 사본이 최신이라고 알려 줍니다.
      en: The cluster has taken the server that you started by hand on node1 for the primary. Stop node1, and declare node2's copy the latest.
    command: {machine: node2, type: pcs cluster stop node1 --force; pcs node attribute node2 db-data-status=LATEST; pcs resource cleanup; sleep 40}
  - goal: rescue
    nudge: {ko: 번호는 이미 쓰였습니다. 품목만 옮깁니다., en: The numbers are taken. Carry over only the items.}
    diagnosis:
      ko: node1에만 있던 piano와 tent, camera를 새 번호로 추가하고, 중복된 행은 삭제합니다.
      en: Add node1's piano, tent and camera under new numbers, and delete duplicate rows.
    command:
      machine: host
      type: |-
        for item in toothbrush sofa radio piano tent camera; do psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) SELECT '$item' WHERE NOT EXISTS (SELECT 1 FROM orders WHERE item = '$item')"; done
        psql -h 192.168.90.200 -U postgres shop -c 'DELETE FROM orders WHERE id NOT IN (SELECT min(id) FROM orders GROUP BY item)'
  - goal: pair
    each: [node1, node2]
    when: resources('pgsql').exists(r, size(r.promoted) == 1) && runs('pgsql') != '$node'
    nudge: {ko: 두 노드에서 pg_controldata의 타임라인을 비교합니다., en: Compare the timelines in pg_controldata on the two nodes.}
    diagnosis:
      ko: 갈라진 사본은 따라갈 수 없으므로, 행을 먼저 구한 뒤 이 명령으로 데이터를 교체합니다.
      en: "A diverged copy can't follow, so rescue its rows first: this replaces its data."
    command:
      machine: $node
      type: |-
        pcs cluster stop --force
        su - postgres -c 'pg_ctl stop -D /var/lib/pgsql/data'
        su - postgres -c 'pg_ctl status -D data; [[ $? = [34] ]] &&
          pg_basebackup -h 192.168.90.200 -D fresh &&
          rm -rf data && mv fresh data && rm -f tmp/PGSQL.lock'
        pcs cluster start --wait
        sleep 20

  - goal: prevent
    when: same(option('stonith-enabled'), 'false') && size(machines.node2.cluster.online) == 2
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 끊기기만 한 프라이머리를 아무도 중지하지 않습니다.
      en: While stonith-enabled is false, nothing stops a primary that is only cut off.
    command: {machine: node2, type: pcs property set stonith-enabled=true}
  - goal: prevent
    nudge: {ko: 어느 장치가 어느 노드를 펜싱합니까?, en: Which device fences which node?}
    diagnosis:
      ko: 노드마다 활성화된 장치가 있어야 하고, 그 장치의 주소와 계정, 노드 이름이 맞아야 합니다.
      en: Every node needs an enabled device with the right address, login and node name.
    command: {machine: node2, type: pcs stonith config}
  - goal: [power, blackout]
    nudge: {ko: 다른 노드가 넘겨받으려면 무엇이 필요합니까?, en: What does another node need in order to take over?}
    diagnosis:
      ko: 이전 프라이머리가 펜싱되고, 스탠바이가 STREAMING|SYNC여야 합니다.
      en: The old primary must be fenced, and the standby must be STREAMING|SYNC.
    command: {machine: node2, type: crm_mon -1A}

# The agent's lock file rightly keeps a primary that died from starting again. The promises allow for that.
tolerated: [lost-at-boot, crash-not-recovered]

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
    keepsGoals: [rescue, pair, prevent]
    under: [restart]

symptoms:
  - {at: start, machine: host, run: "psql -h 192.168.90.200 -U postgres shop -Atc 'SELECT item FROM orders WHERE id = 5001'", shows: toothbrush}
