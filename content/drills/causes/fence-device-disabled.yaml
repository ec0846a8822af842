topic: fencing
area: fence-devices
bases: [web, pair, san, gfs2]
title:
  ko: 펜스 장치가 비활성화되어 있습니다
  en: A fence device is disabled
explanation:
  ko: 하이퍼바이저 작업 중에 fence-{{a}} 장치를 비활성화한 뒤 다시 켜지 않았습니다. 단순히 중지된 장치와 달리, 비활성화된 장치는 펜싱에 쓰이지 않습니다.
  en: >-
    fence-{{a}} was disabled for work on the hypervisor, and never enabled again. Unlike a device that is merely stopped, a
    disabled one isn't used for fencing.
breaks: [fencing]
change: a# pcs stonith disable fence-{{a}}
latent: true
incident:
  symptom: down
  bases: [web, pair]
  needs: [quorum, boot, takeover, storage]
  do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  clues:
    - look: b# pcs status
      shows: "{{a}}: UNCLEAN"
  log: will be fenced|No fence device|giving up|No such device
clues:
  - look: b# pcs stonith status
    shows: fence-{{a}}.*\(disabled\)
cure:
  - while: cib('{{b}}', "//primitive[@id='fence-{{a}}']//nvpair[@name='target-role' and @value='Stopped']")
    type: b# pcs stonith enable fence-{{a}}
