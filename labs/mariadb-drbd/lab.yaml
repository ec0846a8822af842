# The exercise on page 330 of the 2025 edition.
id: mariadb-drbd
title:
  ko: "MariaDB: DRBD에서 LVM으로"
  en: "MariaDB: from DRBD to LVM"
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
  # The exercise doesn't mention autoactivation.
  - volume-autoactivation
  # The mirror is not used in the end.
  - drbd-unprotected
  - drbd-disconnected

goals:
  - id: mirror
    text:
      ko: DRBD 미러가 연결되어 있고 모든 사본이 UpToDate 상태입니다.
      en: A DRBD mirror is connected, and all its copies are UpToDate.
    latched: true
    checks:
      - holds: size(machines.filter(m, size(machines[m].drbd.replicating) > 0)) >= 2
        otherwise:
          ko: 연결과 동기화가 끝난 DRBD 리소스가 없습니다.
          en: No DRBD resource is connected and in sync.
      - each: [node1, node2, node3, node4]
        probe: {machine: $node, run: '! lsblk -rno NAME /dev/sdb /dev/sdc | grep ^drbd[0-9]'}
        otherwise:
          ko: $node의 사본이 /dev/sdd가 아닌 공유 디스크에 있습니다.
          en: $node's copy is on a shared disk, not on /dev/sdd.

  - id: service
    text:
      ko: 클러스터가 가상 IP로 MariaDB를 제공합니다.
      en: The cluster serves MariaDB at a virtual IP.
    settling: '!idle'
    checks:
      - state:
          node1-4: {package mariadb-server: true}
      - running: &server systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql
      - reachable: *server
      - works: *server

  - id: volume
    text:
      ko: MariaDB의 /var/lib/mysql이 클러스터가 관리하는 LVM 볼륨에 있습니다.
      en: MariaDB's /var/lib/mysql is on an LVM volume that the cluster manages.
    settling: '!idle'
    checks:
      - running: &mount Filesystem directory=/var/lib/mysql
      - holds: file(runs('Filesystem directory=/var/lib/mysql'), '/proc/mounts').matches('/dev/mapper/[^ ]+ /var/lib/mysql ')
        otherwise:
          ko: /var/lib/mysql에 마운트된 장치가 논리 볼륨이 아닙니다.
          en: The device on /var/lib/mysql is not a logical volume.
      # Other services may have volume groups too.
      - holds: resources('LVM-activate').exists(r, waitsFor('Filesystem directory=/var/lib/mysql', r.id))
        otherwise:
          ko: 마운트보다 먼저 시작하는 LVM-activate 리소스가 없습니다.
          en: No LVM-activate resource starts before the mount.
      - startsBefore: [*mount, *server]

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
    title:
      ko: 어느 노드의 전원이 꺼져도 MariaDB가 데이터와 함께 복구됩니다.
      en: MariaDB returns with its data whichever node loses power.
    served: *server
    keepsWrites: *server
    under: [power-off]
