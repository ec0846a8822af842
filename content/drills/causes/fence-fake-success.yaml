topic: fencing
area: fence-devices
bases: [web, pair, drbd]
title:
  ko: 펜싱이 전원을 끄지 않고 성공합니다
  en: Fencing succeeds without cutting the power
explanation:
  ko: >-
    시험하는 동안 노드가 재시작되지 않도록 fence-{{a}} 장치에 pcmk_reboot_action=monitor를 설정한 뒤 그대로 두었습니다. 클러스터는 아직 실행 중인 노드를 꺼졌다고 믿고 리소스를 한 번 더 시작하게
    됩니다.
  en: >-
    fence-{{a}} was given pcmk_reboot_action=monitor so that tests would restart no node, and it stayed. The cluster would believe
    that a running node is off, and start its resources a second time.
breaks: [fencing]
change: a# pcs stonith update fence-{{a}} pcmk_reboot_action=monitor
latent: true
clues:
  - look: b# pcs stonith config fence-{{a}}
    shows: pcmk_reboot_action=monitor
cure:
  - while: resources('fence_virsh pcmk_reboot_action=monitor').size() > 0
    type: b# pcs stonith update fence-{{a}} pcmk_reboot_action=
