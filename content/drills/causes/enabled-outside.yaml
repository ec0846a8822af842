topic: agents
bases: [pair]
title:
  ko: 유닛이 클러스터 밖에서도 시작됩니다
  en: The unit also starts outside the cluster
explanation:
  ko: >-
    {{b}}에서 httpd 유닛이 enable되어 있어 재부팅하자 스스로 시작했습니다. 클러스터는 서버가 두 노드에서 실행되는 것을 발견했고, multiple-active=stop_only에 따라 모두 중지한 채로 두었습니다.
  en: >-
    The httpd unit is enabled on {{b}}, so it started by itself after a reboot. The cluster found the server active on two nodes
    and, as multiple-active=stop_only demands, stopped both and left them stopped.
breaks: [boot]
change: b# systemctl enable httpd; pcs resource meta {{server}} multiple-active=block
incident:
  symptom: degraded
  needs: [quorum, stop, fencing]
  do: b# pcs cluster stop --force; systemctl start httpd; pcs cluster start
  log: active on 2 nodes
clues:
  - look: b# pcs status
    shows: "{{server}}.*blocked"
  - look: b# systemctl is-enabled httpd
    shows: ^enabled
cure:
  - while: machines.{{b}}.units.httpd.enabled
    type: b# systemctl disable --now httpd; pcs resource refresh {{server}}
