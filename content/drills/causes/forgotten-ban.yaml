topic: constraints
area: placement
bases: [web, pair, san, nfs, gfs2]
title:
  ko: 옛 이동이 남긴 금지 제약 조건이 있습니다
  en: An old move left a ban behind
explanation:
  ko: 예전에 {{group}} 그룹을 {{b}}에서 pcs resource ban으로 옮길 때 생긴 cli-ban 제약 조건이 남아 있습니다. 지울 때까지 그룹은 그 노드에서 실행될 수 없습니다.
  en: >-
    When {{group}} was once moved away from {{b}} with pcs resource ban, its cli-ban constraint was left behind.
    The group can't run on that node until
    the constraint is removed.
breaks: [takeover]
change: a# pcs resource ban {{group}} {{b}}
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
  - look: b# pcs constraint --full
    shows: cli-ban-{{group}}-on-{{b}}
cure:
  - while: cib('{{b}}', "//rsc_location[@id='cli-ban-{{group}}-on-{{b}}']")
    type: b# pcs resource clear {{group}}
