about: "`postgresql.conf` and `pg_hba.conf`."
nodes: [node1]
files:
  /root/postgresql.conf: |
    listen_addresses = '*'
    port = 5432
    max_connections = 20
    wal_keep_size = 160
  /root/pg_hba.conf: |
    local all all trust
    host all all 192.168.90.0/24 trust
setup: |
  node1$ systemctl stop pcsd pcsd-ruby; install -d -o postgres /srv/pg /run/postgresql; su - postgres -c '/usr/lib/postgresql/15/bin/initdb -N /srv/pg'
before: |
  node1$ cp /root/*.conf /srv/pg; rm -f /tmp/log
reset: |
  node1$ su - postgres -c '/usr/lib/postgresql/15/bin/pg_ctl -D /srv/pg stop'
looks:
  start:
    on: node1
    run: su - postgres -c '/usr/lib/postgresql/15/bin/pg_ctl -D /srv/pg -l /tmp/log start'
    read: {status: {status: true}}
  reload: {on: node1, run: "su - postgres -c '/usr/lib/postgresql/15/bin/pg_ctl -D /srv/pg reload'; sleep 1"}
  client: {on: node1, run: "/usr/lib/postgresql/15/bin/psql -w -h 192.168.90.110 -U postgres -Atc 'show wal_keep_size' 2>&1 | head -1"}
  log:
    on: node1
    run: grep -vE 'starting Post|listening on|database system|checkpoint' /tmp/log
    read:
      messages: {match: '(?:LOG|FATAL|WARNING): +(.*)'}
rows:
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /srv/pg/{postgresql,pg_hba}.conf
    looks: [start, client, log]
  addresses-commented:
    steps: |
      node1$ sed -i '1s/^/#/' /srv/pg/postgresql.conf
    looks: [start, client, log]
  addresses-unquoted:
    steps: |
      node1$ sed -i "s/'//g" /srv/pg/postgresql.conf
    looks: [start, client, log]
  addresses-double-quotes:
    steps: |
      node1$ sed -i "s/'/\"/g" /srv/pg/postgresql.conf
    looks: [start, client, log]
  addresses-open-quote:
    steps: |
      node1$ sed -i "s/'\$//" /srv/pg/postgresql.conf
    looks: [start, client, log]
  addresses-singular:
    steps: |
      node1$ sed -i 's/addresses/address/' /srv/pg/postgresql.conf
    looks: [start, client, log]
  address-unquoted:
    steps: |
      node1$ sed -i "s/'.'/192.168.90.110/" /srv/pg/postgresql.conf
    looks: [start, client, log]
  address-absent:
    steps: |
      node1$ sed -i 's/\*/192.168.90.200/' /srv/pg/postgresql.conf
    looks: [start, client, log]
  address-with-prefix:
    steps: |
      node1$ sed -i 's/\*/192.168.90.0\/24/' /srv/pg/postgresql.conf
    looks: [start, client, log]
  addresses-one-absent:
    steps: |
      node1$ sed -i 's/\*/192.168.90.200, 192.168.90.110/' /srv/pg/postgresql.conf
    looks: [start, client, log]
  addresses-twice:
    steps: |
      node1$ echo "listen_addresses = 'localhost'" >> /srv/pg/postgresql.conf
    looks: [start, client, log]
  semicolon:
    steps: |
      node1$ sed -i 's/5432/&;/' /srv/pg/postgresql.conf
    looks: [start, client, log]
  no-equals:
    steps: |
      node1$ sed -i 's/ = / /' /srv/pg/postgresql.conf
    looks: [start, client, log]
  unit-lower-case:
    steps: |
      node1$ sed -i 's/160/160mb/' /srv/pg/postgresql.conf
    looks: [start, client, log]
  unit-with-space:
    steps: |
      node1$ sed -i 's/160/160 MB/' /srv/pg/postgresql.conf
    looks: [start, client, log]
  removed-setting:
    steps: |
      node1$ sed -i 's/wal_keep_size/wal_keep_segments/' /srv/pg/postgresql.conf
    looks: [start, client, log]
  out-of-range:
    steps: |
      node1$ sed -i 's/= 20/= 0/' /srv/pg/postgresql.conf
    looks: [start, client, log]
  boolean-unknown:
    steps: |
      node1$ echo 'hot_standby = enabled' >> /srv/pg/postgresql.conf
    looks: [start, client, log]
  choice-unknown:
    steps: |
      node1$ echo 'synchronous_commit = sync' >> /srv/pg/postgresql.conf
    looks: [start, client, log]
  senders-without-wal:
    steps: |
      node1$ echo 'wal_level = minimal' >> /srv/pg/postgresql.conf
    looks: [start, client, log]
  addresses-reloaded:
    steps: |
      node1$ su - postgres -c '/usr/lib/postgresql/15/bin/pg_ctl -D /srv/pg -l /tmp/log start'
      node1$ sed -i 's/\*/localhost/; s/160/320/' /srv/pg/postgresql.conf
    looks: [reload, client, log]
  mistake-reloaded:
    steps: |
      node1$ su - postgres -c '/usr/lib/postgresql/15/bin/pg_ctl -D /srv/pg -l /tmp/log start'
      node1$ sed -i 's/port/prot/; s/160/320/' /srv/pg/postgresql.conf
    looks: [reload, client, log]
  hba-without-prefix:
    steps: |
      node1$ sed -i 's/0.24/110/' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-bad-prefix:
    steps: |
      node1$ sed -i 's/24/33/' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-netmask:
    steps: |
      node1$ sed -i 's/.24/ 255.255.255.0/' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-wildcard:
    steps: |
      node1$ sed -i 's/0.24/*/' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-method-missing:
    steps: |
      node1$ sed -i '2s/ trust//' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-method-misspelt:
    steps: |
      node1$ sed -i '2s/trust/trusted/' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-user-missing:
    steps: |
      node1$ sed -i '2s/all all/all/' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-type-misspelt:
    steps: |
      node1$ sed -i 's/host/hosts/' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-local-with-address:
    steps: |
      node1$ sed -i 's/host/local/' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-peer-over-network:
    steps: |
      node1$ sed -i '2s/trust/peer/' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-only-replication:
    steps: |
      node1$ sed -i '2s/all/replication/' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-rejected-first:
    steps: |
      node1$ sed -i '1a host all all 0.0.0.0/0 reject' /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-empty:
    steps: |
      node1$ : > /srv/pg/pg_hba.conf
    looks: [start, client, log]
  hba-mistake-reloaded:
    steps: |
      node1$ su - postgres -c '/usr/lib/postgresql/15/bin/pg_ctl -D /srv/pg -l /tmp/log start'
      node1$ sed -i '2s/trust/rejected/' /srv/pg/pg_hba.conf
    looks: [reload, client, log]
