heartbeat:pgsql:
  timeout: 15
  parameters:
    pgctl: /usr/lib/postgresql/15/bin/pg_ctl
    pgdata: /srv/db
    logfile: /tmp/db.log
  setup: |
    install -d -o postgres -g postgres -m 700 /srv/db
    su - postgres -c '/usr/lib/postgresql/15/bin/initdb -D /srv/db'
    cp -a /srv/db/postgresql.conf /srv/db/pg_hba.conf /root
  left: >-
    pgrep -x postgres > /dev/null && echo server; test -e /srv/db/postmaster.pid && echo pid file;
    pgrep -x tail > /dev/null && echo bystander
  reset: |
    systemctl stop postgresql@15-main; pkill -9 -x postgres; pkill -9 -x tail; sleep 0.5
    rm -f /srv/db/postmaster.pid /run/postgresql/.s.*; chmod 700 /srv/db; cp -a /root/*.conf /srv/db
  states:
    stopped: {}
    running: { started: true }
    dead: { started: true, run: pkill -9 -x postgres; sleep 1 }
    frozen: { started: true, run: pkill -STOP -x postgres }
    pid file removed: { started: true, run: rm /srv/db/postmaster.pid }
    pid of another process: { run: 'nohup tail -f /dev/null 2>&1 & echo $! > /srv/db/postmaster.pid; chown postgres /srv/db/postmaster.pid' }
    port taken:
      run: echo 'server { listen 5432; }' > /etc/nginx/conf.d/port.conf; systemctl start nginx
      undo: systemctl stop nginx
    program missing: { parameters: { pgctl: null } }
    program removed: { started: true, changed: { pgctl: /usr/bin/none } }
    client missing: { started: true, changed: { psql: /usr/bin/none } }
    data directory missing: { parameters: { pgdata: /srv/none } }
    data directory open to all: { run: chmod 777 /srv/db }
    configuration removed: { started: true, hide: [/srv/db/postgresql.conf] }
    syntax error: { run: echo 'nonsense = 1' >> /srv/db/postgresql.conf }
    log directory missing: { parameters: { logfile: /nowhere/db.log } }
    unknown user: { parameters: { pgdba: nosuchuser } }
    wrong port: { started: true, changed: { pgport: 5433 } }
    unknown database: { started: true, changed: { pgdb: none } }
    wrong query: { started: true, changed: { monitor_sql: select * from none; } }
    monitor user without a password: { started: true, changed: { monitor_user: watcher } }
    started by hand: { run: "su - postgres -c '/usr/lib/postgresql/15/bin/pg_ctl -D /srv/db -l /tmp/db.log -w start'" }
    started by hand on another port: { run: "su - postgres -c '/usr/lib/postgresql/15/bin/pg_ctl -D /srv/db -l /tmp/db.log -o \"-p 5433\" -w start'" }
    another port in the configuration: { run: echo 'port = 5433' >> /srv/db/postgresql.conf }
    # A race. In another recording, the agent saw the pid file of its dying server, asked the other one, and succeeded.
    the distribution's server runs: { run: systemctl start postgresql@15-main }
    local connections need a password: { run: echo 'local all all scram-sha-256' > /srv/db/pg_hba.conf }
    local connections rejected while running:
      started: true
      run: echo 'local all all reject' > /srv/db/pg_hba.conf; kill -HUP $(head -1 /srv/db/postmaster.pid); sleep 1
    only peers, asked over TCP: { run: echo 'local all all peer' > /srv/db/pg_hba.conf, parameters: { pghost: 127.0.0.1 } }
    unknown monitor user: { started: true, changed: { monitor_user: watcher, monitor_password: secret } }
    data directory of root: { run: chown root /srv/db, undo: chown postgres /srv/db }
    log file of root: { run: touch /tmp/root.log; chmod 600 /tmp/root.log, parameters: { logfile: /tmp/root.log }, undo: rm /tmp/root.log }
    another port asked: { parameters: { pgport: 5433 } }

heartbeat:mysql:
  timeout: 40
  parameters: { log: /run/mysqld/error.log }
  setup: |
    test -e /usr/sbin/mariadbd || apt-get install -y mariadb-server
    systemctl start mariadb
    mysql -e "CREATE DATABASE shop; CREATE TABLE shop.items (id INT); CREATE USER watcher@localhost IDENTIFIED BY 'secret'"
    mysql -e "GRANT SELECT ON shop.* TO watcher@localhost"
    systemctl stop mariadb
  left: pgrep -x mariadbd > /dev/null && echo server
  reset: |
    systemctl stop mariadb; pkill -x mariadbd; while pgrep -x mariadbd; do sleep 0.3; done; systemctl reset-failed
    chown mysql /var/lib/mysql; chmod 755 /var/lib/mysql
  states:
    stopped: {}
    running: { started: true }
    program missing: { parameters: { binary: /usr/bin/none } }
    started by systemd: { run: systemctl start mariadb }
    started by systemd, with another pid file: { run: systemctl start mariadb, parameters: { pid: /run/mysqld/own.pid } }
    log directory missing: { parameters: { log: null } }
    data directory of root: { run: chown root /var/lib/mysql }
    root asks: { started: true, changed: { OCF_CHECK_LEVEL: 10 } }
    an account asks:
      started: true
      changed: &watcher { OCF_CHECK_LEVEL: 10, test_user: watcher, test_passwd: secret, test_table: shop.items }
    wrong password: { started: true, changed: { <<: *watcher, test_passwd: wrong } }
    wrong password at the start: { parameters: { <<: *watcher, test_passwd: wrong, OCF_CHECK_LEVEL: null } }
    table not granted: { started: true, changed: { <<: *watcher, test_table: null } }
