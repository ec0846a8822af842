- says: synchronously
  replace:
    rep_mode=sync: rep_mode=async
  fails: synchronous

- says: keep its orders
  append: host# psql -h 192.168.90.200 -U postgres shop -c "DELETE FROM orders WHERE item = 'lamp'"
  fails: managed

- says: Have the agent pgsql manage both servers
  append: node1# systemctl enable postgresql
  fails: managed

- says: Fail over to node2
  without: [stonith fence, pg_ctl status]
  fails: failover

- says: Bring node1 back as its standby
  without: pg_ctl status
  fails: back
