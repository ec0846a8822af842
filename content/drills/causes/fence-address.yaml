topic: fencing
area: fence-devices
bases: [web, pair, nfs, drbd]
title:
  ko: 펜스 장치의 주소가 틀렸습니다
  en: A fence device has the wrong address
explanation:
  ko: fence-{{a}} 장치의 ip에 하이퍼바이저(192.168.122.1)가 아닌 주소가 들어 있습니다. 에이전트가 로그인하지 못하므로 {{a}} 노드를 펜싱할 수 없습니다.
  en: >-
    The ip of fence-{{a}} isn't that of the hypervisor, 192.168.122.1. The agent can't log in, so {{a}} can't be fenced.
breaks: [fencing]
change: a# pcs stonith update fence-{{a}} ip=192.168.112.1
latent: true
incident:
  symptom: down
  bases: [web, pair]
  needs: [quorum, boot, takeover, storage]
  do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  clues:
    - look: b# pcs status
      shows: "{{a}}: UNCLEAN"
  log: will be fenced|Operation .* targeting|giving up|No fence device|Unable to connect
clues:
  - look: b# pcs stonith config fence-{{a}}
    shows: ip=192\.168\.112\.1
cure:
  - while: resources('fence_virsh ip=192.168.112.1').size() > 0
    type: b# pcs stonith update fence-{{a}} ip=192.168.122.1
