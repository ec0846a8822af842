skill: resources
minutes: 5
bases: [web, pair]
title:
  ko: 실패한 리소스를 옮길 시점 정하기
  en: Decide when a failing resource moves
hint:
  ko: 클러스터는 노드별로 실패 횟수를 셉니다. 그 한도와 만료 시간은 메타 속성입니다.
  en: The cluster counts failures for each node. Meta attributes set the limit, and when the count expires.
explanation:
  ko: 실패 횟수가 migration-threshold에 이르면 리소스는 그 노드를 떠납니다. 관리자가 정리하거나 failure-timeout이 지나야 돌아올 수 있습니다.
  en: >-
    A resource leaves a node when its fail count there reaches migration-threshold. It can return only after a cleanup, or once
    failure-timeout has passed.
source: Pacemaker Explained, Failure Response
values:
  app: [gateway, notifier, importer]
setup: a# pcs resource create {{app}} ocf:pacemaker:Dummy; pcs constraint location {{app}} prefers {{b}}=500
mayChange: ['{{app}} meta migration-threshold', '{{app}} meta failure-timeout', '{{app}} meta resource-stickiness',
  '{{app}} op monitor', property cluster-recheck-interval]

request:
  ko: "{{b}} 노드를 선호하는 `{{app}}` 리소스가 가끔 죽습니다. 이 리소스의 복구 방식만 바꾸십시오."
  en: "`{{app}}`, which prefers {{b}}, crashes now and then. Change how the cluster recovers it, and no other resource."
checks:
  - running: {resource: '{{app}}', on: '{{b}}'}
  - part: nothing-else
    holds: same(meta('{{server}}', 'migration-threshold'), 'INFINITY')
    otherwise:
      ko: "{{server}} 리소스의 복구 방식도 바뀌었습니다."
      en: The recovery of {{server}} has changed too.
  - part: nothing-else
    holds: operations('{{app}}').all(o, o.name != 'monitor' || o['on-fail'] == 'restart')
    otherwise:
      ko: "모니터의 on-fail 때문에 이 리소스만 복구하는 것과는 다른 대응을 합니다."
      en: "A monitor's on-fail does something other than recover this one resource."
  - part: nothing-else
    holds: >-
      !cib('{{a}}', "//nvpair[@name='migration-threshold' or @name='failure-timeout'][not(ancestor::primitive[@id='{{app}}'])][not(../rule)]")
    otherwise:
      ko: "{{app}} 이외의 리소스에도 적용되는 복구 설정이 있습니다."
      en: A recovery setting applies to other resources than {{app}}.

requirements:
  - id: move-and-return
    request:
      ko: 한 번만 죽어도 다른 노드로 옮기고, 1분에서 5분 사이에 저절로 돌아와야 합니다.
      en: After a single crash it must move to another node, and return by itself between one and five minutes later.
    checks:
      - after: b# rm /run/Dummy-{{app}}.state; sleep 55
        holds: "!(runs('{{app}}') in ['', '{{b}}'])"
        otherwise:
          ko: 죽고 55초가 지났을 때 {{app}} 리소스가 다른 노드에서 실행되고 있지 않았습니다.
          en: 55 s after a crash, {{app}} wasn't running on another node.
      - part: return
        after: |
          b# rm /run/Dummy-{{app}}.state; sleep 55
          wait# 275
        running: {resource: '{{app}}', on: '{{b}}'}
        otherwise:
          ko: "{{app}} 리소스가 죽은 지 5분이 지나도 돌아오지 않았습니다."
          en: "{{app}} hadn't returned five minutes after its crash."
      - part: return
        holds: seconds(meta('{{app}}', 'failure-timeout')) >= 60 && seconds(meta('{{app}}', 'failure-timeout')) <= 300
        otherwise:
          ko: "{{app}} 리소스의 실패 기록이 1분에서 5분 사이에 만료되지 않습니다."
          en: A failure of {{app}} doesn't expire after one to five minutes.
    solutions:
      - a# pcs resource meta {{app}} migration-threshold=1 failure-timeout=2min
      - a# pcs resource update {{app}} meta migration-threshold=1 failure-timeout=300
    mistake: a# pcs resource meta {{app}} migration-threshold=1

  - id: restart-first
    values: {restarts: [2, 3]}
    request:
      ko: "{{restarts}}번까지는 그 자리에서 재시작하고, 한 번 더 죽으면 다른 노드로 옮겨 관리자가 조치할 때까지 돌아오지 않아야 합니다."
      en: It must be restarted in place {{restarts}} times. After one more crash it must move, and stay away until an administrator steps in.
    checks:
      - after: b# for crash in $(seq {{restarts}}); do rm -f /run/Dummy-{{app}}.state; sleep 20; done
        running: {resource: '{{app}}', on: '{{b}}'}
        otherwise:
          ko: "{{app}} 리소스가 {{restarts}}번 죽는 동안 {{b}}에 머물지 않았습니다."
          en: "{{app}} didn't stay on {{b}} through {{restarts}} crashes."
      - after: |
          b# for crash in $(seq {{restarts}}); do rm -f /run/Dummy-{{app}}.state; sleep 20; done
          b# rm /run/Dummy-{{app}}.state; sleep 30
        holds: "!(runs('{{app}}') in ['', '{{b}}'])"
        otherwise:
          ko: "{{app}} 리소스가 {{restarts}}번 재시작한 뒤에 또 죽었지만 다른 노드로 옮겨 가지 않았습니다."
          en: "{{app}} didn't move when it crashed again after {{restarts}} restarts."
      - part: return
        holds: seconds(meta('{{app}}', 'failure-timeout')) == 0
        otherwise:
          ko: 실패 기록이 만료되어 {{app}} 리소스가 저절로 돌아옵니다.
          en: The failures of {{app}} expire, so it would return by itself.
    solutions:
      - a# pcs resource meta {{app}} migration-threshold=$(({{restarts}} + 1))
      - a# crm_resource -r {{app}} --meta -p migration-threshold -v $(({{restarts}} + 1))
    mistake: a# pcs resource meta {{app}} migration-threshold={{restarts}}
