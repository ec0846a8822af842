# A stricter level, set with SQL.
node2# lab answer count 7
node2# lab answer cost waits
node2# psql -h node2 -U postgres -c "ALTER SYSTEM SET synchronous_commit = 'remote_apply'"
node2# pcs resource update db rep_mode=sync
node2# sleep 40
node1# rebuild-standby
