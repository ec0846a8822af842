topic: constraints
area: placement
bases: [web, pair]
title:
  ko: 규칙이 없는 속성을 봅니다
  en: A rule reads an attribute that nobody sets
explanation:
  ko: ping 리소스는 uplink 속성을 설정하는데 다시 쓴 위치 규칙은 pingd 속성을 봅니다. 어느 노드에도 그 속성이 없으므로 규칙이 모든 노드를 금지합니다.
  en: >-
    The ping resource sets the attribute uplink, but the rewritten location rule reads pingd. No node has that attribute, so the rule
    bans them all.
setup: |
  a# pcs resource create gateway ocf:pacemaker:ping host_list={{public}}.1 name=uplink op monitor interval=60s clone --wait; sleep 10
  a# pcs constraint location {{group}} rule constraint-id=needs-uplink score=-INFINITY not_defined uplink or uplink lt 1
resources: [ping]
incident:
  symptom: down
  needs: [stop]
  do: >-
    a# pcs constraint delete needs-uplink; pcs constraint location {{group}} rule constraint-id=needs-uplink score=-INFINITY
    not_defined pingd or pingd lt 1
  log: "Setting uplink|Actions: Stop"
clues:
  - look: b# pcs constraint
    shows: not_defined pingd
  - look: b# crm_mon -1A
    shows: "uplink\\s+: 1"
    sound: true
cure:
  - while: cib('{{b}}', "//expression[@attribute='pingd']")
    type: >-
      b# pcs constraint delete needs-uplink; pcs constraint location {{group}} rule score=-INFINITY not_defined uplink or uplink
      lt 1
wrong:
  fake-attribute: b# for node in {{nodes}}; do pcs node attribute $node pingd=1; done
  delete-rule: b# pcs constraint delete needs-uplink
