topic: constraints
area: placement
bases: [pair, nfs, drbd]
title:
  ko: 예비 노드의 용량이 모자랍니다
  en: The spare node has too little capacity
explanation:
  ko: >-
    placement-strategy=utilization인데 {{b}} 노드의 용량이 memory=2로 잘못 입력되었습니다. {{server}} 리소스는 4가 필요하므로 그 노드에 배치되지 않습니다. 두 노드의 사양은 같습니다.
  en: >-
    With placement-strategy=utilization, the capacity of {{b}} was entered as memory=2. {{server}} needs 4, so it isn't placed
    there, although both nodes have the same hardware.
breaks: [takeover]
setup: |
  a# for node in {{nodes}}; do pcs node utilization $node memory=8; done
  a# pcs resource utilization {{server}} memory=4; pcs property set placement-strategy=utilization
change: a# pcs node utilization {{b}} memory=2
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
  - look: b# crm_simulate -LU
    shows: "Original: {{b}} capacity: memory=2"
  - look: b# pcs resource utilization
    shows: memory=4
    sound: true
cure:
  - while: cib('{{b}}', "//node[@uname='{{b}}']/utilization/nvpair[@value='2']")
    type: b# pcs node utilization {{b}} memory=8
