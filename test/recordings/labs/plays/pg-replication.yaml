nodes: [node1, node2]
checkAfter: [node1# sleep 40, node2# sleep 60]
solutionFailed: true
differedAtFirst: true
caveat: On Debian 12 the real agent doesn't start without the stand-in *pgsql*. The simulator lacks those two bugs, and the chapter and the lab warn of both.
faults:
  - node1# psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) VALUES ('kept')"
  - power-off node2
show:
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT pg_is_in_recovery()' | sed 's/^t/standby/; s/^f/primary/'
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT sync_state FROM pg_stat_replication'
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT item FROM orders ORDER BY item' | sed 's/-[0-9]*$//' | xargs -r echo orders
wrong:
  asynchronous:
    faults:
      - 'fault# {kind: link, network: internal, from: node1, to: node2, cut: true}'
      - node2# timeout 2 psql -h node2 -U postgres shop -c "INSERT INTO orders (item) VALUES ('confirmed')"
      - 'fault# {kind: power, machine: node2, action: off}'
      - 'fault# {kind: heal}'
      - wait# 90
      - look
    fails: synchronous
    says: the primary confirms a commit without waiting for the standby, and a failover can lose confirmed orders
    seen:
      look-6: ['node1: primary', 'node1: orders ']
    unseen:
      look-6: ['^failed', 'node1: orders .*confirmed']
