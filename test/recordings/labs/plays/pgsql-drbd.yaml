kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults:
  - node1# su - postgres -c "psql -c 'create table orders (id int); insert into orders values (1001)'"
  - power-off node1
show:
  - findmnt -no SOURCE /var/lib/pgsql/data
  - ss -ltn | grep -oE '(0\.0\.0\.0|127\.0\.0\.1):5432'
  - su - postgres -c "psql -Atc 'select id from orders'"
standIns:
  - name: PostgreSQL's paths
    note: Debian's `initdb` and `pg_ctl` are put where CentOS has them.
    setup: install -d -o postgres /var/lib/pgsql/data; ln -s /usr/lib/postgresql/15/bin/{initdb,pg_ctl} /usr/bin
    replace:
      postgresql-setup --initdb: su - postgres -c 'initdb /var/lib/pgsql/data'
  - name: two instances
    note: With DRBD 8.4, the agent refuses more than two instances. They are kept on the two nodes that have a copy.
    replace:
      pcs (resource create pgsql-drbd .*) --disabled: >-
        pcs cluster cib new.xml && pcs -f new.xml $1 clone-max=2 --disabled &&
        pcs -f new.xml constraint location pgsql-drbd-clone rule resource-discovery=never score=-INFINITY '#uname' gt node2.example.com &&
        pcs cluster cib-push new.xml --config
differedAtFirst: true
differs:
  reason: DRBD 8.4 joins only two nodes, and the lab's DRBD 9 joins four. The database and its row moved to node2 on the real nodes, and to node4 in the simulator.
  lines:
    - 'solved: real node1: Unpromoted: [ node2.example.com ]'
    - 'solved: real node2: Unpromoted: [ node2.example.com ]'
    - 'solved: real node3: Unpromoted: [ node2.example.com ]'
    - 'solved: real node4: Unpromoted: [ node2.example.com ]'
    - 'solved: simulated node1: Unpromoted: [ node2.example.com node3.example.com node4.example.com ]'
    - 'solved: simulated node2: Unpromoted: [ node2.example.com node3.example.com node4.example.com ]'
    - 'solved: simulated node3: Unpromoted: [ node2.example.com node3.example.com node4.example.com ]'
    - 'solved: simulated node4: Unpromoted: [ node2.example.com node3.example.com node4.example.com ]'
    - '2-power-off-node1: real node1: Promoted: [ node2.example.com ]'
    - '2-power-off-node1: real node1: Unpromoted: [ node1.example.com ]'
    - '2-power-off-node1: real node1: pgsql-fs (ocf:heartbeat:Filesystem): Started node2.example.com'
    - '2-power-off-node1: real node1: pgsql (ocf:heartbeat:pgsql): Started node2.example.com'
    - '2-power-off-node1: real node1: pgsql-vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
    - '2-power-off-node1: real node2: Promoted: [ node2.example.com ]'
    - '2-power-off-node1: real node2: Unpromoted: [ node1.example.com ]'
    - '2-power-off-node1: real node2: pgsql-fs (ocf:heartbeat:Filesystem): Started node2.example.com'
    - '2-power-off-node1: real node2: pgsql (ocf:heartbeat:pgsql): Started node2.example.com'
    - '2-power-off-node1: real node2: pgsql-vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
    - '2-power-off-node1: real node2: 192.168.90.243/24'
    - '2-power-off-node1: real node2: /dev/drbd2'
    - '2-power-off-node1: real node2: 0.0.0.0:5432'
    - '2-power-off-node1: real node2: 1001'
    - '2-power-off-node1: real node3: Promoted: [ node2.example.com ]'
    - '2-power-off-node1: real node3: Unpromoted: [ node1.example.com ]'
    - '2-power-off-node1: real node3: pgsql-fs (ocf:heartbeat:Filesystem): Started node2.example.com'
    - '2-power-off-node1: real node3: pgsql (ocf:heartbeat:pgsql): Started node2.example.com'
    - '2-power-off-node1: real node3: pgsql-vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
    - '2-power-off-node1: real node4: Promoted: [ node2.example.com ]'
    - '2-power-off-node1: real node4: Unpromoted: [ node1.example.com ]'
    - '2-power-off-node1: real node4: pgsql-fs (ocf:heartbeat:Filesystem): Started node2.example.com'
    - '2-power-off-node1: real node4: pgsql (ocf:heartbeat:pgsql): Started node2.example.com'
    - '2-power-off-node1: real node4: pgsql-vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
    - '2-power-off-node1: simulated node1: Promoted: [ node4.example.com ]'
    - '2-power-off-node1: simulated node1: Unpromoted: [ node1.example.com node2.example.com node3.example.com ]'
    - '2-power-off-node1: simulated node1: pgsql-fs (ocf:heartbeat:Filesystem): Started node4.example.com'
    - '2-power-off-node1: simulated node1: pgsql (ocf:heartbeat:pgsql): Started node4.example.com'
    - '2-power-off-node1: simulated node1: pgsql-vip (ocf:heartbeat:IPaddr2): Started node4.example.com'
    - '2-power-off-node1: simulated node2: Promoted: [ node4.example.com ]'
    - '2-power-off-node1: simulated node2: Unpromoted: [ node1.example.com node2.example.com node3.example.com ]'
    - '2-power-off-node1: simulated node2: pgsql-fs (ocf:heartbeat:Filesystem): Started node4.example.com'
    - '2-power-off-node1: simulated node2: pgsql (ocf:heartbeat:pgsql): Started node4.example.com'
    - '2-power-off-node1: simulated node2: pgsql-vip (ocf:heartbeat:IPaddr2): Started node4.example.com'
    - '2-power-off-node1: simulated node3: Promoted: [ node4.example.com ]'
    - '2-power-off-node1: simulated node3: Unpromoted: [ node1.example.com node2.example.com node3.example.com ]'
    - '2-power-off-node1: simulated node3: pgsql-fs (ocf:heartbeat:Filesystem): Started node4.example.com'
    - '2-power-off-node1: simulated node3: pgsql (ocf:heartbeat:pgsql): Started node4.example.com'
    - '2-power-off-node1: simulated node3: pgsql-vip (ocf:heartbeat:IPaddr2): Started node4.example.com'
    - '2-power-off-node1: simulated node4: Promoted: [ node4.example.com ]'
    - '2-power-off-node1: simulated node4: Unpromoted: [ node1.example.com node2.example.com node3.example.com ]'
    - '2-power-off-node1: simulated node4: pgsql-fs (ocf:heartbeat:Filesystem): Started node4.example.com'
    - '2-power-off-node1: simulated node4: pgsql (ocf:heartbeat:pgsql): Started node4.example.com'
    - '2-power-off-node1: simulated node4: pgsql-vip (ocf:heartbeat:IPaddr2): Started node4.example.com'
    - '2-power-off-node1: simulated node4: 192.168.90.243/24'
    - '2-power-off-node1: simulated node4: /dev/drbd2'
    - '2-power-off-node1: simulated node4: 0.0.0.0:5432'
    - '2-power-off-node1: simulated node4: 1001'
wrong:
  loopback-only:
    attempt: {without: listen_addresses}
    fails: database
    says: this one listens only on the loopback address
    seen:
      solved: ['pgsql .*Started', '127.0.0.1:5432']
    unseen:
      solved: ['0.0.0.0:5432']
    differs:
      reason: DRBD 8.4 joins only two nodes. Either can be promoted first, and here it was node2. In the solution's recording it was node1, as in the simulator.
      lines:
        - 'solved: real node1: Promoted: [ node2.example.com ]'
        - 'solved: real node1: Unpromoted: [ node1.example.com ]'
        - 'solved: real node1: pgsql-fs (ocf:heartbeat:Filesystem): Started node2.example.com'
        - 'solved: real node1: pgsql (ocf:heartbeat:pgsql): Started node2.example.com'
        - 'solved: real node1: pgsql-vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
        - 'solved: real node2: Promoted: [ node2.example.com ]'
        - 'solved: real node2: Unpromoted: [ node1.example.com ]'
        - 'solved: real node2: pgsql-fs (ocf:heartbeat:Filesystem): Started node2.example.com'
        - 'solved: real node2: pgsql (ocf:heartbeat:pgsql): Started node2.example.com'
        - 'solved: real node2: pgsql-vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
        - 'solved: real node2: 192.168.90.243/24'
        - 'solved: real node2: /dev/drbd2'
        - 'solved: real node2: 127.0.0.1:5432'
        - 'solved: real node3: Promoted: [ node2.example.com ]'
        - 'solved: real node3: Unpromoted: [ node1.example.com ]'
        - 'solved: real node3: pgsql-fs (ocf:heartbeat:Filesystem): Started node2.example.com'
        - 'solved: real node3: pgsql (ocf:heartbeat:pgsql): Started node2.example.com'
        - 'solved: real node3: pgsql-vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
        - 'solved: real node4: Promoted: [ node2.example.com ]'
        - 'solved: real node4: Unpromoted: [ node1.example.com ]'
        - 'solved: real node4: pgsql-fs (ocf:heartbeat:Filesystem): Started node2.example.com'
        - 'solved: real node4: pgsql (ocf:heartbeat:pgsql): Started node2.example.com'
        - 'solved: real node4: pgsql-vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
        - 'solved: simulated node1: Promoted: [ node1.example.com ]'
        - 'solved: simulated node1: Unpromoted: [ node2.example.com node3.example.com node4.example.com ]'
        - 'solved: simulated node1: pgsql-fs (ocf:heartbeat:Filesystem): Started node1.example.com'
        - 'solved: simulated node1: pgsql (ocf:heartbeat:pgsql): Started node1.example.com'
        - 'solved: simulated node1: pgsql-vip (ocf:heartbeat:IPaddr2): Started node1.example.com'
        - 'solved: simulated node1: 192.168.90.243/24'
        - 'solved: simulated node1: /dev/drbd2'
        - 'solved: simulated node1: 127.0.0.1:5432'
        - 'solved: simulated node2: Promoted: [ node1.example.com ]'
        - 'solved: simulated node2: Unpromoted: [ node2.example.com node3.example.com node4.example.com ]'
        - 'solved: simulated node2: pgsql-fs (ocf:heartbeat:Filesystem): Started node1.example.com'
        - 'solved: simulated node2: pgsql (ocf:heartbeat:pgsql): Started node1.example.com'
        - 'solved: simulated node2: pgsql-vip (ocf:heartbeat:IPaddr2): Started node1.example.com'
        - 'solved: simulated node3: Promoted: [ node1.example.com ]'
        - 'solved: simulated node3: Unpromoted: [ node2.example.com node3.example.com node4.example.com ]'
        - 'solved: simulated node3: pgsql-fs (ocf:heartbeat:Filesystem): Started node1.example.com'
        - 'solved: simulated node3: pgsql (ocf:heartbeat:pgsql): Started node1.example.com'
        - 'solved: simulated node3: pgsql-vip (ocf:heartbeat:IPaddr2): Started node1.example.com'
        - 'solved: simulated node4: Promoted: [ node1.example.com ]'
        - 'solved: simulated node4: Unpromoted: [ node2.example.com node3.example.com node4.example.com ]'
        - 'solved: simulated node4: pgsql-fs (ocf:heartbeat:Filesystem): Started node1.example.com'
        - 'solved: simulated node4: pgsql (ocf:heartbeat:pgsql): Started node1.example.com'
        - 'solved: simulated node4: pgsql-vip (ocf:heartbeat:IPaddr2): Started node1.example.com'
