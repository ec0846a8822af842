topic: fencing
area: fence-devices
bases: [web, gfs2]
title:
  ko: 펜스 장치가 엉뚱한 머신을 끕니다
  en: A fence device switches off the wrong machine
explanation:
  ko: >-
    fence-{{b}} 장치는 다른 장치의 설정을 복사해 만들었고, pcmk_host_map이 {{b}} 노드를 {{c}} 머신에 연결합니다. 펜싱은 성공했다고 보고되지만 멀쩡한 노드가 꺼지고 문제의 노드는 계속 실행됩니다.
  en: >-
    fence-{{b}} was copied from another device, and its pcmk_host_map leads from the node {{b}} to the machine {{c}}. Fencing
    would report success while a healthy node loses its power and the failed one keeps running.
breaks: [fencing]
change: a# pcs stonith update fence-{{b}} pcmk_host_map={{b}}:{{c}}
latent: true
clues:
  - look: b# pcs stonith config
    shows: pcmk_host_map=.?{{b}}:{{c}}
cure:
  - while: >-
      resources('fence-{{b}}').exists(r, 'pcmk_host_map' in r.parameters && r.parameters['pcmk_host_map'] == '{{b}}:{{c}}')
    type: b# pcs stonith update fence-{{b}} pcmk_host_map={{b}}:{{b}}
