topic: fencing
area: fence-devices
bases: [web, pair, san, nfs, gfs2, drbd]
title:
  ko: 펜스 장치가 노드를 다른 이름으로 압니다
  en: A fence device knows its node by another name
explanation:
  ko: >-
    fence-{{a}} 장치의 pcmk_host_map에는 {{a}}.example.com이 적혀 있지만 클러스터의 노드 이름은 {{a}}입니다. 짧은 이름과 전체 이름은 서로 다른 이름이므로 그 노드를 펜싱할 장치가 없는 것과 같습니다.
  en: >-
    The pcmk_host_map of fence-{{a}} says {{a}}.example.com, but the cluster calls the node {{a}}. A short name doesn't match
    a full one, so no device can fence the node.
breaks: [fencing]
change: a# pcs stonith update fence-{{a}} pcmk_host_map={{a}}.example.com:{{a}}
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
  - look: b# stonith_admin --list {{a}}
    shows: 0 fence devices found
  - look: b# pcs stonith config fence-{{a}}
    shows: pcmk_host_map=.*{{a}}\.example\.com
cure:
  - while: >-
      resources('fence-{{a}}').exists(r, 'pcmk_host_map' in r.parameters && r.parameters['pcmk_host_map'].contains('example.com'))
    type: b# pcs stonith update fence-{{a}} pcmk_host_map={{a}}:{{a}}
