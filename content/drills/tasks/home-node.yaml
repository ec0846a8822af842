skill: placement
minutes: 4
bases: [web, pair]
title:
  ko: 애플리케이션의 기본 노드 정하기
  en: Give an application a home node
hint:
  ko: 이 리소스의 위치 점수와 스티키니스를 비교해 보십시오.
  en: Compare this resource's location scores with its stickiness.
explanation:
  ko: 다른 노드를 금지하면 페일오버할 수 없습니다.
  en: Banning the other nodes would prevent a failover.
source: Pacemaker Explained, Deciding Which Nodes a Resource Can Run On
values:
  app: [reports, search, mailer]
  home: ['{{a}}', '{{b}}']
  stickiness: [60, 300, 800]
setup: a# pcs resource create {{app}} ocf:pacemaker:Dummy meta resource-stickiness={{stickiness}}
mayChange: ['placement of {{app}}']

request:
  ko: "`{{app}}` 리소스는 {{home}}에서 가장 빠릅니다. 시작할 때는 항상 그 노드를 고르고, 그 노드를 쓸 수 없으면 다른 노드에서 실행되게 하십시오."
  en: "`{{app}}` is fastest on {{home}}. Make it choose that node whenever it starts, and run elsewhere while that node is unavailable."
checks:
  - after: |
      a# pcs resource disable {{app}}; sleep 10; pcs resource enable {{app}}
      wait# 15
    holds: >-
      runs('{{app}}') == '{{home}}' && machines.{{a}}.cluster.online.all(n, n == '{{home}}' || preference(n, '{{app}}') <
      preference('{{home}}', '{{app}}'))
    otherwise:
      ko: "{{app}} 리소스가 시작할 때 {{home}} 노드를 선호하지 않습니다."
      en: "{{app}} doesn't prefer {{home}} when it starts."
  - after: |
      a# pcs node standby {{home}}
      wait# 30
    running: '{{app}}'
    otherwise:
      ko: "{{home}} 노드를 스탠바이로 바꾸었을 때 {{app}} 리소스가 페일오버하지 않았습니다."
      en: "{{app}} didn't fail over when {{home}} was put into standby."

requirements:
  - id: failback
    explanation:
      ko: 위치 점수가 스티키니스보다 크면 리소스가 페일백합니다.
      en: A resource fails back if its location score exceeds its stickiness.
    request:
      ko: "{{home}} 노드가 돌아오면 저절로 그 노드로 돌아가야 합니다."
      en: When {{home}} is back, it must return there by itself.
    checks:
      - part: return
        each: nodes
        after: &return |
          a# pcs node standby --all; pcs node unstandby {{node}}
          wait# 30
          a# pcs node unstandby {{home}}
          wait# 30
        running: {resource: '{{app}}', on: '{{home}}'}
        otherwise:
          ko: "{{home}} 노드가 돌아왔지만 {{app}} 리소스가 페일백하지 않았습니다."
          en: "{{app}} didn't fail back when {{home}} returned."
    solutions:
      - a# pcs constraint location {{app}} prefers {{home}}=1000
      - |
        a# pcs constraint location {{app}} prefers {{home}}=10
        a# pcs resource meta {{app}} resource-stickiness=0
    mistake: a# pcs constraint location {{app}} prefers {{home}}=50

  - id: stay
    explanation:
      ko: 위치 점수가 스티키니스보다 작으면 시작할 때만 그 노드를 고르고, 페일백하지 않습니다.
      en: A location score below the resource's stickiness only decides where it starts, so it doesn't fail back.
    request:
      ko: 옮길 때마다 세션이 끊기므로, {{home}} 노드가 돌아와도 실행 중인 노드에 머물러야 합니다.
      en: Every move drops its sessions, so it must stay where it is when {{home}} comes back.
    checks:
      - part: return
        each: nodes
        after: *return
        holds: runs('{{app}}') == '{{node}}'
        otherwise:
          ko: "{{home}} 노드가 돌아오자 {{app}} 리소스가 실행 중이던 노드를 떠났습니다."
          en: "{{app}} left its node when {{home}} returned."
    solutions:
      - a# pcs constraint location {{app}} prefers {{home}}=50
      - |
        a# pcs constraint location {{app}} prefers {{home}}=2000
        a# pcs resource meta {{app}} resource-stickiness=INFINITY
    mistake: a# pcs constraint location {{app}} prefers {{home}}
