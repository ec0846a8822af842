nodes: [node1, node2]
faults: [split node1]
show:
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT pg_is_in_recovery()' | sed 's/^t/standby/; s/^f/primary/'
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT sync_state FROM pg_stat_replication'
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT item FROM orders ORDER BY item' | sed 's/-[0-9]*$//' | xargs -r echo orders
standIns:
  - name: standby in sync
    note: The start waits until the standby is synchronous, which took more than its 40 s on a busy computer.
    replace:
      rm db.xml; sleep 40$: $&; until crm_mon -1A | grep -q 'STREAMING|SYNC'; do sleep 3; done
  - name: server log
    note: A server that is started by hand logs to a file, as on CentOS. The recorder would wait for the end of its output.
    replace:
      pg_ctl start -D data: $& -l server.log
wrong:
  unfenced:
    attempt: {without: stonith-enabled}
    faults: [split node1]
    fails: prevent
    says: nothing stops a primary that is only cut off, and the other is promoted beside it
    seen:
      1-split-node1: ['node1: primary', 'node2: primary']
