skill: placement
minutes: 4
bases: [web, pair]
title:
  ko: 두 애플리케이션 떼어 놓기
  en: Keep two applications apart
hint:
  ko: 코로케이션 제약 조건의 점수와 방향을 생각해 보십시오. 스티키니스도 점수에 더해집니다.
  en: Think about the score and the direction of a colocation constraint. Stickiness counts towards the score too.
source: Pacemaker Explained, Mandatory Placement and Advisory Placement
values:
  database: [orders-db, stock-db, ledger-db]
  job: [reindex, nightly-batch, bulk-import]
setup: a# for name in {{database}} {{job}}; do pcs resource create $name ocf:pacemaker:Dummy; done
mayChange: ['placement of {{database}}', 'placement of {{job}}']

request:
  ko: 배치 작업 `{{job}}` 때문에 데이터베이스 `{{database}}`의 응답이 느려집니다. 둘을 서로 다른 노드에서 실행하십시오.
  en: The batch job `{{job}}` slows down the database `{{database}}`. Run them on different nodes.
checks:
  - each: nodes
    after: |
      a# pcs node standby --all; pcs node unstandby {{node}}
      wait# 30
      a# set -- {{nodes}} {{nodes}}; until test $1 = {{node}}; do shift; done; pcs node unstandby $2; sleep 20
    holds: &apart runs('{{job}}') != '' && runs('{{database}}') != '' && runs('{{job}}') != runs('{{database}}')
    otherwise: &together
      ko: "{{node}} 노드만 남았다가 다른 노드가 돌아왔을 때 {{job}}, {{database}} 리소스가 따로 실행되지 않았습니다."
      en: When a second node rejoined {{node}}, {{job}} and {{database}} didn't run apart.
  - after: |
      a# pcs node standby --all; pcs node unstandby {{a}}
      wait# 30
      a# pcs resource disable {{database}} {{job}}; pcs node unstandby {{b}}; sleep 10; pcs resource enable {{database}} {{job}}; sleep 10
    holds: *apart
    otherwise:
      ko: "{{job}}, {{database}} 리소스를 재시작했을 때 서로 다른 노드에서 실행되지 않았습니다."
      en: When restarted, {{job}} and {{database}} didn't run on different nodes.
  - each: nodes
    after: |
      a# pcs node standby --all; pcs node unstandby {{node}}
      wait# 30
      a# set -- {{nodes}} {{nodes}}; until test $2 = {{node}}; do shift; done; pcs node unstandby $1; sleep 20
    holds: *apart
    otherwise: *together
  - holds: *apart
    inEffect: true
    otherwise:
      ko: "{{job}}, {{database}} 리소스가 서로 다른 노드에서 실행되고 있지 않습니다."
      en: "{{job}} and {{database}} aren't running on different nodes."
  - holds: "!waitsFor('{{database}}', '{{job}}')"
    otherwise:
      ko: "{{database}} 리소스가 이제 {{job}} 없이는 시작할 수 없습니다."
      en: "{{database}} can no longer start without {{job}}."

requirements:
  - id: never
    explanation:
      ko: 점수가 -INFINITY인 코로케이션은 노드가 하나만 남아도 지켜지므로 종속된 쪽이 중지됩니다.
      en: A colocation of -INFINITY holds even on the last node, so the dependent resource stops.
    request:
      ko: 어느 노드든 하나만 남으면 데이터베이스만 실행하고, 배치 작업은 다른 노드가 돌아올 때까지 기다려야 합니다.
      en: If only one node is left, whichever it is, the database runs there and the job waits until another is back.
    checks:
      - part: last-node
        each: nodes
        after: |
          a# pcs node standby --all; pcs node unstandby {{node}}
          wait# 30
        holds: runs('{{database}}') == '{{node}}' && runs('{{job}}') == ''
        otherwise:
          ko: "{{node}} 노드만 남았을 때 {{database}} 리소스가 단독으로 실행되지 않았습니다."
          en: With only {{node}} left, {{database}} wasn't running there alone.
    solutions:
      - a# pcs constraint colocation add {{job}} with {{database}} -INFINITY
      - |
        b# pcs cluster cib new.xml
        b# pcs -f new.xml constraint colocation add {{job}} with {{database}} score=-1000000
        b# pcs cluster cib-push new.xml --config
    mistake: a# pcs constraint colocation add {{database}} with {{job}} -INFINITY

  - id: unless-alone
    explanation:
      ko: >-
        점수가 유한한 음수인 코로케이션은 선호일 뿐이므로 노드가 하나만 남으면 둘이 함께 실행됩니다. 다시 떨어지려면 그 크기가 스티키니스보다 커야
        합니다.
      en: >-
        A colocation with a finite negative score is only a preference, so both resources run on the last node. It must outweigh
        stickiness to part them again.
    request:
      ko: 다만 어느 노드든 하나만 남으면 둘 다 그 노드에서 실행하고, 다른 노드가 돌아오면 저절로 다시 떨어져야 합니다.
      en: But if only one node is left, whichever it is, both must run there, and part by themselves when another is back.
    checks:
      - part: last-node
        each: nodes
        after: |
          a# pcs node standby --all; pcs node unstandby {{node}}
          wait# 30
        holds: runs('{{database}}') == '{{node}}' && runs('{{job}}') == '{{node}}'
        otherwise:
          ko: "{{node}} 노드만 남았을 때 {{job}}, {{database}} 중 실행되지 않은 리소스가 있었습니다."
          en: With only {{node}} left, {{job}} and {{database}} didn't both run.
    solutions:
      - a# pcs constraint colocation add {{job}} with {{database}} -500
      - |
        a# pcs resource meta {{job}} resource-stickiness=0
        a# pcs constraint colocation add {{job}} with {{database}} -10
    mistake: a# pcs constraint colocation add {{job}} with {{database}} -50
