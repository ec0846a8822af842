topic: agents
area: software
bases: [pair, gfs2, drbd]
title:
  ko: 예비 노드에 서버가 설치되어 있지 않습니다
  en: The server isn't installed on the spare node
explanation:
  ko: 실행되고 있지 않다는 이유로 {{b}}에서 httpd 패키지를 지웠습니다. 클러스터는 소프트웨어를 복사하지 않으므로 그 노드에서는 서비스를 시작할 수 없습니다.
  en: >-
    httpd was removed from {{b}} because it wasn't running there. A cluster copies no software, so the service can't start on that
    node.
breaks: [takeover]
needs: [repository]
change: b# dnf -y remove httpd
latent: true
incident:
  symptom: down
  bases: [pair]
  needs: [stop, storage]
  do: b# pcs node standby {{a}}
  undo: b# pcs node unstandby {{a}}
  clues:
    - look: b# pcs status
      shows: "{{server}} start on {{b}}.*[Nn]ot installed"
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing"
clues:
  - look: b# rpm -q httpd
    shows: "[Nn]ot installed"
cure:
  - while: "!('httpd' in machines.{{b}}.packages)"
    type: b# dnf -y install httpd; pcs resource cleanup
