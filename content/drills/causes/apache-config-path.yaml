topic: agents
area: parameters
bases: [web]
title:
  ko: Apache 설정 파일의 경로가 틀렸습니다
  en: The path of Apache's configuration is wrong
explanation:
  ko: "{{server}} 리소스의 configfile에 오타가 있습니다. 파일이 없으면 에이전트가 시작에 실패하고, 클러스터는 노드를 하나씩 시도한 끝에 포기합니다."
  en: >-
    The configfile of {{server}} has a typo. Without the file the agent fails to start, and the cluster gives up on one node after
    the other.
incident:
  symptom: down
  needs: [stop, takeover]
  do: a# pcs resource update {{server}} configfile=/etc/httpd/conf/httpd.con
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing"
clues:
  - look: b# pcs status
    shows: "{{server}} start on.*[Nn]ot installed"
  - look: b# pcs resource debug-start {{server}}
    shows: httpd.con not found
cure:
  - while: resources('apache configfile=/etc/httpd/conf/httpd.con').size() > 0
    type: b# pcs resource update {{server}} configfile=/etc/httpd/conf/httpd.conf; pcs resource cleanup
