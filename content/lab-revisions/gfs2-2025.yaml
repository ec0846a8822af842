# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: c411b2820f32260e
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: gfs2-2025
    format: 12
    title:
      ko: 기존 볼륨 옆에 구성하는 GFS2
      en: GFS2 beside an existing volume
    tools: course
    world: after-volume-2025
    machines:
      - node1
      - node2
      - node3
      - node4
    enforcesLabels: false
    tolerated:
      - firewall-off
      - selinux-not-enforcing
      - stays-off
      - false-fencing
      - weakness: fail-count
        resource: fence_scsi
    goals:
      - id: locking
        text:
          ko: 모든 노드에서 DLM과 lvmlockd가 실행되고, 쿼럼을 잃으면 리소스를 동결합니다.
          en: DLM and lvmlockd run on every node, and a loss of quorum freezes the resources.
        settling: "!idle"
        checks:
          - state:
              cluster:
                property no-quorum-policy: freeze
          - startsBefore:
              - controld
              - heartbeat:lvmlockd
          - each:
              - node1
              - node2
              - node3
            running:
              resource: heartbeat:lvmlockd
              on: $node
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
        settling: "!idle"
        checks:
          - startsBefore:
              - heartbeat:lvmlockd
              - LVM-activate vgname=vg_gfs2
              - Filesystem directory=/home/lvm_gfs2-share fstype=gfs2
          - each:
              - node1
              - node2
              - node3
            running:
              resource: Filesystem directory=/home/lvm_gfs2-share fstype=gfs2
              on: $node
      - id: existing
        text:
          ko: 기존 볼륨이 데이터와 함께 /home/lvm_directory에 마운트되어 있습니다.
          en: The existing volume is mounted on /home/lvm_directory, with its data.
        settling: "!idle"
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
          - reviewed:
              - fencing-disabled
              - quorum-ignored
              - no-fence-device
      - id: review
        text:
          ko: 설정 검토에서 약점이 발견되지 않습니다.
          en: The configuration review finds no weakness.
        settling: "!idle"
        level: extended
        guard: true
        checks:
          - reviewed: all
    promises:
      - id: power
        served: Filesystem directory=/home/lvm_gfs2-share fstype=gfs2
        keepsWrites: Filesystem directory=/home/lvm_gfs2-share fstype=gfs2
        under:
          - power-off
  files: {}
