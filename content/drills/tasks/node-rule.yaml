skill: placement
minutes: 6
bases: [web]
title:
  ko: 노드 속성에 따라 배치하기
  en: Place by a node attribute
hint:
  ko: 위치 제약 조건에는 노드 이름 대신 규칙을 쓸 수 있습니다. 속성이 없는 노드도 생각하십시오.
  en: A location constraint can have a rule in place of a node's name. Remember the nodes that lack the attribute.
explanation:
  ko: 규칙은 속성이 바뀔 때마다 다시 평가됩니다.
  en: A rule is evaluated again whenever the attribute changes.
source: Pacemaker Explained, Using Rules to Determine Resource Location
values:
  app: [solver, renderer, analytics]
  attribute: [tier, plan, grade]
  wanted: [gold, premium]
setup: >-
  a# pcs resource create {{app}} ocf:pacemaker:Dummy; pcs node attribute {{b}} {{attribute}}={{wanted}}; pcs node attribute
  {{a}} {{attribute}}=basic
mayChange: ['placement of {{app}}', '{{app}} banned']
tolerated: [no-failover]

request:
  ko: >-
    `{{app}}` 리소스는 노드 속성 `{{attribute}}`의 값이 `{{wanted}}`인 노드에서 실행해야 합니다. 이 속성은 다른 팀이
    관리하며, 값이 바뀌면 리소스가 저절로 따라가야 합니다.
  en: >-
    `{{app}}` belongs on a node whose attribute `{{attribute}}` is `{{wanted}}`. Another team maintains that attribute, and the
    resource must follow by itself when it changes.
checks:
  - running: {resource: '{{app}}', on: '{{b}}'}
  - each: nodes
    after: a# pcs node attribute {{b}} {{attribute}}={{newPassword}}; pcs node attribute {{node}} {{attribute}}={{wanted}}; sleep 15
    running: {resource: '{{app}}', on: '{{node}}'}
    otherwise:
      ko: "{{node}}에만 {{attribute}}={{wanted}} 값을 주었지만 {{app}} 리소스가 따라가지 않았습니다."
      en: "{{app}} didn't follow {{attribute}}={{wanted}} to {{node}}."
  - holds: >-
      !cib('{{a}}', "//expression[@attribute='{{attribute}}'][@value][@value!='{{wanted}}' or not(@operation='eq' or @operation='ne')]")
    otherwise:
      ko: "규칙이 값이 {{wanted}}인지만 따지지 않아, 다른 값들을 서로 다르게 취급합니다."
      en: "A rule asks for more than whether the value is {{wanted}}, so it doesn't treat all other values alike."
  - probe:
      machine: '{{a}}'
      # This makes every move from one node to another.
      run: |
        from={{b}}
        for to in {{c}} {{a}} {{b}} {{a}} {{c}} {{b}}; do
          pcs node attribute $to {{attribute}}={{wanted}}; pcs node attribute $from {{attribute}}=; sleep 10
          crm_resource --locate -r {{app}} | grep -w $to || exit 1
          from=$to
        done
      limit: 150
    otherwise:
      ko: "그 값을 노드에서 노드로 옮겼을 때 {{app}} 리소스가 따라가지 않은 경우가 있습니다."
      en: "The value was passed from node to node, and {{app}} didn't always follow."
  - holds: >-
      !cib('{{a}}', "//rsc_location[.//expression/@attribute='{{attribute}}']//expression[@attribute!='{{attribute}}']")
    otherwise:
      ko: "규칙이 {{attribute}} 이외의 속성에 따라 예외를 둡니다."
      en: "The rule makes an exception that depends on something other than {{attribute}}."
  - holds: >-
      !cib('{{a}}', "//node[@uname='{{c}}']//nvpair[@name='{{attribute}}']")
    otherwise:
      ko: "다른 팀이 관리하는 속성이 {{c}}에 추가되었습니다."
      en: "{{c}} was given the attribute, which another team maintains."
  - holds: >-
      cib('{{a}}', "//node[@uname='{{a}}']//nvpair[@name='{{attribute}}'][@value='basic']") &&
      cib('{{a}}', "//node[@uname='{{b}}']//nvpair[@name='{{attribute}}'][@value='{{wanted}}']")
    otherwise:
      ko: 다른 팀이 관리하는 속성의 값이 바뀌었습니다.
      en: A value of the attribute, which another team maintains, has changed.

requirements:
  - id: only
    explanation:
      ko: 맞는 노드에 양수 점수를 주는 것은 선호일 뿐입니다. 다른 노드에서 실행되지 않게 하려면 맞지 않는 노드에 -INFINITY를 줍니다.
      en: A positive score for matching nodes is only a preference. To keep a resource off the others, give those -INFINITY.
    request:
      ko: 라이선스 조건이므로, 그런 노드가 없으면 실행되어서는 안 됩니다.
      en: Its licence demands this, so without such a node it must not run at all.
    checks:
      - part: no-match
        after: a# pcs node attribute {{b}} {{attribute}}={{newPassword}}; sleep 15
        holds: runs('{{app}}') == ''
        otherwise:
          ko: "{{attribute}}={{wanted}}인 노드가 없는데도 {{app}} 리소스가 실행되었습니다."
          en: "{{app}} ran although no node had {{attribute}}={{wanted}}."
      - part: no-match
        after: a# pcs node attribute {{b}} {{attribute}}=; sleep 15
        holds: runs('{{app}}') == ''
        otherwise:
          ko: "{{b}}에서 그 속성을 지웠는데도 {{app}} 리소스가 실행되었습니다."
          en: "{{app}} ran although the attribute was removed from {{b}}."
    solutions:
      - a# pcs constraint location {{app}} rule score=-INFINITY not_defined {{attribute}} or {{attribute}} ne {{wanted}}
      - a# pcs constraint location {{app}} rule score=-INFINITY {{attribute}} ne {{wanted}}
    mistake: a# pcs constraint location {{app}} avoids {{a}} {{c}}

  - id: preferably
    explanation:
      ko: 맞는 노드에 양수 점수를 주는 것은 선호이므로, 다른 노드도 넘겨받을 수 있습니다.
      en: A positive score for matching nodes is a preference, so the others can still take over.
    request:
      ko: 그런 노드가 없으면 느리더라도 다른 노드에서 실행되어야 합니다.
      en: Without such a node it must still run somewhere, however slowly.
    checks:
      - part: no-match
        after: a# pcs node standby {{b}}; sleep 15
        running: '{{app}}'
        otherwise:
          ko: "{{app}} 리소스가 {{attribute}}={{wanted}}인 유일한 노드에서 페일오버하지 않았습니다."
          en: "{{app}} didn't fail over from the only node with {{attribute}}={{wanted}}."
      - part: no-match
        after: nodes# pcs node attribute {{node}} {{attribute}}=basic; sleep 5
        running: '{{app}}'
        otherwise:
          ko: "{{attribute}}={{wanted}}인 노드가 없을 때 {{app}} 리소스가 자리를 얻지 못했습니다."
          en: "{{app}} got no place when no node had {{attribute}}={{wanted}}."
      - part: no-match
        after: nodes# pcs node attribute {{node}} {{attribute}}= --force; sleep 5
        running: '{{app}}'
        otherwise:
          ko: 모든 노드에서 {{attribute}} 속성을 지우자 {{app}} 리소스가 자리를 얻지 못했습니다.
          en: "{{app}} got no place when {{attribute}} was removed from every node."
    solutions:
      - a# pcs constraint location {{app}} rule score=500 {{attribute}} eq {{wanted}}
      - |
        a# pcs constraint location {{app}} rule score=1 {{attribute}} eq {{wanted}}
        a# pcs resource meta {{app}} resource-stickiness=0
    mistake: a# pcs constraint location {{app}} rule score=50 {{attribute}} eq {{wanted}}
