topic: fencing
area: operations
bases: [web, pair, san]
title:
  ko: 사소한 장애에도 노드를 펜싱합니다
  en: A minor failure fences the node
explanation:
  ko: "{{server}} 리소스의 monitor에 on-fail=fence가 설정되어 있습니다. 프로세스를 다시 시작하면 될 장애에도 노드 전체가 재시작됩니다."
  en: >-
    The monitor of {{server}} has on-fail=fence. A failure that a restart of the process would repair restarts the whole node.
breaks: [recovery, stop]
change: a# pcs resource update {{server}} op monitor interval=20s on-fail=fence
latent: true
incident:
  symptom: restart
  bases: [web, pair]
  needs: [fencing, quorum, boot, takeover]
  do: a# pkill -9 httpd
  clues:
    - look: b# pcs stonith history
      shows: reboot of {{a}} successful
  log: Unexpected result|will be fenced|was terminated
clues:
  - look: b# pcs resource config {{server}}
    shows: on-fail=fence
cure:
  - while: cib('{{b}}', "//primitive[@id='{{server}}']//op[@on-fail='fence']")
    type: b# pcs resource update {{server}} op monitor interval=20s on-fail=restart
