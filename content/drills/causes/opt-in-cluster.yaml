topic: constraints
area: placement
bases: [web, pair]
title:
  ko: 리소스가 허락된 노드에서만 실행됩니다
  en: Resources run only where a constraint allows them
explanation:
  ko: symmetric-cluster=false로 바꾸고 위치 제약 조건을 정리했습니다. 이런 클러스터에서는 위치 제약 조건이 허락하지 않는 노드에서 아무 리소스도 실행되지 않습니다.
  en: >-
    symmetric-cluster was set to false, after the location constraints had been tidied away. In such a cluster no resource runs on
    a node that no location constraint allows.
breaks: [takeover, fencing]
setup: a# pcs constraint delete location-{{group}}-{{a}}-50 location-{{group}}-{{b}}-25
incident:
  symptom: down
  needs: [stop]
  do: a# pcs property set symmetric-cluster=false
  log: "Actions: Stop"
clues:
  - look: b# pcs status
    shows: "{{server}}.*Stopped"
  - look: b# pcs property config
    shows: "symmetric-cluster(: |=)false"
cure:
  - while: property('symmetric-cluster') == 'false'
    type: b# pcs property set symmetric-cluster=true
