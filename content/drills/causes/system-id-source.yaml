topic: lvm
area: lvm
bases: [san, nfs]
title:
  ko: 한 노드에 LVM 시스템 ID가 없습니다
  en: A node has no LVM system ID
explanation:
  ko: 패키지를 업데이트한 뒤 {{b}}의 lvm.conf를 새 기본 파일로 덮어써서 설정이 system_id_source = "none"으로 돌아갔습니다. 시스템 ID가 없는 노드는 볼륨 그룹을 넘겨받을 수 없습니다.
  en: >-
    After a package update, somebody replaced lvm.conf on {{b}} with the new default file, which has
    system_id_source = "none". A node without a system ID can't
    take over the volume group.
breaks: [takeover]
change: b# sed -i 's/system_id_source = "uname"/system_id_source = "none"/' /etc/lvm/lvm.conf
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
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|system_id"
clues:
  - look: b# lvmconfig global/system_id_source
    shows: none
cure:
  - while: file('{{b}}', '/etc/lvm/lvm.conf').contains('system_id_source = "none"')
    type: >-
      b# sed -i 's/system_id_source = "none"/system_id_source = "uname"/' /etc/lvm/lvm.conf; pcs resource cleanup
