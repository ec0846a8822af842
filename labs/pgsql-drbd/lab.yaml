# The exercise on page 317 of the 2025 edition.
id: pgsql-drbd
title:
  ko: DRBD 위의 PostgreSQL
  en: PostgreSQL on DRBD
duration: 50
subject: storage
difficulty: advanced
tools: course
world: ready
topology:
  machines:
    - {name: node1, number: 110}
    - {name: node2, number: 120}
    - {name: node3, number: 130}
    - {name: node4, number: 140}
  disks:
    - {name: sdb, size: 2G}
    - {name: sdc, size: 2G}
    - {name: sdd, size: 2G, machines: [node1]}
    - {name: sdd, size: 2G, machines: [node2]}
    - {name: sdd, size: 2G, machines: [node3]}
    - {name: sdd, size: 2G, machines: [node4]}
machines: [node1, node2, node3, node4, host]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # The slides give DRBD no fencing policy.
  - drbd-unprotected
  # Two copies are enough.
  - takeover-forbidden
  - leftover-ban

goals:
  - id: mirror
    text:
      ko: DRBD 미러가 연결되어 있고 모든 사본이 UpToDate 상태입니다.
      en: A DRBD mirror is connected, and all its copies are UpToDate.
    # It is taken down before the cluster gets it. The next goal checks it again.
    latched: true
    checks:
      - &replicating
        holds: size(machines.filter(m, size(machines[m].drbd.replicating) > 0)) >= 2
        otherwise:
          ko: 연결과 동기화가 끝난 DRBD 리소스가 없습니다.
          en: No DRBD resource is connected and in sync.
      - each: [node1, node2, node3, node4]
        probe: {machine: $node, run: '! lsblk -rno NAME /dev/sdb /dev/sdc | grep ^drbd[0-9]'}
        otherwise:
          ko: $node의 사본이 /dev/sdd가 아닌 공유 디스크에 있습니다.
          en: $node's copy is on a shared disk, not on /dev/sdd.

  - id: mounted
    text:
      ko: 클러스터가 미러를 승격한 뒤 /var/lib/pgsql/data에 마운트합니다.
      en: The cluster promotes the mirror, and then mounts it on /var/lib/pgsql/data.
    settling: '!idle'
    checks:
      - running: linbit:drbd
      - *replicating
      - running: &mount Filesystem directory=/var/lib/pgsql/data
      - holds: file(runs('Filesystem directory=/var/lib/pgsql/data'), '/proc/mounts').matches('/dev/drbd[^ ]+ /var/lib/pgsql/data ')
        otherwise:
          ko: /var/lib/pgsql/data에 마운트된 장치가 DRBD가 아닙니다.
          en: The device on /var/lib/pgsql/data is not DRBD.
      - reviewed: [storage-not-ordered, storage-not-colocated]

  - id: database
    text:
      ko: PostgreSQL이 192.168.90.243에서 접속을 받습니다.
      en: PostgreSQL accepts connections at 192.168.90.243.
    settling: '!idle'
    checks:
      - running: &server heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
      - startsBefore: [*mount, *server]
      - servedAt: {address: '192.168.90.243:5432', from: host}
      - reachable: *server
      - startsBefore: [*server, IPaddr2|IPaddr ip=192.168.90.243]

  - id: safe
    text:
      ko: 펜싱과 쿼럼이 계속 데이터를 보호합니다.
      en: Fencing and quorum still protect the data.
    guard: true
    checks:
      - reviewed: [fencing-disabled, quorum-ignored, no-fence-device]

  - id: review
    text:
      ko: 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the configuration.
    settling: '!idle'
    level: extended
    guard: true
    checks:
      - reviewed: all

promises:
  - id: power
    served: 192.168.90.243
    keepsWrites: 192.168.90.243
    under: [power-off]
