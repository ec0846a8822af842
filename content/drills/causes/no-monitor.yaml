topic: agents
area: operations
bases: [web, pair, san, drbd]
title:
  ko: 서버를 감시하지 않습니다
  en: The server isn't monitored
explanation:
  ko: "{{server}} 리소스에서 monitor 작업이 지워졌습니다. 클러스터는 프로세스가 죽어도 알지 못하고 계속 Started로 표시합니다."
  en: >-
    The monitor operation of {{server}} was removed. The cluster doesn't notice when the process dies, and keeps showing it as
    Started.
breaks: [recovery]
change: a# pcs resource op remove {{server}} monitor
latent: true
incident:
  symptom: down
  bases: [web, pair]
  needs: [stop]
  do: a# pkill -9 httpd
  clues:
    - look: client# curl -m 5 http://{{address}}/
      shows: Connection refused
  log: code=killed|-- .*{{server}}-monitor
clues:
  - look: b# pcs resource config {{server}}
    shows: "Operations:|(start|stop): "
    lacks: monitor
cure:
  - while: >-
      cib('{{b}}', "//primitive[@id='{{server}}']") && !cib('{{b}}', "//primitive[@id='{{server}}']//op[@name='monitor']")
    type: b# pcs resource op add {{server}} monitor interval=20s
wrong:
  restart: b# pcs resource restart {{server}}
