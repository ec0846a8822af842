node2# lab answer count 7
node2# pcs resource update db rep_mode=sync
node2# sleep 40
node2# sed -i '/^synchronous_commit/d' /var/lib/pgsql/data/postgresql.conf
# Precaution: loads the setting now, instead of relying on a later reload.
node2# psql -h node2 -U postgres -c 'SELECT pg_reload_conf()'
node1# rebuild-standby
node2# lab answer cost waits
