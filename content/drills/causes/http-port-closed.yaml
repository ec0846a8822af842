topic: agents
area: client-path
bases: [web, pair, san, gfs2, drbd]
title:
  ko: 예비 노드의 방화벽이 서비스 포트를 막습니다
  en: The spare node's firewall blocks the service
explanation:
  ko: "{{b}}의 방화벽에는 http 서비스가 없습니다. 에이전트는 노드 안에서만 확인하므로 클러스터는 정상이라고 보고하지만 클라이언트는 접속하지 못합니다."
  en: >-
    The firewall of {{b}} doesn't allow http. The agent checks only from inside the node, so the cluster reports that all is well
    while clients can't connect.
breaks: [takeover]
change: b# firewall-cmd --permanent --remove-service=http; firewall-cmd --reload
latent: true
incident:
  symptom: down
  bases: [web, pair]
  needs: [fencing, quorum, boot, storage]
  do: 'fault# {kind: power, machine: "{{a}}", action: reset}'
  clues:
    - look: client# curl -m 5 http://{{address}}/
      shows: No route to host
    - look: b# pcs status resources
      shows: "{{server}}.*Started {{b}}"
  log: "was terminated|Actions: (Move|Start) +{{vip}}"
clues:
  - look: b# firewall-cmd --query-service=http
    shows: ^no$
cure:
  - while: "!allows('{{b}}', '{{public}}.5', 80)"
    type: b# firewall-cmd --permanent --add-service=http; firewall-cmd --reload
wrong:
  runtime-only: b# firewall-cmd --add-service=http
