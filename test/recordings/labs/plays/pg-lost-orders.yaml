nodes: [node1, node2]
differedAtFirst: true
# The fenced node must have returned before the start.
patience: 30
faults: [exam standby]
references: {runs(pgsql): node2}
show:
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT pg_is_in_recovery()' | sed 's/^t/standby/; s/^f/primary/'
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT sync_state FROM pg_stat_replication'
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT item FROM orders ORDER BY item' | sed 's/-[0-9]*$//' | xargs -r echo orders
standIns:
  - &rushHour
    name: rush hour
    note: The script `rush-hour` runs on the client, whose `virsh` asks the rig to pull the cable and cut the power.
    setup: |
      install /dev/stdin /usr/local/bin/virsh <<'VIRSH'
      #!/bin/bash
      case $1 in
        domiflist) echo eth1 internal;;
        domif-setlink) echo $4 $2 | nc 10.0.0.1 7400;;
        destroy) echo off $2 | nc 10.0.0.1 7400;;
      esac
      VIRSH
    replace:
      '^host# (install .*rush-hour|rush-hour$)': node5# $1
wrong:
  local-commit:
    attempt: {without: synchronous_commit}
    standIns:
      - *rushHour
      - name: slow promotion
        note: The script waits for the restarted primary's address, which took the rig longer than the solution's 40 s.
        replace:
          '^node2# sleep 40$': $&; timeout 120 sh -c 'until pg_isready -h 192.168.90.200; do sleep 3; done'
    faults:
      - 'fault# {kind: link, network: internal, from: node1, to: node2, cut: true}'
      - node2# timeout 2 psql -h node2 -U postgres shop -c "INSERT INTO orders (item) VALUES ('confirmed')"
      - 'fault# {kind: power, machine: node2, action: off}'
      - 'fault# {kind: heal}'
      - wait# 90
      - look
    differedAtFirst: true
    fails: zero
    says: here it still lets the primary confirm alone
    seen:
      look-6: ['node1: primary', 'node1: orders ']
    unseen:
      look-6: ['^failed', 'node1: orders .*confirmed']
