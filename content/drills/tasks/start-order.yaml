skill: placement
minutes: 3
bases: [web, pair]
title:
  ko: 의존하는 순서대로 시작하기
  en: Start applications in order
hint:
  ko: 순서와 위치는 별개의 제약 조건입니다. 그룹은 둘 다 뜻합니다.
  en: Order and place are separate constraints. A group implies both.
explanation:
  ko: 순서 제약 조건은 언제 시작할지만, 코로케이션은 어디서 실행할지만 정합니다. 그룹은 둘 다 정하므로 같은 노드에 있어야 할 때만 맞습니다.
  en: >-
    An order constraint says only when a resource starts, and a colocation only where. A group says both, so it fits only if the
    two must share a node.
source: Pacemaker Explained, Optional and mandatory ordering, and Groups
values:
  queue: [broker, queue, spooler]
  worker: [worker, consumer, dispatcher]
setup: a# for name in {{worker}} {{queue}}; do pcs resource create $name ocf:pacemaker:Dummy; done
mayChange: ['placement of {{worker}}', 'placement of {{queue}}']

request:
  ko: >-
    `{{worker}}` 리소스는 `{{queue}}` 없이는 동작하지 않습니다. 그것이 시작된 뒤에 시작하고, 중지되면 함께 중지되게 하십시오. 반대로
    `{{queue}}` 리소스는 혼자서도 실행되어야 합니다.
  en: "`{{worker}}` can't work without `{{queue}}`. It must start after it, and stop when it stops. `{{queue}}` must be able to run alone."
checks:
  - running: '{{worker}}'
  - startsBefore: ['{{queue}}', '{{worker}}']
  - after: a# pcs resource disable {{queue}}; sleep 15
    holds: runs('{{worker}}') == ''
    otherwise:
      ko: "{{queue}} 리소스를 중지해도 {{worker}} 리소스가 계속 실행되었습니다."
      en: "{{worker}} kept running after {{queue}} was stopped."
  - after: a# pcs resource disable {{worker}} {{queue}}; sleep 15; pcs resource enable {{queue}}; sleep 15
    running: '{{queue}}'
    otherwise:
      ko: "{{worker}} 리소스가 중지된 동안 {{queue}} 리소스가 시작되지 않았습니다."
      en: "{{queue}} didn't start while {{worker}} was stopped."

requirements:
  - id: same-node
    request:
      ko: 둘은 로컬 소켓으로 통신하므로 반드시 같은 노드에 있어야 합니다.
      en: They talk through a local socket, so they must always share a node.
    checks:
      - part: placement
        holds: follows('{{worker}}', '{{queue}}')
        otherwise:
          ko: "{{worker}} 리소스가 {{queue}} 리소스의 배치를 따르게 하는 설정이 없습니다."
          en: Nothing makes {{worker}} follow {{queue}}.
    solutions:
      - a# pcs resource group add messaging {{queue}} {{worker}}
      - |
        a# pcs constraint order {{queue}} then {{worker}}
        a# pcs constraint colocation add {{worker}} with {{queue}}
    mistake: a# pcs constraint colocation add {{worker}} with {{queue}}

  - id: any-node
    request:
      ko: 둘은 네트워크로 통신하며, 서로 다른 노드에서도 실행될 수 있어야 합니다.
      en: They talk over the network, and must remain able to run on different nodes.
    checks:
      - part: placement
        holds: "!follows('{{worker}}', '{{queue}}') && !follows('{{queue}}', '{{worker}}')"
        otherwise:
          ko: "{{worker}}, {{queue}} 리소스가 같은 노드에 묶여 있습니다."
          en: "{{worker}} and {{queue}} are tied to the same node."
      - part: placement
        holds: "!apart('{{worker}}', '{{queue}}')"
        otherwise:
          ko: "{{worker}}, {{queue}} 리소스가 이제 한 노드에서 함께 실행될 수 없습니다."
          en: "{{worker}} and {{queue}} can no longer share a node."
    solutions:
      - a# pcs constraint order {{queue}} then {{worker}}
      - a# pcs constraint order set {{queue}} {{worker}}
    mistake: a# pcs constraint order {{queue}} then {{worker}} kind=Optional
