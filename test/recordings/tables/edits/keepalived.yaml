about: "`keepalived.conf` on the node that should hold the address, beside a peer whose file is right."
nodes: [node1, node2]
files:
  /root/log: |
    journalctl -o cat -n 120 -t edit "$@" | tac | sed '/^EDIT/,$d' | tac
  /root/good: |
    global_defs {
      script_user root
      enable_script_security
    }
    vrrp_script check {
      script "/usr/bin/test -e /etc/hosts"
      interval 1
    }
    vrrp_instance web {
      state BACKUP
      interface eth1
      virtual_router_id 51
      priority 150
      advert_int 1
      virtual_ipaddress {
        192.168.90.200/24
      }
      track_script {
        check
      }
    }
setup: |
  node1,node2$ systemctl stop pcsd pcsd-ruby; cp /root/good /etc/keepalived/keepalived.conf
  node2$ sed -i s/150/100/ /etc/keepalived/keepalived.conf; systemctl start keepalived; sleep 5
before: |
  node1$ logger -t edit EDIT
reset: |
  node1$ systemctl stop keepalived; cp /root/good /etc/keepalived/keepalived.conf; systemctl reset-failed; sleep 1
looks:
  check: {on: node1, run: keepalived -t}
  start: {on: node1, run: systemctl start keepalived, limit: 10, read: {status: {status: true}}}
  # It keeps the next look clear of a takeover that needs a little more than 6 s.
  pause: {on: node1, wait: 3, run: systemctl is-active keepalived}
  reload: {on: node1, run: systemctl reload keepalived}
  address:
    on: node1,node2
    wait: 6
    run: systemctl is-active keepalived; ip -o -4 address show eth1
    read:
      runs: {has: '^active'}
      addresses: {match: 'inet (\S+\.2\d\d/\d+)'}
  log:
    on: node1
    run: bash /root/log -t Keepalived -t Keepalived_vrrp
    read:
      line: {match: 'Line \d+\) .*'}
      state: {match: 'Entering (MASTER|FAULT) STATE'}
rows:
  unchanged:
    steps: |
      node1$ true
    looks: [check, start, address, log]
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  last-brace-missing:
    steps: |
      node1$ sed -i '$d' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  inner-brace-missing:
    steps: |
      node1$ sed -i '17d' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  brace-extra:
    steps: |
      node1$ sed -i '14a }' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  brace-without-space:
    steps: |
      node1$ sed -i 's/ {/{/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  brace-on-next-line:
    steps: |
      node1$ sed -i 's/web {/web\n{/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  semicolons:
    steps: |
      node1$ sed -i 's/priority 150/&;/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  equals:
    steps: |
      node1$ sed -i 's/priority/priority =/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  instance-misspelt:
    steps: |
      node1$ sed -i 's/vrrp_instance/vrrp_instanse/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  priority-misspelt:
    steps: |
      node1$ sed -i 's/priority/priorty/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  priority-too-high:
    steps: |
      node1$ sed -i 's/150/300/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  priority-twice:
    steps: |
      node1$ sed -i '/priority/a priority 50' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  state-lower-case:
    steps: |
      node1$ sed -i 's/BACKUP/master/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  interface-absent:
    steps: |
      node1$ sed -i 's/eth1/ens33/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  interface-missing:
    steps: |
      node1$ sed -i '/interface/d' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  router-id-missing:
    steps: |
      node1$ sed -i '/router_id/d' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  router-id-too-high:
    steps: |
      node1$ sed -i 's/51/256/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  router-id-differs:
    steps: |
      node1$ sed -i 's/51/52/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  interval-differs:
    steps: |
      node1$ sed -i 's/advert_int 1/advert_int 1.5/' /etc/keepalived/keepalived.conf
    looks: [check, start, pause, address, log]
  address-differs:
    steps: |
      node1$ sed -i 's/200/201/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  address-invalid:
    steps: |
      node1$ sed -i 's/200/300/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  address-without-prefix:
    steps: |
      node1$ sed -i 's/200.24/200/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  address-on-one-line:
    steps: |
      node1$ sed -i '15,17c virtual_ipaddress { 192.168.90.200/24 }' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  password-on-one:
    steps: |
      node1$ sed -i '/advert_int/a authentication {\nauth_type PASS\nauth_pass secret\n}' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  script-unquoted:
    steps: |
      node1$ sed -i 's/"//g' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  script-open-quote:
    steps: |
      node1$ sed -i 's/hosts"/hosts/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
    differs:
      check/node1/output: "not simulated: the real one crashes"
      start/node1/status: "not simulated: the real one crashes"
      address/node1/runs: "not simulated: the real one crashes"
      address/node1/addresses: "not simulated: the real one crashes"
      address/node2/addresses: "not simulated: the real one crashes"
      log/node1/line: "not simulated: the real one crashes"
      log/node1/state: "not simulated: the real one crashes"
  script-absent:
    steps: |
      node1$ sed -i 's/bin.test/bin\/tset/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
    differs:
      check/node1/output: "not simulated: the mistyped name is a real program, tset"
  script-in-other-folder:
    steps: |
      node1$ sed -i 's/usr.bin/usr\/local\/bin/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  script-name-differs:
    steps: |
      node1$ sed -i 's/^    check/    chk/' /etc/keepalived/keepalived.conf
    looks: [check, start, address, log]
  priority-not-reloaded:
    steps: |
      node1$ systemctl start keepalived; sleep 5
      node1$ sed -i 's/150/50/' /etc/keepalived/keepalived.conf
    looks: [address]
  mistake-reloaded:
    steps: |
      node1$ systemctl start keepalived; sleep 5
      node1$ sed -i 's/eth1/ens33/' /etc/keepalived/keepalived.conf
    looks: [reload, address, log]
