# The exercise on page 292 of the 2025 edition.
id: gfs2-2025
title:
  ko: 기존 볼륨 옆에 구성하는 GFS2
  en: GFS2 beside an existing volume
duration: 40
subject: storage
difficulty: advanced
tools: course
world: after-volume-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # Page 282 adds fence_scsi. It doesn't restart a node, and gets no keys while the lab's own device unfences them.
  - stays-off
  - false-fencing
  - {weakness: fail-count, resource: fence_scsi}

goals:
  - id: locking
    text:
      ko: 모든 노드에서 DLM과 lvmlockd가 실행되고, 쿼럼을 잃으면 리소스를 동결합니다.
      en: DLM and lvmlockd run on every node, and a loss of quorum freezes the resources.
    settling: '!idle'
    checks:
      - state:
          cluster: {property no-quorum-policy: freeze}
      - startsBefore: [controld, &lockd 'heartbeat:lvmlockd']
      - each: &nodes [node1, node2, node3]
        running: {resource: *lockd, on: $node}

  - id: volume
    text:
      ko: 공유 볼륨 그룹 vg_gfs2에 GFS2 파일 시스템이 있습니다.
      en: The shared volume group vg_gfs2 holds a GFS2 file system.
    checks:
      - holds: lvm('node1').vgs.vg_gfs2.shared
        otherwise:
          ko: 공유 볼륨 그룹 vg_gfs2가 없습니다.
          en: There is no shared volume group vg_gfs2.
      - holds: lvm('node1').vgs.vg_gfs2.lvs.exists(lv, lvm('node1').vgs.vg_gfs2.lvs[lv].filesystem == 'gfs2')
        otherwise:
          ko: vg_gfs2에 GFS2로 포맷한 볼륨이 없습니다.
          en: No volume of vg_gfs2 is formatted with GFS2.

  - id: mounted
    text:
      ko: 모든 노드가 GFS2를 /home/lvm_gfs2-share에 마운트합니다.
      en: Every node mounts GFS2 on /home/lvm_gfs2-share.
    settling: '!idle'
    checks:
      - startsBefore: [*lockd, LVM-activate vgname=vg_gfs2, &mount Filesystem directory=/home/lvm_gfs2-share fstype=gfs2]
      - each: *nodes
        running: {resource: *mount, on: $node}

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
    served: *mount
    keepsWrites: *mount
    under: [power-off]
