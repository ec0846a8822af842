topic: quorum
area: quorum
bases: [web]
title:
  ko: 쿼럼을 무시합니다
  en: Quorum is ignored
explanation:
  ko: 노드가 두 대이던 때의 no-quorum-policy=ignore가 남아 있습니다. 고립된 노드가 서비스를 계속 실행하고, 다수 쪽을 펜싱할 수도 있습니다.
  en: >-
    no-quorum-policy=ignore is left from the time when the cluster had two nodes. An isolated node would keep the service running,
    and could fence the majority.
breaks: [quorum]
change: a# pcs property set no-quorum-policy=ignore
latent: true
clues:
  - look: b# pcs property config
    shows: "no-quorum-policy(: |=)ignore"
cure:
  - while: property('no-quorum-policy') == 'ignore'
    type: b# pcs property set no-quorum-policy=stop
