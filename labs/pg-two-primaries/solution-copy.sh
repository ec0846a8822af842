# The rows get numbers of their own, and node1 a whole new copy.
node1# lab answer diverged 3
node2# psql -h node2 -U postgres shop -c "INSERT INTO orders VALUES (9103, 'camera'), (9102, 'tent'), (9101, 'piano')"
node1# rm -rf /var/lib/pgsql/data
node1# su - postgres -c 'pg_basebackup -h 192.168.90.200 -D /var/lib/pgsql/data'
node1# rm -f /var/lib/pgsql/tmp/PGSQL.lock
node1# pcs cluster start --wait
node1# sleep 20
node1# pcs property unset stonith-enabled
