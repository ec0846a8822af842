topic: constraints
area: placement
bases: [web, pair, san]
title:
  ko: 코로케이션이 예비 노드를 막습니다
  en: A colocation keeps the service off a node
explanation:
  ko: >-
    {{group}} 그룹과 backup 리소스 사이에 -INFINITY 코로케이션이 있습니다. 선호가 아니라 금지이므로, 노드가 하나만 남으면 backup이 그 노드를 차지하고 서비스는 중지됩니다.
  en: >-
    {{group}} has a colocation of -INFINITY with backup. That is a ban and no preference: when only one node is left, backup gets
    it and the service stops.
breaks: [takeover]
setup: |
  a# pcs resource create backup ocf:pacemaker:Dummy --disabled meta priority=10; pcs constraint location backup prefers {{b}}=200
  a# pcs resource enable backup --wait; pcs constraint colocation add {{group}} with backup -10 id=away-from-backup
resources: [backup]
change: a# pcs constraint delete away-from-backup; pcs constraint colocation add {{group}} with backup -INFINITY id=away-from-backup
latent: true
incident:
  symptom: down
  bases: [pair]
  needs: [stop, storage]
  do: b# pcs node standby {{a}}
  undo: b# pcs node unstandby {{a}}
  clues:
    - look: b# pcs status
      shows: "{{server}}.*Stopped"
  log: "Actions: Stop"
clues:
  - look: b# pcs constraint colocation
    shows: "{{group}}'? with (resource ')?backup.*(\\n.*)?-INFINITY"
cure:
  - while: cib('{{b}}', "//rsc_colocation[@id='away-from-backup' and @score='-INFINITY']")
    type: b# pcs constraint delete away-from-backup; pcs constraint colocation add {{group}} with backup score=-10
