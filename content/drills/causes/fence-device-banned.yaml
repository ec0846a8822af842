topic: fencing
area: fence-devices
bases: [pair, nfs, drbd]
title:
  ko: 펜스 장치를 대상 노드만 쓸 수 있습니다
  en: Only its own target may use a fence device
explanation:
  ko: >-
    fence-{{a}} 장치를 {{a}} 노드에서 떼어 놓으려던 제약 조건이 반대로 {{b}} 노드에 걸렸습니다. 장치가 금지된 노드는 그 장치로 펜싱할 수 없으므로, {{a}} 노드가 멈추면 펜싱할 노드가 없습니다.
  en: >-
    A constraint that was meant to keep fence-{{a}} away from {{a}} bans it from {{b}} instead. A node can't use a device that is
    banned from it, so nobody can fence {{a}} when it hangs.
breaks: [fencing]
change: a# pcs constraint location add fence-placement fence-{{a}} {{b}} -INFINITY
latent: true
incident:
  symptom: down
  bases: [pair]
  needs: [quorum, boot, takeover, storage]
  do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  clues:
    - look: b# pcs status
      shows: "{{a}}: UNCLEAN"
  log: will be fenced|No fence device|giving up|No such device
clues:
  - look: b# pcs constraint location --full
    shows: fence-placement
cure:
  - while: cib('{{b}}', "//rsc_location[@id='fence-placement' and @node='{{b}}']")
    type: b# pcs constraint delete fence-placement
