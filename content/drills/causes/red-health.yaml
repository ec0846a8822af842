topic: constraints
area: placement
bases: [web, pair]
title:
  ko: 모든 노드의 상태 속성이 red입니다
  en: Every node's health is red
explanation:
  ko: >-
    디스크 점검 스크립트가 모든 노드의 #health-disk 속성을 red로 바꾼 뒤 되돌리지 않았습니다. node-health-strategy=migrate-on-red에서는 red인 노드가 리소스를 실행하지 못합니다.
    디스크에는 문제가 없습니다.
  en: >-
    A disk check set the attribute #health-disk to red on every node, and never set it back. With
    node-health-strategy=migrate-on-red, a red node runs no resources. The disks are fine.
setup: a# pcs property set node-health-strategy=migrate-on-red
incident:
  symptom: down
  needs: [stop, quorum]
  do: nodes# attrd_updater -n '#health-disk' -U red
  log: "Setting #health|Actions: Stop"
clues:
  - look: b# pcs status
    shows: health is RED
  - look: b# attrd_updater -Q -A -n '#health-disk'
    shows: value="red"
cure:
  - while: cib('{{b}}', "//nvpair[@name='#health-disk' and @value='red']")
    type: b# for node in {{nodes}}; do attrd_updater -N $node -n '#health-disk' -U green; done
