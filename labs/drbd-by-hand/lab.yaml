# The exercise on page 134 of the 2025 edition.
id: drbd-by-hand
title:
  ko: DRBD 직접 구성하기
  en: DRBD by hand
duration: 30
subject: storage
difficulty: intermediate
tools: course
world: ready
topology:
  machines:
    - {name: node1, number: 110}
    - {name: node2, number: 120}
  disks:
    - {name: sdb, size: 1G, machines: [node1]}
    - {name: sdb, size: 1G, machines: [node2]}
machines: [node1, node2]
# DRBD connects as long as either node admits the other.
exempt: [--permanent]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # Page 124 opens 805 ports.
  - firewall-open

goals:
  - id: mirror
    text:
      ko: 두 노드의 DRBD가 연결되어 있고 두 사본 모두 UpToDate 상태입니다.
      en: DRBD connects the two nodes, and both copies are UpToDate.
    latched: true
    checks:
      - each: &nodes [node1, node2]
        holds: size(machines.$node.drbd.replicating) > 0
        otherwise:
          ko: $node에 연결과 동기화가 끝난 DRBD 리소스가 없습니다.
          en: $node has no DRBD resource that is connected and in sync.

  - id: copy
    text:
      ko: node2에 마운트한 미러에 파일이 보입니다.
      en: The mirror is mounted on node2, and shows a file.
    latched: true
    checks:
      - holds: file('node2', '/proc/mounts').contains('/dev/drbd')
        otherwise:
          ko: node2에 DRBD 장치가 마운트되어 있지 않습니다.
          en: No DRBD device is mounted on node2.
      - probe:
          machine: node2
          run: find $(grep ^/dev/drbd /proc/mounts | cut -d ' ' -f 2) -type f
          shows: /
        otherwise:
          ko: 미러에 파일이 없습니다.
          en: The mirror holds no file.
      - probe: {machine: node1, run: dmesg | cat - /var/log/messages, shows: '\(drbd\d+\): [Mm]ount'}
        otherwise:
          ko: node1의 로그에 미러를 마운트한 기록이 없습니다. 파일은 node1에서 씁니다.
          en: node1's log shows no mount of the mirror. Write the file on node1.

  - id: removed
    text:
      ko: 확인을 마친 미러를 두 노드에서 내렸습니다.
      en: After the check, the mirror is down on both nodes.
    checks:
      - &checked
        holds: reached('mirror') && reached('copy')
        otherwise:
          ko: 먼저 미러를 동기화하고 node2에서 파일을 확인하십시오.
          en: First let the mirror synchronize, and find the file on node2.
      - &down
        each: *nodes
        probe: {machine: $node, run: '! lsblk -rno NAME | grep ^drbd[0-9]'}
        otherwise:
          ko: $node에 DRBD 장치가 남아 있습니다.
          en: $node still has a DRBD device.

  # Page 134 is content with unloading the module, although page 126 has enabled the service.
  - id: stays-down
    text:
      ko: 재부팅해도 미러가 다시 올라오지 않습니다.
      en: A reboot doesn't bring the mirror back.
    level: extended
    checks:
      - *checked
      - *down
      - each: *nodes
        probe: {machine: $node, run: '! systemctl is-enabled drbd || ! drbdadm dump all | grep ^resource'}
        otherwise:
          ko: $node에 미러의 설정이 남아 있고 drbd 서비스가 부팅할 때 시작됩니다.
          en: $node still has the mirror's configuration, and starts the service drbd at boot.
