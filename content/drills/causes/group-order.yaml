topic: lvm
area: order
bases: [san, nfs]
title:
  ko: 파일 시스템이 볼륨보다 먼저 시작됩니다
  en: The file system starts before its volume
explanation:
  ko: "{{lvm}} 리소스를 그룹에 다시 넣으면서 {{fs}} 뒤에 두었습니다. 그룹은 순서대로 시작하므로 볼륨이 활성화되기 전에 마운트를 시도합니다."
  en: >-
    {{lvm}} was put back into the group behind {{fs}}. A group starts in order, so the mount is tried before the volume is active.
breaks: [storage]
incident:
  symptom: down
  needs: [stop, takeover]
  do: >-
    a# pcs resource disable {{group}} --wait; pcs resource group add {{group}} {{lvm}} --after {{fs}}; pcs resource enable
    {{group}}
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|Couldn't find device"
clues:
  - look: b# pcs status
    shows: Couldn't find device
  - look: b# pcs resource group list
    shows: "{{fs}} {{lvm}}"
cure:
  - while: cib('{{b}}', "//group/primitive[1][@id='{{fs}}']")
    type: b# pcs resource group add {{group}} {{lvm}} --before {{fs}}; pcs resource cleanup
