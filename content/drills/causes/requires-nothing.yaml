topic: fencing
area: fence-policy
bases: [pair]
title:
  ko: 리소스가 펜싱을 기다리지 않습니다
  en: Resources don't wait for fencing
explanation:
  ko: 리소스 기본값이 requires=nothing입니다. 펜싱이 끝나기 전에 리소스를 시작하므로, 네트워크가 갈라지면 잠시 양쪽이 같은 주소를 가집니다.
  en: >-
    The resource default is requires=nothing. Resources start before fencing has finished, so after a split both sides have the
    address for a while.
breaks: [fencing]
change: a# pcs resource defaults update requires=nothing; pcs stonith update fence-{{b}} pcmk_delay_base=5s
latent: true
clues:
  - look: b# pcs resource defaults
    shows: requires=nothing
cure:
  - while: cib('{{b}}', "//rsc_defaults//nvpair[@name='requires' and @value='nothing']")
    type: b# pcs resource defaults update requires=
