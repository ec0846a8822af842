# How the drills of earlier releases differ from today's. Their stored work is recognised by these definitions, and replayed
# on their starts. The newest comes first. Each entry changes the one above it, in the notation of src/lab/format/changes.ts:
#   causes   the files of causes/
#   scripts  the lines of the files of bases/
#   lab      the generated lab.yaml, before {{names}} are filled in; only for the hash that results name
- release: 1.4.0
  edition: 7
  lab: {format: 2, grading: 12, enforcesLabels: true}
  causes:
    fcontext-rule/enforcesLabels: true
    moved-page-label/enforcesLabels: true
    permissive-node/enforcesLabels: true

- release: 1.0.0
  edition: 6
  lab: {grading: 11}

- release: 0.13.0
  edition: 5
  lab: {grading: null, tolerated: null}

- release: 0.12.2
  edition: 4
  causes:
    pgsql-lock-file/cure/0/type: >-
      a# su - postgres -c 'pg_basebackup -h {{b}} -D copy && rm -r data && mv copy data && rm tmp/PGSQL.lock' && pcs resource cleanup
      {{server}} && sleep 30

- release: 0.8.1
  edition: 3
  lab:
    exam/*/noWorse/strict: null

- release: 0.7.0
  edition: 3
  causes:
    anti-colocation/setup: |
      a# pcs resource create backup ocf:pacemaker:Dummy --disabled meta priority=10; pcs constraint location backup prefers {{b}}=200
      a# pcs resource enable backup --wait; pcs constraint colocation add {{group}} with backup -10 id=away-from-backup

- release: 0.4.0
  edition: 1
  lab:
    goals/service/weight: null
    goals/2..3: []
  scripts:
    drbd/11..12: []
    gfs2/8..9:
      - a# mount {{device}} /mnt && echo {{record}} > /mnt/records.txt && umount /mnt
  causes:
    anti-colocation/change: |
      a# pcs resource create backup ocf:pacemaker:Dummy --disabled meta priority=10; pcs constraint location backup prefers {{b}}=200; pcs resource enable backup --wait
      a# pcs constraint colocation add {{group}} with backup -INFINITY id=away-from-backup
    anti-colocation/resources: null
    anti-colocation/setup: null
    disabled-dependency/resources: null
    disabled-dependency/setup: null
    disabled-dependency/change: a# pcs resource create licence ocf:pacemaker:Dummy --wait; pcs constraint order licence then {{group}}
    enabled-outside/setup: null
    enabled-outside/change: b# pcs resource meta {{server}} multiple-active=block
    fence-network-down/breaks/1..2: []
    nfs-utils-missing/needs: null
    no-capacity/change: a# pcs node utilization {{a}} memory=8; pcs node utilization {{b}} memory=2; pcs resource utilization {{server}} memory=4; pcs property set placement-strategy=utilization
    no-capacity/setup: null
    old-config-version/setup: null
    old-config-version/change: |
      nodes# sed -i 's/^totem {/totem {\n    config_version: 4/' /etc/corosync/corosync.conf
      a# corosync-cfgtool -R
    opt-in-cluster/setup: null
    opt-in-cluster/change: a# pcs constraint delete location-{{group}}-{{a}}-50 location-{{group}}-{{b}}-25
    package-missing/needs: null
    ping-attribute/resources: null
    ping-attribute/setup: null
    ping-attribute/incident/do: a# pcs constraint location {{group}} rule constraint-id=needs-uplink score=-INFINITY not_defined pingd or pingd lt 1
    ping-attribute/change: a# pcs resource create gateway ocf:pacemaker:ping host_list={{public}}.1 name=uplink op monitor interval=60s clone --wait
    red-health/setup: null
    red-health/change: a# pcs property set node-health-strategy=migrate-on-red
    stop-timeout/change: |
      nodes# mkdir -p /etc/systemd/system/httpd.service.d; printf '[Service]\nExecStop=/usr/bin/sleep 20\n' > /etc/systemd/system/httpd.service.d/drain.conf; systemctl daemon-reload
      a# pcs resource update {{server}} op stop timeout=10s
    stop-timeout/setup: null
