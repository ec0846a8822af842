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

heartbeat:mysql:
  limit: The recorder's nodes have no MariaDB.
  states:
    program missing: {}
