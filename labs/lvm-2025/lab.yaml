# The exercise on page 255 of the 2025 edition.
id: lvm-2025
title:
  ko: LVM 볼륨에 저장소 미러 만들기
  en: A repository mirror on an LVM volume
duration: 25
subject: storage
difficulty: intermediate
tools: course
world: after-volume-2025
machines: [node3, node1, node2, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # Page 249 adds fence_scsi. It doesn't restart a node, and gets no keys while the lab's own device unfences them.
  - stays-off
  - false-fencing
  - {weakness: fail-count, resource: fence_scsi}
  # The exercise doesn't mention autoactivation.
  - volume-autoactivation

goals:
  - id: volume
    text:
      ko: ha_lvm_lv_sdc가 /dev/sdc에 있는 ha_lvm_vg_sdc의 공간을 모두 씁니다.
      en: ha_lvm_lv_sdc takes all the space of ha_lvm_vg_sdc, on /dev/sdc.
    checks:
      - holds: lvm('node3').vgs.ha_lvm_vg_sdc.pvs.exists(pv, pv.startsWith('/dev/sdc'))
        otherwise:
          ko: node3의 /dev/sdc에 볼륨 그룹 ha_lvm_vg_sdc가 없습니다.
          en: node3 finds no volume group ha_lvm_vg_sdc on /dev/sdc.
      - holds: has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc) && lvm('node3').vgs.ha_lvm_vg_sdc.free == 0
        otherwise:
          ko: ha_lvm_lv_sdc가 없거나 볼륨 그룹에 공간이 남아 있습니다.
          en: ha_lvm_lv_sdc is missing, or the volume group has space left.
      - each: [node1, node2]
        holds: has(lvm('$node').vgs.ha_lvm_vg_sdc)
        otherwise:
          ko: $node에서 ha_lvm_vg_sdc가 보이지 않습니다.
          en: $node doesn't find ha_lvm_vg_sdc.
      - holds: size(lvm('node3').vgs.ha_lvm_vg_sdc.lvs) == 1
        otherwise:
          ko: 다른 논리 볼륨이 공간의 일부를 차지합니다.
          en: Another logical volume has part of the space.

  - id: mounted
    text:
      ko: 클러스터가 볼륨을 /mnt/ha_sdc_lvm에 마운트합니다.
      en: The cluster mounts the volume on /mnt/ha_sdc_lvm.
    settling: '!idle'
    checks:
      - running: &mount Filesystem directory=/mnt/ha_sdc_lvm
      - startsBefore: [LVM-activate vgname=ha_lvm_vg_sdc, *mount]
      - holds: file(runs('Filesystem directory=/mnt/ha_sdc_lvm'), '/proc/mounts').contains('ha_lvm_lv_sdc /mnt/ha_sdc_lvm ')
        otherwise:
          ko: /mnt/ha_sdc_lvm에 마운트된 장치가 ha_lvm_lv_sdc가 아닙니다.
          en: The device on /mnt/ha_sdc_lvm is not ha_lvm_lv_sdc.

  - id: mirror
    text:
      ko: 볼륨에 두 저장소의 패키지가 있습니다.
      en: The volume holds the packages of both repositories.
    settling: '!idle'
    checks:
      - running: *mount
      - probe:
          machine: &holder runs(Filesystem directory=/mnt/ha_sdc_lvm)
          run: &packages find /mnt/ha_sdc_lvm -name '*.rpm'
          shows: /pacemaker-
        otherwise:
          ko: 볼륨에 highavailability의 패키지가 없습니다.
          en: The volume lacks the packages of highavailability.
      - probe: {machine: *holder, run: *packages, shows: /dlm-}
        otherwise:
          ko: 볼륨에 resilientstorage의 패키지가 없습니다.
          en: The volume lacks the packages of resilientstorage.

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
    oneHolder: *mount
    keepsWrites: *mount
    under: [power-off]
