topic: agents
area: operations
bases: [pair]
title:
  ko: 실패 횟수가 모든 노드에서 한도에 이르렀습니다
  en: The fail count has reached its limit on every node
explanation:
  ko: >-
    {{server}} 리소스는 migration-threshold=1이고 failure-timeout이 없습니다. 앞서 {{a}}에서 한 번 실패한 기록을 아무도 지우지 않았고, {{b}}에서도 한 번 실패하자 실행할 노드가
    없어졌습니다.
  en: >-
    {{server}} has migration-threshold=1 and no failure-timeout. Nobody cleaned up an earlier failure on {{a}}, so one more
    failure on {{b}} left no node to run on.
breaks: [recovery]
change: |
  a# pcs resource meta {{server}} migration-threshold=1; pkill -9 httpd
  wait# 40
incident:
  symptom: down
  needs: [stop, takeover, fencing, quorum]
  do: b# pkill -9 httpd
  log: Setting fail-count|migration threshold
clues:
  - look: b# crm_mon -1rf
    shows: migration-threshold=1 fail-count=1
cure:
  - while: cib('{{b}}', "//primitive[@id='{{server}}']//nvpair[@name='migration-threshold' and @value='1']")
    type: b# pcs resource meta {{server}} migration-threshold=3 failure-timeout=10min; pcs resource cleanup
