nodes: [node1, node2]
faults: [exam standby]
references: {runs(pgsql): node2}
show:
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT pg_is_in_recovery()' | sed 's/^t/standby/; s/^f/primary/'
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT sync_state FROM pg_stat_replication'
  - psql -h $(hostname -s) -U postgres shop -Atc 'SELECT item FROM orders ORDER BY item' | sed 's/-[0-9]*$//' | xargs -r echo orders
standIns:
  - name: rush hour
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
