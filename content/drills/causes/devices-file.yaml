topic: lvm
area: lvm
bases: [san, nfs]
title:
  ko: 장치 파일에 공유 디스크가 없습니다
  en: A node's devices file lacks the shared disk
explanation:
  ko: "{{b}}의 /etc/lvm/devices/system.devices에서 공유 디스크가 빠졌습니다. 디스크는 보이지만 LVM이 읽지 않으므로 그 노드에는 볼륨 그룹이 없습니다."
  en: >-
    The shared disk is missing from /etc/lvm/devices/system.devices on {{b}}. The node has the disk, but LVM doesn't read it and
    finds no volume group.
breaks: [takeover]
change: b# lvmdevices --deldev {{disk}}
latent: true
incident:
  symptom: down
  bases: [nfs]
  needs: [stop, storage]
  do: b# pcs node standby {{a}}
  undo: b# pcs node unstandby {{a}}
  clues:
    - look: b# pcs status
      shows: "{{lvm}} start on {{b}}"
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|Volume group"
clues:
  - look: b# vgs --foreign {{vg}}
    shows: not found
cure:
  - while: machines.{{b}}.running && !file('{{b}}', '/etc/lvm/devices/system.devices').contains('DEVNAME={{disk}}')
    type: b# lvmdevices --adddev {{disk}}; pcs resource cleanup
