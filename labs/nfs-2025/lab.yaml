# The exercise on page 266 of the 2025 edition.
id: nfs-2025
title:
  ko: 전용 볼륨으로 제공하는 NFS
  en: NFS from a volume of its own
duration: 30
subject: storage
difficulty: intermediate
tools: course
world: after-volume-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}

goals:
  - id: volume
    text:
      ko: vg_ha_lvm에 /dev/sdc와 논리 볼륨 lv_ha_nfs가 있습니다.
      en: vg_ha_lvm has /dev/sdc and the logical volume lv_ha_nfs.
    checks:
      - each: [node1, node2, node3]
        holds: lvm('$node').vgs.vg_ha_lvm.pvs.exists(pv, pv.startsWith('/dev/sdc'))
        otherwise:
          ko: $node에서 본 vg_ha_lvm에 /dev/sdc가 없습니다.
          en: $node doesn't find /dev/sdc in vg_ha_lvm.
      - holds: has(lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_nfs)
        otherwise:
          ko: vg_ha_lvm에 lv_ha_nfs가 없습니다.
          en: vg_ha_lvm has no lv_ha_nfs.

  - id: mounted
    text:
      ko: 클러스터가 lv_ha_nfs를 /home/nfs_directory에 마운트합니다.
      en: The cluster mounts lv_ha_nfs on /home/nfs_directory.
    settling: '!idle'
    checks:
      - running: Filesystem directory=/home/nfs_directory
      - holds: file(runs('Filesystem directory=/home/nfs_directory'), '/proc/mounts').contains('lv_ha_nfs /home/nfs_directory ')
        otherwise:
          ko: /home/nfs_directory에 마운트된 장치가 lv_ha_nfs가 아닙니다.
          en: The device on /home/nfs_directory is not lv_ha_nfs.
      - reviewed: [storage-not-ordered, storage-not-colocated]
      - holds: resources('Filesystem directory=/home/nfs_directory').exists(r, 'nfs_group' in r.parents)
        otherwise:
          ko: 마운트 리소스가 nfs_group에 없습니다.
          en: The mount is not in nfs_group.

  - id: export
    text:
      ko: nfs_group이 가상 IP로 nfs_data를 제공합니다.
      en: nfs_group offers nfs_data at a virtual IP.
    settling: '!idle'
    checks:
      - holds: >-
          resources('exportfs').exists(r, 'nfs_group' in r.parents && inside(r.parameters.directory, '/home/nfs_directory')
          && r.parameters.directory.contains('nfs_data'))
        otherwise:
          ko: /home/nfs_directory의 nfs_data를 내보내는 exportfs 리소스가 nfs_group에 없습니다.
          en: nfs_group has no exportfs resource for nfs_data in /home/nfs_directory.
      - each: [node1, node2, node3]
        holds: >-
          !file('$node', '/etc/exports').matches(r'(?m)^[ \t]*"?/home/nfs_directory([/"\s]|$)')
        otherwise:
          ko: $node의 /etc/exports도 이 볼륨을 내보냅니다.
          en: /etc/exports on $node also exports this volume.
      - state:
          node1-3:
            export /home/nfs_directory permanent: false
            export /home/nfs_directory/nfs_data permanent: false
        otherwise:
          ko: /etc/exports.d의 파일도 이 볼륨을 내보냅니다.
          en: A file in /etc/exports.d also exports this volume.
      - holds: resources('nfsserver|nfs-server|nfs-server.service').exists(r, 'nfs_group' in r.parents)
        otherwise:
          ko: NFS 서버 리소스가 nfs_group에 없습니다.
          en: nfs_group has no resource for the NFS server.
      - state:
          node1-3: {package nfs-utils: true}
      - holds: resources('IPaddr2|IPaddr').exists(r, 'nfs_group' in r.parents)
        otherwise:
          ko: 가상 IP가 nfs_group에 없습니다.
          en: The virtual IP is not in nfs_group.
      - running: nfs_group
      - works: nfs_group
      # The slides put the directory below an NFSv4 root.
      - exports: {machine: runs(nfs_group), directory: /home/nfs_directory*/nfs_data, to: 192.168.90.0/24, writable: true}
      - each: [node1, node2, node3]
        admits: {machine: $node, from: 192.168.90.0/24, port: 2049}

  - id: address-last
    text:
      ko: 가상 IP가 공유보다 나중에 시작합니다.
      en: The virtual IP starts after the exports.
    level: extended
    checks:
      - startsBefore: [exportfs, IPaddr2]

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
    # No keepsWrites: with the address first, as on page 262, a client's session can break.
    served: nfs_group
    oneHolder: nfs_group
    under: [power-off]
