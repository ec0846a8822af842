# The exercise on page 274 of the 2025 edition.
id: apache-2025
title:
  ko: 두 노드에서 실행하는 Apache
  en: Apache on two of the nodes
duration: 30
subject: cluster
difficulty: intermediate
tools: course
world: after-volume-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # The exercise leaves node2 without Apache.
  - {weakness: software-missing, on: [node2]}
  - {weakness: port-closed, on: [node2]}
  - {weakness: leftover-ban, on: [node2]}
  - {weakness: fail-count, on: [node2]}
  - {weakness: takeover-forbidden, on: [node2]}
  - {weakness: takeover-fails, on: [node2]}

goals:
  - id: volume
    text:
      ko: vg_ha_lvm에 /dev/sdd와 논리 볼륨 lv_ha_httpd가 있습니다.
      en: vg_ha_lvm has /dev/sdd and the logical volume lv_ha_httpd.
    checks:
      - each: [node1, node2, node3]
        holds: lvm('$node').vgs.vg_ha_lvm.pvs.exists(pv, pv.startsWith('/dev/sdd'))
        otherwise:
          ko: $node에서 본 vg_ha_lvm에 /dev/sdd가 없습니다.
          en: $node doesn't find /dev/sdd in vg_ha_lvm.
      - holds: has(lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_httpd)
        otherwise:
          ko: vg_ha_lvm에 lv_ha_httpd가 없습니다.
          en: vg_ha_lvm has no lv_ha_httpd.

  - id: mounted
    text:
      ko: httpd_group이 lv_ha_httpd를 마운트합니다.
      en: httpd_group mounts lv_ha_httpd.
    settling: '!idle'
    checks:
      - running: httpd_group
      - holds: file(runs('httpd_group'), '/proc/mounts').contains('lv_ha_httpd ')
        otherwise:
          ko: httpd_group이 실행 중인 노드에 lv_ha_httpd가 마운트되어 있지 않습니다.
          en: lv_ha_httpd is not mounted where httpd_group runs.
      - reviewed: [storage-not-ordered, storage-not-colocated]
      - holds: resources('Filesystem').exists(r, 'httpd_group' in r.parents)
        otherwise:
          ko: 마운트 리소스가 httpd_group에 없습니다.
          en: The mount is not in httpd_group.

  - id: page
    text:
      ko: 192.168.90.254의 페이지에 Hello Apache가 나옵니다.
      en: The page at 192.168.90.254 says Hello Apache.
    settling: '!idle'
    checks:
      - running: httpd_group ip=192.168.90.254
      - running: heartbeat:apache|systemd:httpd|service:httpd|httpd.service
      - servedAt: {address: 'http://192.168.90.254/', from: node4, shows: Hello Apache}
      - holds: resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service').exists(r, 'httpd_group' in r.parents)
        otherwise:
          ko: 웹 서버가 httpd_group에 없습니다.
          en: The web server is not in httpd_group.
      - holds: >-
          httpd(runs('httpd_group'), parameter('heartbeat:apache', 'configfile')).documentRoots.exists(root,
          resources('Filesystem').exists(r, 'httpd_group' in r.parents && inside(root, r.parameters.directory)))
        otherwise:
          ko: Apache의 문서 루트가 볼륨에 있지 않습니다.
          en: Apache's document root is not on the volume.

  - id: nodes
    text:
      ko: 사이트는 node1과 node3에서만 실행될 수 있습니다.
      en: The site can run on node1 and node3, and nowhere else.
    settling: '!idle'
    checks:
      - running: httpd_group ip=192.168.90.254
      - takesOver: {resource: httpd_group, on: [node1, node3], only: true}

  - id: existing
    text:
      ko: 기존 볼륨이 데이터와 함께 /home/lvm_directory에 마운트되어 있습니다.
      en: The existing volume is mounted on /home/lvm_directory, with its data.
    settling: '!idle'
    guard: true
    checks:
      - running: Filesystem directory=/home/lvm_directory
      - holds: file(runs('Filesystem directory=/home/lvm_directory'), '/home/lvm_directory/notes.txt') != ''
        otherwise:
          ko: 기존 볼륨의 notes.txt가 사라졌습니다.
          en: notes.txt is gone from the existing volume.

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
    # With served, the test would force the site onto node2, where the task doesn't install Apache.
    title:
      ko: 어느 노드의 전원이 꺼져도 페이지가 복구됩니다.
      en: The page returns whichever node loses power.
    succeeds: node4# curl -fsSm 3 192.168.90.254 | grep 'Hello Apache'
    keepsGoals: [page]
    under: [power-off]
