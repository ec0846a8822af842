skill: fencing
minutes: 5
bases: [pair]
title:
  ko: 펜스 레이스의 승자 정하기
  en: Choose who wins a fence race
hint:
  ko: 지연은 살아남아야 할 노드를 펜싱하는 쪽에 둡니다. 이미 설정된 지연도 확인하십시오.
  en: A delay belongs on the fencing of the node that should survive. Look for a delay that is there already.
explanation:
  ko: 장치의 지연과 priority-fencing-delay는 더해집니다.
  en: A device's delay and priority-fencing-delay add up.
source: Pacemaker Explained, pcmk_delay_base and priority-fencing-delay
touches: [fence-devices, quorum, timing, priority]
mayChange: [fence-* parameter pcmk_delay_*, fence-* parameter delay, fence-* parameter *_timeout, property stonith-timeout]

request:
  ko: 두 노드는 서로 연결이 끊기면 상대를 펜싱하려고 합니다.
  en: When the two nodes lose contact, each tries to fence the other.
checks:
  - after: |
      a# pcs node standby {{a}}; sleep 20; pcs node unstandby {{a}}; sleep 5
      fault# {kind: link, from: "{{a}}", to: "{{b}}", cut: true}
      wait# 90
    holds: now - machines.{{b}}.bootedAt > 100.0 && machines.{{b}}.cluster.quorate && !machines.{{a}}.cluster.quorate
    otherwise:
      ko: 서비스를 {{b}} 노드로 옮기고 연결을 끊었을 때 {{b}} 노드가 혼자 살아남지 못했습니다.
      en: The service was moved to {{b}} and the link was cut, but {{b}} wasn't the one survivor.
  - holds: size(resources('stonith')) <= size(machines.{{a}}.cluster.nodes)
    otherwise:
      ko: "요청에 필요 없는 펜스 장치가 있습니다."
      en: "There are more fence devices than the request needs."

requirements:
  - id: fixed-node
    explanation:
      ko: 장치의 고정 지연은 그 장치가 펜싱하는 노드를 보호합니다.
      en: A fixed delay on a device protects the node that the device fences.
    request:
      ko: >-
        이제 {{b}} 노드의 하드웨어가 더 좋으므로, 서비스가 어디에 있든 이 노드가 살아남아야 합니다. 5초에서 30초 사이의 여유를 주고, {{a}}의
        펜싱은 늦추지 마십시오.
      en: >-
        {{b}} now has the better hardware, so it must survive wherever the service runs. Give it a head start of 5 to 30 seconds, and
        don't delay the fencing of {{a}}.
    checks:
      - part: head-start
        fenceable: {node: '{{b}}', notBefore: 5, within: 32}
      - part: head-start
        fenceable: {node: '{{a}}', within: 3}
      - part: head-start
        holds: >-
          resources('stonith').all(r, seconds(parameter(r.id, 'pcmk_delay_max')) == 0 ||
          (seconds(parameter(r.id, 'pcmk_delay_base')) >= 5 && seconds(parameter(r.id, 'pcmk_delay_max')) <= 30))
        otherwise:
          ko: "무작위 지연 때문에 여유 시간이 5초에서 30초 사이를 벗어날 수 있습니다."
          en: "A random delay can make the head start less than 5 seconds, or more than 30."
      - after: &cut |
          a# pcs node standby {{b}}; sleep 20; pcs node unstandby {{b}}; sleep 5
          fault# {kind: link, from: "{{a}}", to: "{{b}}", cut: true}
          wait# 90
        holds: now - machines.{{b}}.bootedAt > 100.0 && machines.{{b}}.cluster.quorate
        otherwise:
          ko: 서비스가 {{a}}에 있을 때 연결을 끊자 {{b}} 노드가 펜싱되었습니다.
          en: With the service on {{a}}, {{b}} was fenced when the link was cut.
      - part: head-start
        holds: >-
          resources('stonith').all(r, parameter(r.id, 'pcmk_delay_base').contains(':') ||
          [sum([seconds(parameter(r.id, 'pcmk_delay_base')), seconds(parameter(r.id, 'delay'))])].all(wait, wait == 0 || (wait >= 5 && wait <= 30)))
        otherwise:
          ko: "{{a}}의 펜싱이 늦춰지거나, 여유 시간이 5초에서 30초 사이가 아닙니다."
          en: "The fencing of {{a}} is delayed, or the head start isn't between 5 and 30 seconds."
    solutions:
      - |
        a# pcs stonith update fence-{{a}} pcmk_delay_base=
        a# pcs stonith update fence-{{b}} pcmk_delay_base=10s
      - |
        a# pcs stonith update fence-{{a}} pcmk_delay_base=0
        a# pcs stonith update fence-{{b}} delay=8
    mistake: a# pcs stonith update fence-{{b}} pcmk_delay_base=5s

  - id: serving-node
    explanation:
      ko: priority-fencing-delay는 우선순위가 높은 리소스를 실행하는 노드를 보호하며, 리소스에 priority가 있어야 동작합니다.
      en: priority-fencing-delay protects whichever node runs the resources with the highest priority, if any has one.
    mayChange: [property priority-fencing-delay, default priority]
    request:
      ko: 어느 쪽이든 그 순간 {{service}}을 실행하는 노드가 운에 기대지 않고 살아남아야 합니다.
      en: Whichever node runs the {{service}} at that moment must survive, and not by luck.
    checks:
      - holds: seconds(option('priority-fencing-delay')) > 0 && resources('{{group}}').exists(r, score(meta(r.id, 'priority')) > 0)
        otherwise:
          ko: 서비스를 실행하는 노드에 시간 여유를 주는 설정이 없습니다.
          en: Nothing gives the node that runs the service a head start.
      - part: head-start
        holds: >-
          resources('stonith').all(r, resources('stonith').all(other, ['pcmk_delay_base', 'pcmk_delay_max'].all(name,
          sum([seconds(parameter(r.id, name)), seconds(parameter(r.id, 'delay'))]) <
          sum([seconds(parameter(other.id, 'pcmk_delay_base')), seconds(parameter(other.id, 'delay')), seconds(option('priority-fencing-delay'))]))))
        otherwise:
          ko: "펜스 장치의 지연이 그 여유 시간을 상쇄할 수 있습니다."
          en: "A fence device's own delay can cancel out that head start."
      - after: *cut
        holds: now - machines.{{a}}.bootedAt > 100.0 && machines.{{a}}.cluster.quorate
        otherwise:
          ko: 서비스가 {{a}}에 있을 때 연결을 끊자 {{a}} 노드가 펜싱되었습니다.
          en: With the service on {{a}}, that node was fenced when the link was cut.
    solutions:
      - |
        a# pcs stonith update fence-{{a}} pcmk_delay_base= # Precaution: a fixed delay shortens the head start.
        a# pcs resource meta {{server}} priority=10
        a# pcs property set priority-fencing-delay=15s
      - |
        a# pcs resource meta {{group}} priority=1
        a# pcs property set priority-fencing-delay=25
    mistake: a# pcs property set priority-fencing-delay=25s
