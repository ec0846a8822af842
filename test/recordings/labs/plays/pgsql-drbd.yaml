kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults:
  - node1# su - postgres -c "psql -c 'create table orders (id int); insert into orders values (1001)'"
  - power-off node1
show:
  - findmnt -no SOURCE /var/lib/pgsql/data
  - ss -ltn | grep -oE '(0\.0\.0\.0|127\.0\.0\.1):5432'
  - su - postgres -c "psql -Atc 'select id from orders'"
standIns:
  - name: PostgreSQL's paths
    note: Debian's `initdb` and `pg_ctl` are put where CentOS has them.
    setup: install -d -o postgres /var/lib/pgsql/data; ln -s /usr/lib/postgresql/15/bin/{initdb,pg_ctl} /usr/bin
    replace:
      postgresql-setup --initdb: su - postgres -c 'initdb /var/lib/pgsql/data'
  - name: two instances
    note: With DRBD 8.4, the agent refuses more than two instances. They are kept on the two nodes that have a copy.
    replace:
      pcs (resource create pgsql-drbd .*) --disabled: >-
        pcs cluster cib new.xml && pcs -f new.xml $1 clone-max=2 --disabled &&
        pcs -f new.xml constraint location pgsql-drbd-clone rule resource-discovery=never score=-INFINITY '#uname' gt node2.example.com &&
        pcs cluster cib-push new.xml --config
wrong:
  loopback-only:
    attempt: {without: listen_addresses}
    fails: database
    says: this one listens only on the loopback address
