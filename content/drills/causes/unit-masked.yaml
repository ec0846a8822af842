topic: agents
area: software
bases: [pair, drbd]
title:
  ko: 유닛이 마스크되어 있습니다
  en: The unit is masked
explanation:
  ko: httpd가 부팅할 때 시작되지 않도록 {{b}}에서 disable 대신 mask를 썼습니다. 마스크된 유닛은 클러스터도 시작할 수 없습니다.
  en: >-
    To keep httpd from starting at boot, it was masked on {{b}} instead of disabled. The cluster can't start a masked unit either.
breaks: [takeover]
change: b# systemctl mask httpd
latent: true
incident:
  symptom: down
  bases: [pair]
  needs: [stop, storage]
  do: b# pcs node standby {{a}}
  undo: b# pcs node unstandby {{a}}
  clues:
    - look: b# pcs status
      shows: "{{server}} start on {{b}}"
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing"
clues:
  - look: b# systemctl is-enabled httpd
    shows: masked
cure:
  - while: machines.{{b}}.units.httpd.masked
    type: b# systemctl unmask httpd; pcs resource cleanup
