node1# lab answer diverged 3
node1# su - postgres -c "pg_ctl start -D data -o '-c listen_addresses='"
node1# su - postgres -c "psql shop -Atc 'SELECT item FROM orders WHERE id > 5000' > /tmp/rescued"
node1# su - postgres -c "pg_ctl stop -D data"
node1# for item in $(cat /tmp/rescued); do psql -h node2 -U postgres shop -c "INSERT INTO orders (item) VALUES ('$item')"; done
node1# su - postgres -c "pg_rewind -D /var/lib/pgsql/data --source-server='host=node2 user=postgres'"
node1# rm -f /var/lib/pgsql/tmp/PGSQL.lock
node1# pcs cluster start --wait
node1# sleep 20
node1# pcs property set stonith-enabled=true
