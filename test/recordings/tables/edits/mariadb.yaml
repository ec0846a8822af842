about: An option file of MariaDB.
nodes: [node1]
files:
  /root/log: |
    journalctl -o cat -n 120 -t edit "$@" | tac | sed '/^EDIT/,$d' | tac
  /root/good: |
    [mysqld]
    bind-address=192.168.90.110
setup: |
  node1$ systemctl stop pcsd pcsd-ruby
  simulated: node1$ apt-get install -y mariadb-server; systemctl stop mariadb
before: |
  node1$ rm -f /etc/mysql/mariadb.conf.d/*cluster*; cp /root/good /etc/mysql/mariadb.conf.d/90-cluster.cnf; logger -t edit EDIT
reset: |
  node1$ systemctl stop mariadb; systemctl reset-failed
looks:
  start: {on: node1, run: systemctl start mariadb, read: {status: {status: true}}}
  reload: {on: node1, run: systemctl reload mariadb}
  socket: {on: node1, run: ss -ltn, read: {address: {match: '\S+:330\d'}}}
  log:
    on: node1
    run: bash /root/log -t mariadbd | grep -iE 'error|ignored' | head -4
    read:
      errors: {match: '(?:\[ERROR\] |error: |Warning: )(.*)'}
rows:
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  group-missing:
    steps: |
      node1$ sed -i '1d' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  group-misspelt:
    steps: |
      node1$ sed -i 's/mysqld/mysqlb/' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  group-of-client:
    steps: |
      node1$ sed -i 's/mysqld/mysql/' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  group-open:
    steps: |
      node1$ sed -i 's/]//' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  underscore-and-spaces:
    steps: |
      node1$ sed -i 's/-address=/_address = /' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  option-misspelt:
    steps: |
      node1$ sed -i 's/address/adress/' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  no-equals:
    steps: |
      node1$ sed -i 's/=/ /' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  semicolon:
    steps: |
      node1$ sed -i '2s/$/;/' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  quoted:
    steps: |
      node1$ sed -i 's/=\(.*\)/="\1" # the service/' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  address-absent:
    steps: |
      node1$ sed -i 's/110/210/' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  address-with-port:
    steps: |
      node1$ sed -i 's/110/110:3306/' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  port-word:
    steps: |
      node1$ echo port=mysql >> /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  datadir-absent:
    steps: |
      node1$ echo datadir=/srv/mysql >> /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  wrong-suffix:
    steps: |
      node1$ mv /etc/mysql/mariadb.conf.d/90-cluster.cnf /etc/mysql/mariadb.conf.d/90-cluster.conf
    looks: [start, socket, log]
  read-too-early:
    steps: |
      node1$ mv /etc/mysql/mariadb.conf.d/90-cluster.cnf /etc/mysql/mariadb.conf.d/10-cluster.cnf
    looks: [start, socket, log]
  world-writable:
    steps: |
      node1$ chmod 666 /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [start, socket, log]
  reloaded:
    steps: |
      node1$ systemctl start mariadb
      node1$ sed -i 's/192.168.90.110/0.0.0.0/' /etc/mysql/mariadb.conf.d/90-cluster.cnf
    looks: [reload, socket]
