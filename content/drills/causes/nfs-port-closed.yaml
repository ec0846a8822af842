topic: nfs
area: client-path
bases: [nfs]
title:
  ko: 예비 노드의 방화벽이 NFS를 막습니다
  en: The spare node's firewall blocks NFS
explanation:
  ko: "{{b}}의 방화벽에는 nfs 서비스가 없습니다. 그 노드로 페일오버하면 리소스는 모두 시작되지만 클라이언트는 포트 2049에 닿지 못합니다."
  en: >-
    The firewall of {{b}} doesn't allow nfs. After a failover to that node all resources start, but clients can't reach port 2049.
breaks: [takeover]
change: b# firewall-cmd --permanent --remove-service=nfs; firewall-cmd --reload
latent: true
incident:
  symptom: down
  bases: [nfs]
  needs: [fencing, quorum, boot, storage]
  do: 'fault# {kind: power, machine: "{{a}}", action: reset}'
  clues:
    - look: b# pcs status resources
      shows: "{{server}}.*Started {{b}}"
  log: "was terminated|Actions: (Move|Start) +{{vip}}"
clues:
  - look: b# firewall-cmd --query-service=nfs
    shows: ^no$
cure:
  - while: "!allows('{{b}}', '{{public}}.5', 2049)"
    type: b# firewall-cmd --permanent --add-service=nfs; firewall-cmd --reload
