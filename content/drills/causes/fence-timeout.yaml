topic: fencing
area: fence-devices
bases: [web, pair, gfs2, nfs]
title:
  ko: 펜싱의 제한 시간이 너무 짧습니다
  en: Fencing times out
explanation:
  ko: >-
    페일오버를 빠르게 하려고 fence-{{a}} 장치의 pcmk_reboot_timeout을 2초로 줄였지만, 장치는 delay=10 때문에 10초 넘게 걸립니다. 에이전트는 전원을 끄기도 전에 중단됩니다.
  en: >-
    The pcmk_reboot_timeout of fence-{{a}} was cut to 2 s to speed up failover, but with delay=10 the device needs more than 10 s.
    The agent is ended before it cuts the power.
breaks: [fencing]
change: a# pcs stonith update fence-{{a}} delay=10 pcmk_reboot_timeout=2s
latent: true
clues:
  - look: b# pcs stonith config fence-{{a}}
    shows: pcmk_reboot_timeout=2s
cure:
  - while: resources('fence_virsh pcmk_reboot_timeout=2s').size() > 0
    type: b# pcs stonith update fence-{{a}} pcmk_reboot_timeout=60s
