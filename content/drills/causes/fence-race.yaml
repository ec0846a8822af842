topic: fencing
area: split
bases: [pair, san, nfs, drbd]
title:
  ko: 두 노드가 서로를 동시에 펜싱합니다
  en: Two nodes would fence each other at once
explanation:
  ko: 페일오버를 빠르게 하려고 fence-{{a}} 장치의 지연을 없앴습니다. 두 노드 클러스터는 네트워크가 갈라져도 양쪽 모두 쿼럼이 있으므로, 지연이 없으면 서로를 동시에 끌 수 있습니다.
  en: >-
    The delay of fence-{{a}} was removed to speed up failover. When a cluster of two splits, both sides keep quorum, and without a
    delay each can switch off the other.
breaks: [fencing]
change: a# pcs stonith update fence-{{a}} pcmk_delay_base=
latent: true
clues:
  - look: b# pcs stonith config
    shows: "Resource: |pcmk_"
    lacks: pcmk_delay
cure:
  - while: >-
      size(resources('stonith')) > 0 && !cib('{{b}}', "//nvpair[starts-with(@name, 'pcmk_delay') or @name='delay' or
      @name='priority-fencing-delay']")
    type: b# pcs stonith update fence-{{a}} pcmk_delay_base=10s
