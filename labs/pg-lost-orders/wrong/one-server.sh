# The next primary confirms early again.
node2# lab answer count 7
node2# pcs resource update db rep_mode=sync
node2# sleep 40
node2# sed -i '/^synchronous_commit/d' /var/lib/pgsql/data/postgresql.conf
node2# psql -h node2 -U postgres -c 'SELECT pg_reload_conf()'
node1# rebuild-standby
node2# lab answer cost waits
node1# psql -h node1 -U postgres -c 'ALTER SYSTEM SET synchronous_commit = local' -c 'SELECT pg_reload_conf()'
