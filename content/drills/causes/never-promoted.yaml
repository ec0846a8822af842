topic: drbd
area: placement
bases: [drbd]
title:
  ko: 어느 노드도 승격될 수 없습니다
  en: No node may be promoted
explanation:
  ko: DRBD의 프라이머리를 pcs resource ban으로 두 번 옮기면서 승격 역할의 금지 제약 조건이 두 노드 모두에 남았습니다. 승격된 인스턴스가 없으면 그에 딸린 {{group}} 그룹도 시작하지 못합니다.
  en: >-
    DRBD's primary was moved twice with pcs resource ban, and neither ban of the promoted role was cleared.
    Without a promoted instance, {{group}}
    can't start either.
breaks: [takeover]
change: a# pcs resource ban mirror-clone {{b}} --promoted
incident:
  symptom: down
  needs: [stop, storage]
  do: a# pcs resource ban mirror-clone {{a}} --promoted
  log: "Actions: (Demote|Stop)"
clues:
  - look: b# pcs status
    shows: "Unpromoted: \\[ \\S+ \\S+ \\]"
  - look: b# pcs constraint location --full
    shows: cli-ban-mirror-clone
cure:
  - while: cib('{{b}}', "//rsc_location[starts-with(@id, 'cli-ban-mirror-clone')]")
    type: b# pcs resource clear mirror-clone
