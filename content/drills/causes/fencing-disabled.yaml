topic: fencing
area: fence-policy
bases: [web, pair, san, nfs, drbd]
title:
  ko: 펜싱이 꺼져 있습니다
  en: Fencing is disabled
explanation:
  ko: >-
    작업 중에 stonith-enabled=false로 바꾼 뒤 되돌리지 않았습니다. 펜싱이 없으면 연락이 끊긴 노드를 꺼졌다고 가정하므로, 그 노드가 아직 서비스를 실행하고 있어도 다른 노드에서 시작합니다. 2노드 클러스터가 갈라지면 양쪽이 계속 서비스를 실행합니다(스플릿 브레인).
  en: >-
    stonith-enabled was set to false for some work, and never set back. Without fencing a silent node is assumed to be off, and
    the service is started elsewhere even if it still runs there. When a cluster of two splits, both sides keep running it: a
    split brain.
breaks: [fencing]
change: a# pcs property set stonith-enabled=false
latent: true
incident:
  symptom: duplicate
  bases: [pair]
  needs: [quorum, takeover, stop]
  do: |
    fault# {kind: split, network: heartbeat, island: ["{{b}}"]}
    wait# 40
    fault# {kind: heal}
  log: might be active on|is active on|A processor failed
clues:
  - look: b# pcs property config
    shows: "stonith-enabled(: |=)false"
cure:
  - while: property('stonith-enabled') == 'false'
    type: b# pcs property set stonith-enabled=true
