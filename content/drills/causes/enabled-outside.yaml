topic: agents
area: management
bases: [pair]
title:
  ko: 유닛이 클러스터 밖에서도 시작됩니다
  en: The unit also starts outside the cluster
explanation:
  ko: >-
    {{b}}의 클러스터를 잠시 중지한 동안 누군가 httpd 유닛을 enable하고 시작했습니다. 클러스터는 서버가 두 노드에서 실행되는 것을 발견했고, multiple-active=block에 따라 그 리소스에서 손을 뗐습니다.
  en: >-
    While the cluster was stopped on {{b}}, somebody enabled and started the httpd unit there. The cluster then found the server
    active on two nodes and, as multiple-active=block demands, stopped managing it.
breaks: [boot]
setup: b# pcs resource meta {{server}} multiple-active=block
incident:
  symptom: degraded
  needs: [quorum, stop, fencing, takeover]
  do: b# pcs cluster stop --force; systemctl enable --now httpd; pcs cluster start
  log: active on 2 nodes
clues:
  - look: b# pcs status
    shows: "{{server}}.*blocked"
  - look: b# systemctl is-enabled httpd
    shows: ^enabled
cure:
  - while: machines.{{b}}.units.httpd.enabled
    type: b# systemctl disable --now httpd; pcs resource refresh {{server}}
