skill: operation
minutes: 3
bases: [web]
title:
  ko: 예정된 작업 준비하기
  en: Prepare for planned work
hint:
  ko: 클러스터 전체, 노드 하나, 리소스 하나 가운데 필요한 만큼만 클러스터의 관리에서 빼십시오.
  en: You can take the whole cluster, a node or one resource out of normal operation. Take no more than is needed.
explanation:
  ko: 클러스터 전체의 유지보수 모드는 다른 서비스의 페일오버까지 막습니다.
  en: Maintenance mode for the whole cluster would also end the failover of everything else.
source: Pacemaker Explained, Standby Mode; pcs(8), resource unmanage
standalone: true
values:
  app: [archive, wiki, tracker]
setup: a# pcs resource create {{app}} ocf:pacemaker:Dummy; pcs constraint location {{app}} prefers {{c}}=500

requirements:
  - id: empty-node
    explanation:
      ko: 스탠바이 노드는 리소스를 내보내지만 투표는 계속합니다.
      en: A node in standby gives up its resources but keeps its vote.
    mayChange: ['{{c}} node standby', 'banned from {{c}}']
    request:
      ko: >-
        이번 주에 {{c}} 노드의 팬을 점검합니다. 별도의 통보가 있을 때까지 재부팅한 뒤에도 이 노드에는 어떤 리소스도 배치되면 안 됩니다. 쿼럼 투표는
        계속해야 하고, `{{app}}` 리소스는 다른 노드에서 실행되어야 합니다.
      en: >-
        The fans of {{c}} are being checked this week. Until further notice, even after a reboot, no resource may be placed on it. It
        must keep its vote, and `{{app}}` must run elsewhere.
    tolerated: [standby]
    live: "!(runs('{{app}}') in ['', '{{c}}'])"
    checks:
      - running: '{{app}}'
      - holds: machines.{{a}}.cluster.standby.all(n, n == '{{c}}')
        inEffect: true
        otherwise:
          ko: 다른 노드가 스탠바이 상태입니다.
          en: Another node is in standby.
      - after: a# pcs resource create new-{{record}} ocf:pacemaker:Dummy; pcs node standby {{a}} {{b}}; sleep 30
        holds: "!resources('ocf|stonith').exists(r, '{{c}}' in r.machines)"
        otherwise:
          ko: "{{c}} 노드에 여전히 리소스가 배치됩니다."
          en: "{{c}} still takes resources."
    solutions:
      - a# pcs node standby {{c}}
      - c# crm_attribute -N {{c}} -n standby -v on
    mistake: a# pcs resource ban {{app}} {{c}}

  - id: hands-off
    explanation:
      ko: 관리하지 않는 리소스는 그 자리에 남고, 중지되어도 복구되지 않습니다.
      en: An unmanaged resource stays where it is, and isn't recovered if it stops.
    request:
      ko: >-
        공급 업체가 `{{app}}` 애플리케이션을 업그레이드하면서 직접 중지하고 시작할 예정입니다. 지금은 실행 중인 채로 두되, 클러스터가 이것을 시작하거나
        중지하지 않게 하십시오. 다른 리소스는 모든 노드에서 계속 보호해야 합니다.
      en: >-
        The vendor will upgrade `{{app}}`, and stop and start it by hand. Leave it running, but have the cluster neither start nor
        stop it. Everything else must stay protected, on all nodes.
    tolerated: [unmanaged, no-monitor]
    mayChange: ['{{app}} op monitor', '{{app}} meta is-managed', '{{app}} meta maintenance']
    live: "!resource('{{app}}').managed && runs('{{app}}') == '{{c}}'"
    checks:
      - holds: resources('ocf|stonith').all(r, r.managed == (r.id != '{{app}}'))
        otherwise:
          ko: 클러스터가 {{app}} 리소스를 아직 관리하거나, 다른 리소스를 관리하지 않습니다.
          en: The cluster still manages {{app}}, or no longer manages something else.
      - beforeRestart: true
        probe: {machine: '{{c}}', run: 'test -e /run/Dummy-{{app}}.state'}
        otherwise:
          ko: "작업을 끝냈을 때 {{app}} 애플리케이션이 실행 중이 아니었습니다."
          en: "{{app}} wasn't running when you finished."
    solutions:
      - a# pcs resource unmanage {{app}}
      - a# pcs resource meta {{app}} maintenance=true
    mistake: a# pcs property set maintenance-mode=true
