topic: constraints
area: placement
bases: [web, pair]
title:
  ko: 리소스가 중지된 노드에 묶여 있습니다
  en: The service is locked to a stopped node
explanation:
  ko: shutdown-lock=true이면 정상 종료한 노드의 리소스는 옮겨지지 않고 그 노드를 기다립니다. {{a}}의 클러스터를 중지한 사람은 페일오버될 것으로 생각했습니다.
  en: >-
    With shutdown-lock=true, the resources of a node that was stopped cleanly wait for it instead of moving. Whoever stopped the
    cluster on {{a}} expected a failover.
change: a# pcs property set shutdown-lock=true
incident:
  symptom: down
  needs: [stop, quorum, takeover]
  do: a# pcs cluster stop --force
  log: "shutdown|Actions: Stop"
clues:
  - look: b# pcs status
    shows: LOCKED
  - look: b# pcs property config
    shows: "shutdown-lock(: |=)true"
cure:
  - while: property('shutdown-lock') == 'true' && !machines.{{a}}.cluster.running
    type: b# pcs property set shutdown-lock=false; pcs cluster start {{a}} --wait=120
