topic: agents
area: software
bases: [web, san]
title:
  ko: 한 노드에 Apache 상태 페이지가 없습니다
  en: A node lacks Apache's status page
explanation:
  ko: 보안 점검 뒤 {{b}}에서 server-status 설정을 껐습니다. apache 에이전트는 이 페이지로 서버를 확인하므로, httpd가 실행되어도 시작은 실패합니다.
  en: >-
    The server-status configuration was switched off on {{b}} after a security audit. The apache agent checks the server by that
    page, so its start fails although httpd runs.
breaks: [takeover]
change: b# mv /etc/httpd/conf.d/status.conf /etc/httpd/conf.d/status.conf.off
latent: true
incident:
  symptom: down
  bases: [san]
  needs: [stop, storage]
  do: b# pcs node standby {{a}}
  undo: b# pcs node unstandby {{a}}
  clues:
    - look: b# pcs status
      shows: "{{server}} start on {{b}}"
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|status page"
clues:
  - look: b# ls /etc/httpd/conf.d
    shows: status\.conf\.off
cure:
  - while: file('{{b}}', '/etc/httpd/conf.d/status.conf') == ''
    type: b# mv /etc/httpd/conf.d/status.conf.off /etc/httpd/conf.d/status.conf; pcs resource cleanup
