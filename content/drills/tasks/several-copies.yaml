skill: resources
minutes: 4
bases: [web]
title:
  ko: 여러 노드에서 동시에 실행하기
  en: Run several copies
hint:
  ko: 클론의 인스턴스 수는 메타 속성으로, 위치는 제약 조건으로 정합니다.
  en: A meta attribute limits how many instances a clone has. Constraints limit where they run.
source: Pacemaker Explained, Clone Options
values:
  app: [collector, resolver, relay]
setup: a# pcs resource create {{app}} ocf:pacemaker:Dummy
mayChange: ['placement of {{app}}', '{{app}} cloned', '{{app}} meta clone-*', '{{app}} meta interleave', '{{app}} meta globally-unique', '{{app}} meta notify']

request:
  ko: "`{{app}}` 리소스 하나로는 부하를 감당하지 못합니다."
  en: One instance of `{{app}}` can no longer carry the load.
checks:
  - holds: size(resource('{{app}}').machines) == 2
    otherwise:
      ko: "{{app}} 리소스가 정확히 두 노드에서 실행되고 있지 않습니다."
      en: "{{app}} isn't running on exactly two nodes."

requirements:
  - id: any-two
    explanation:
      ko: 클론은 기본적으로 노드마다 하나씩 실행됩니다. clone-max는 개수만 제한하므로 남는 노드가 예비가 됩니다.
      en: By default a clone runs once on every node. clone-max limits only the number, so the remaining node is a spare.
    request:
      ko: 이 리소스를 정확히 두 노드에서 실행하고, 어느 노드가 빠져도 두 개를 유지하십시오.
      en: Run this resource on exactly two nodes, and keep it at two whichever node drops out.
    checks:
      - part: placement
        each: nodes
        after: a# pcs node standby {{node}}; sleep 20
        holds: size(resource('{{app}}').machines) == 2
        otherwise:
          ko: "{{node}} 노드가 스탠바이일 때 {{app}} 인스턴스가 두 개가 아니었습니다."
          en: With {{node}} in standby, {{app}} didn't have two instances.
    solutions:
      - a# pcs resource clone {{app}} meta clone-max=2
      - |
        a# pcs resource clone {{app}}
        a# pcs resource meta {{app}}-clone clone-max=2
    mistake: a# pcs resource clone {{app}}

  - id: all-but-one
    explanation:
      ko: >-
        클론은 기본적으로 노드마다 하나씩 실행됩니다. 금지된 노드에서는 다른 노드가 다운되어도 실행되지 않습니다. clone-max는 개수만
        제한합니다.
      en: >-
        By default a clone runs once on every node. A ban keeps it off one node, even when another fails. clone-max limits only the
        number.
    mayChange: ['{{app}} banned from {{c}}']
    request:
      ko: 이 리소스를 {{c}} 이외의 모든 노드에서 실행하십시오. {{c}}에서는 어떤 경우에도 실행되면 안 됩니다.
      en: Run this resource on every node except {{c}}, where it must never run.
    tolerated: [leftover-ban]
    checks:
      - part: placement
        after: a# pcs node standby {{a}} {{b}}; sleep 20
        holds: runs('{{app}}') == ''
        otherwise:
          ko: 다른 노드가 스탠바이일 때 {{app}} 리소스가 {{c}}에서 실행되었습니다.
          en: "{{app}} ran on {{c}} while the other nodes were in standby."
    solutions:
      - |
        a# pcs resource clone {{app}}
        a# pcs constraint location {{app}}-clone avoids {{c}}
      - |
        a# pcs resource clone {{app}}
        a# pcs resource ban {{app}}-clone {{c}}
    mistake: a# pcs resource clone {{app}} meta clone-max=2; pcs constraint location {{app}}-clone prefers {{a}} {{b}}
