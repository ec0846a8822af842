topic: agents
area: software
bases: [web, pair, gfs2, drbd]
title:
  ko: 예비 노드의 설정 파일에 오류가 있습니다
  en: The spare node's configuration has an error
explanation:
  ko: "{{b}}의 /etc/httpd/conf.d/tuning.conf에 오타가 있습니다. 그 노드에서는 httpd가 실행되고 있지 않아서 페일오버 전에는 아무도 알지 못합니다."
  en: >-
    /etc/httpd/conf.d/tuning.conf has a typo on {{b}}. httpd doesn't run there, so nobody notices until a failover.
breaks: [takeover]
change: |
  a# echo 'KeepAliveTimeout 15' > /etc/httpd/conf.d/tuning.conf
  b# echo 'KeepAliveTimout 15' > /etc/httpd/conf.d/tuning.conf
latent: true
incident:
  symptom: down
  bases: [pair]
  needs: [stop, storage]
  do: b# pcs node standby {{a}}
  undo: b# pcs node unstandby {{a}}
  clues:
    - look: b# pcs status
      shows: "{{server}} start on {{b}}"
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|Invalid command"
clues:
  - look: b# httpd -t
    shows: Invalid command 'KeepAliveTimout'
cure:
  - while: file('{{b}}', '/etc/httpd/conf.d/tuning.conf').contains('Timout')
    type: b# sed -i s/Timout/Timeout/ /etc/httpd/conf.d/tuning.conf; pcs resource cleanup
