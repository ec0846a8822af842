kernels: true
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
      nmcli connection modify eth0 -ipv4.addresses (\S+);.*: ip address del $1 dev eth1
      10\.1\.0\.1(\d): 10.0.0.1$10
# The lab's disasters. Each checkpoint is named after its tile.
epilogue: |
  # The customers begin.
  !require node3 systemd-run bash /root/order
  !sleep 5

  # node1 serves.
  !fault node1 pkill -KILL -x apache2
  !sleep 5
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !rest node1,node2 200
  !checkpoint web-crash.node1 node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !fault node1 pkill -KILL -x postgres
  !sleep 5
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !rest node1,node2 200
  !checkpoint db-crash.node1 node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !fault node1 pkill -STOP -x apache2
  !sleep 5
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !rest node1,node2 200
  !checkpoint web-hang.node1 node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # Failing to stop Apache may have cost node1 its role.
  !sleep 5
  !waitfor node1 200 sleep 3; grep -q 'Connected.*UpToDate/UpToDate' /proc/drbd
  !rest node1,node2 200
  !require node2 crm_resource -r shop --locate -Q | grep -q node1 || { pcs resource move shop node1 && sleep 5; }
  !require node3 bash /root/audit

  # Each of these faults hands the shop to the other node.
  !poweroff node1
  !sleep 5
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !waitfor node1 200 sleep 3; grep -q 'Connected.*UpToDate/UpToDate' /proc/drbd
  !rest node1,node2 200
  !checkpoint power-cut.node1 node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !freeze node2
  !sleep 5
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !waitfor node1 200 sleep 3; grep -q 'Connected.*UpToDate/UpToDate' /proc/drbd
  !rest node1,node2 200
  !checkpoint freeze.node2 node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !mains node1 off
  !sleep 5
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !mains node1 on
  !waitfor node1 200 sleep 3; grep -q 'Connected.*UpToDate/UpToDate' /proc/drbd
  !rest node1,node2 200
  !checkpoint dead-bmc.node1 node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !silence bmc2
  !freeze node2
  !sleep 5
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !repair
  !waitfor node1 200 sleep 3; grep -q 'Connected.*UpToDate/UpToDate' /proc/drbd
  !rest node1,node2 200
  !checkpoint dead-bmc.frozen-node2 node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # The fence devices are reached over the front network too.
  !partition node1|node2,node3
  !drop ip saddr 10.0.0.110
  !sleep 5
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !repair
  !waitfor node1 200 sleep 3; grep -q 'Connected.*UpToDate/UpToDate' /proc/drbd
  !rest node1,node2 200
  !checkpoint cut-cable.front-node1 node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # node2 serves alone for a while, and then loses its power.
  !partition eth0:node1|node2
  !sleep 5
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !sleep 15
  !checkpoint cut-cable.back-switch node1,node2,node3 bash /root/probe.sh; bash /root/audit
  !mains node2 off
  !sleep 70
  !repair
  !require node3 touch /root/since
  !mains node2 on
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !waitfor node1 200 sleep 3; grep -q 'Connected.*UpToDate/UpToDate' /proc/drbd
  !rest node1,node2 200
  !checkpoint stale-copy.later node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # The same, but the power goes before DRBD has noticed the cut.
  !partition eth0:node1|node2
  !sleep 4
  !mains node2 off
  !sleep 70
  !repair
  !require node3 touch /root/since
  !mains node2 on
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !waitfor node1 200 sleep 3; grep -q 'Connected.*UpToDate/UpToDate' /proc/drbd
  !rest node1,node2 200
  !checkpoint stale-copy.sudden node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # The room goes dark.
  !poweroff node1,node2
  !sleep 10
  !require node3 touch /root/since
  !boot node1,node2
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !waitfor node1 200 sleep 3; grep -q 'Connected.*UpToDate/UpToDate' /proc/drbd
  !rest node1,node2 200
  !checkpoint dark-room.both node1,node2,node3 bash /root/probe.sh; bash /root/audit

  # DRBD's fault injection fails every request to the Primary's disk.
  !all node1,node2 cd /sys/module/drbd/parameters; ! grep -q ro:Primary /proc/drbd || { echo 127 > enable_faults; echo 100 > fault_rate; }
  !sleep 45
  !waitfor node3 150 sleep 2; test $(($(date +%s) - $(stat -c %Y /root/receipts))) -lt 2
  !rest node1,node2 200
  !checkpoint dead-disk.primary node1,node2,node3 bash /root/probe.sh; bash /root/audit
wrong:
  no-mirror-fencing:
    attempt: {without: [fencing resource-and-stonith, fence_apc, stonith level]}
    fails: stale-copy
    says: '?'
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
