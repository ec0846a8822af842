kernels: true
solutionFailed: true
differedAtFirst: true
nodes: [node1, node2, node3]
show:
  - drbdadm dstate r0
  - curl -sm 5 192.168.90.200 | grep -E '^(The shop|100)'
standIns:
  - name: shop
    note: >-
      node3 is the customer, and node4 is not started. The network `back` is the power controller's, and `ip` stands in for `nmcli`.
      Debian's PostgreSQL gets the paths and the unit that it has on CentOS.
    setup: |
      rm /var/www/html/index.html /etc/init.d/postgresql; install -d -m 700 -o postgres /var/lib/pgsql/data
      printf '%s\n' [Service] Type=notify User=postgres KillMode=mixed KillSignal=SIGINT \
        'ExecStart=/usr/lib/postgresql/15/bin/postgres -D /var/lib/pgsql/data' [Install] WantedBy=multi-user.target > /etc/systemd/system/postgresql.service
      hostname ${HOSTNAME%%.*}; install -Dm 644 <(printf '[Service]\nExecStartPost=hostname %s\n' ${HOSTNAME%%.*}) /etc/systemd/system/addresses.service.d/name.conf
      cat > /root/order <<'ORDER'
      cd /root; touch since
      for ((n = 1; ; n++)); do
        if curl -fsm 3 -d item=order-$n 192.168.90.200 | grep -q 'Thank you'; then
          echo $((EPOCHSECONDS - $(stat -c %Y since))) >> waits; echo order-$n >> receipts; echo > since
        fi
        sleep 1
      done
      ORDER
      cat > /root/audit <<'AUDIT'
      cd /root; test -e receipts || exit 0
      cp receipts confirmed
      if curl -fsm 20 -o listed 192.168.90.200; then echo "orders lost: $(grep -cvxFf listed confirmed) of $(wc -l < confirmed)"; fi
      echo "longest wait: $(sort -n waits | tail -1)"; rm waits
      AUDIT
    replace:
      '^world# ready$': "!kernels {booted}\n!rack"
      node\{1\.\.4\}: node{1,2}
      node\{2\.\.4\}: node2
      '^node3# (pcs|systemctl|firewall-cmd) .*': ''
      '; restorecon .*': ''
      '^host# for item': 'node3# for item'
      postgresql-setup --initdb: su - postgres -c '/usr/lib/postgresql/15/bin/initdb -A peer /var/lib/pgsql/data'
      (createuser|-O|runuser -u) apache: $1 www-data
      nmcli connection modify eth0 \+ipv4.addresses (\S+);.*: ip address add $1 dev eth1
      nmcli connection modify eth0 -ipv4.addresses (\S+): ip address del $1 dev eth1
      '^node1# nmcli connection up eth0$': ''
      10\.1\.0\.1(\d): 10.0.0.1$10
# The lab's disasters. Each checkpoint is named after its tile.
epilogue: |
  # Each fault is meant for the node that serves or for the other, and a rebooted node may win the shop back.
  !all node1,node2 echo 'grep -q ro:Primary /proc/drbd || { pcs node standby $1 --wait; pcs node unstandby $1 --wait; until bash /root/is-mirrored; do :; done; grep -q ro:Primary /proc/drbd; }' > /root/take-over
  !all node1,node2 echo 'sleep 3; grep -q Connected.*UpToDate/UpToDate /proc/drbd' > /root/is-mirrored; sync
  !require node3 echo 'sleep 2; test $((EPOCHSECONDS - $(stat -c %Y /root/receipts))) -lt 2' > /root/is-open
  !require node3 systemd-run bash /root/order

  # A server fails.
  !require node1 bash /root/take-over node2
  node3$ sleep 5; bash /root/audit
  !fault node1 pkill -KILL -x apache2
  !sleep 5
  !waitfor node3 150 bash /root/is-open
  !rest node1,node2 200
  !checkpoint web-crash.serving node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !fault node1 pkill -KILL -x postgres
  !sleep 5
  !waitfor node3 150 bash /root/is-open
  !rest node1,node2 200
  !checkpoint db-crash.serving node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !fault node1 pkill -STOP -x apache2
  !sleep 5
  !waitfor node3 150 bash /root/is-open
  !rest node1,node2 200
  !checkpoint web-hang.serving node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # The node that serves fails.
  !require node1 bash /root/take-over node2
  node3$ sleep 5; bash /root/audit
  !poweroff node1
  !sleep 5
  !waitfor node3 150 bash /root/is-open
  !waitfor node1 200 bash /root/is-mirrored
  !rest node1,node2 200
  !checkpoint power-cut.serving node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !require node2 bash /root/take-over node1
  node3$ sleep 5; bash /root/audit
  !freeze node2
  !sleep 5
  !waitfor node3 150 bash /root/is-open
  !waitfor node1 200 bash /root/is-mirrored
  !rest node1,node2 200
  !checkpoint freeze.serving node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !require node1 bash /root/take-over node2
  node3$ sleep 5; bash /root/audit
  !mains node1 off
  !sleep 5
  !waitfor node3 150 bash /root/is-open
  !mains node1 on
  !waitfor node1 200 bash /root/is-mirrored
  !rest node1,node2 200
  !checkpoint dead-bmc.serving node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !require node2 bash /root/take-over node1
  node3$ sleep 5; bash /root/audit
  !silence bmc2
  !freeze node2
  !sleep 5
  !waitfor node3 150 bash /root/is-open
  !repair
  !waitfor node1 200 bash /root/is-mirrored
  !rest node1,node2 200
  !checkpoint dead-bmc.frozen node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # The other node fails.
  !require node2 bash /root/take-over node1
  node3$ sleep 5; bash /root/audit
  !poweroff node1
  !sleep 30
  !waitfor node3 150 bash /root/is-open
  !waitfor node1 200 bash /root/is-mirrored
  !rest node1,node2 200
  !checkpoint power-cut.standby node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !require node2 bash /root/take-over node1
  node3$ sleep 5; bash /root/audit
  !freeze node1
  !sleep 30
  !waitfor node3 150 bash /root/is-open
  !waitfor node1 200 bash /root/is-mirrored
  !rest node1,node2 200
  !checkpoint freeze.standby node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # The fence devices are reached over the front network too.
  !require node2 bash /root/take-over node1
  node3$ sleep 5; bash /root/audit
  !drop ip saddr 10.0.0.120
  !partition node2|node1,node3
  !sleep 5
  !waitfor node3 150 bash /root/is-open
  !repair
  !waitfor node1 200 bash /root/is-mirrored
  !rest node1,node2 200
  !checkpoint cut-cable.front node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # node1 serves alone for a while, and then loses its power.
  !require node1 bash /root/take-over node2
  node3$ sleep 5; bash /root/audit
  !partition eth0:node1|node2
  !sleep 5
  !waitfor node3 150 bash /root/is-open
  !sleep 15
  !checkpoint cut-cable.back-switch node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !mains node1 off
  !sleep 90
  !checkpoint stale-copy-waits node1,node2,node3 bash /root/probe.sh
  !repair
  !require node3 touch /root/since
  !mains node1 on
  !waitfor node3 150 bash /root/is-open
  !waitfor node1 200 bash /root/is-mirrored
  !rest node1,node2 200
  !checkpoint stale-copy.later node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # The same, but the power goes before DRBD has noticed the cut.
  !require node1 bash /root/take-over node2
  node3$ sleep 5; bash /root/audit
  !partition eth0:node1|node2
  !sleep 4
  !mains node1 off
  !sleep 90
  !repair
  !require node3 touch /root/since
  !mains node1 on
  !waitfor node3 150 bash /root/is-open
  !waitfor node1 200 bash /root/is-mirrored
  !rest node1,node2 200
  !checkpoint stale-copy.sudden node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # The room goes dark.
  !poweroff node1,node2
  !sleep 10
  !require node3 touch /root/since
  !boot node1,node2
  !waitfor node3 150 bash /root/is-open
  !waitfor node1 200 bash /root/is-mirrored
  !rest node1,node2 200
  !checkpoint dark-room.both node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # DRBD's fault injection fails every request to the Primary's disk.
  !all node1,node2 cd /sys/module/drbd/parameters; ! grep -q ro:Primary /proc/drbd || { echo 127 > enable_faults; echo 100 > fault_rate; }
  !sleep 45
  !waitfor node3 150 bash /root/is-open
  !rest node1,node2 200
  !checkpoint dead-disk.serving node1,node2,node3 bash /root/probe.sh; bash /root/audit
wrong:
  no-mirror-fencing:
    attempt: {without: [fencing resource-and-stonith, fence_apc, stonith level]}
    fails: stale-copy
    says: orders that it had confirmed
    seen: {stale-copy.later: ['node3: orders lost: [1-9]']}
    epilogue: |
      # The customers begin.
      !require node3 systemd-run bash /root/order
      !sleep 5

      # node1 serves alone for a while, and then loses its power. Its BMC still answers.
      !partition eth0:node1|node2
      !sleep 5
      !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
      !sleep 20
      !checkpoint cut-cable.back-switch node1,node2,node3 bash /root/probe.sh; bash /root/audit
      !poweroff node1
      !sleep 5
      !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
      !rest node1,node2 200
      !checkpoint stale-copy.later node1,node2,node3 bash /root/probe.sh; bash /root/audit
