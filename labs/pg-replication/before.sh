# Only the cluster and its fencing remain. The database is one ordinary server on node1.
node1# pcs resource disable vip db-clone; crm_resource --wait; pcs resource delete vip; pcs resource delete db-clone
node1# for n in node1 node2; do crm_attribute -N $n -l forever -n db-data-status -D; for a in db-status master-db; do crm_attribute -N $n -l reboot -n $a -D; done; done
node1-2# rm -rf /var/lib/pgsql/data/* /var/lib/pgsql/tmp
node1# postgresql-setup --initdb; printf "listen_addresses = '*'\nwal_log_hints = on\nwal_keep_size = 160\nwal_sender_timeout = 10s\nwal_receiver_timeout = 10s\n" >> /var/lib/pgsql/data/postgresql.conf
node1# echo 'host all all 192.168.90.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf; systemctl enable --now postgresql
node1# su - postgres -c "createdb shop; psql shop -c 'CREATE TABLE orders (id serial PRIMARY KEY, item text)'"
node1# psql -h node1 -U postgres shop -c "INSERT INTO orders (item) VALUES ('kettle'), ('lamp'), ('piano')"
