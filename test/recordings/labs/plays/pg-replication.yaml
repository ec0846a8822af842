nodes: [node1, node2]
checkAfter: [node1# sleep 40, node2# sleep 60]
faults:
  - node1# psql -h 192.168.90.200 -U postgres shop -c "INSERT INTO orders (item) VALUES ('kept')"
  - power-off node2
show:
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT pg_is_in_recovery()' | sed 's/^t/standby/; s/^f/primary/'
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT sync_state FROM pg_stat_replication'
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT item FROM orders ORDER BY item' | sed 's/-[0-9]*$//' | xargs -r echo orders
