topic: fencing
area: fence-devices
bases: [web, pair, san]
title:
  ko: 펜싱 레벨에 엉뚱한 장치가 있습니다
  en: A fencing level names the wrong device
explanation:
  ko: "{{a}} 노드의 펜싱 레벨에 fence-{{b}} 장치가 등록되어 있습니다. 레벨이 있는 노드에는 그 레벨의 장치만 쓰이므로, 올바른 장치가 있어도 펜싱이 실패합니다."
  en: >-
    The fencing level of {{a}} names fence-{{b}}. A node that has levels is fenced only by their devices, so fencing fails
    although the right device exists.
breaks: [fencing]
change: a# pcs stonith level add 1 {{a}} fence-{{b}}
latent: true
incident:
  symptom: down
  bases: [web, pair]
  needs: [quorum, boot, takeover, storage]
  do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  clues:
    - look: b# pcs status
      shows: "{{a}}: UNCLEAN"
  log: will be fenced|Operation .* targeting|giving up|All fencing options|No fence device
clues:
  - look: b# pcs stonith level
    shows: Level 1( -|:) fence-{{b}}
cure:
  - while: cib('{{b}}', "//fencing-level[@target='{{a}}' and @devices='fence-{{b}}']")
    type: b# pcs stonith level clear
