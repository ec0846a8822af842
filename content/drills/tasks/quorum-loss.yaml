skill: quorum
minutes: 3
bases: [web]
title:
  ko: 쿼럼을 잃었을 때의 동작 정하기
  en: Decide what a minority does
hint:
  ko: 쿼럼이 없는 파티션의 동작은 클러스터 속성 하나가 정합니다.
  en: One cluster property says what a partition without quorum does.
explanation:
  ko: ignore는 소수 파티션도 리소스를 시작하고 펜싱하게 하므로 스플릿 브레인을 부릅니다.
  en: ignore lets it start resources and fence the majority, which invites a split brain.
source: Pacemaker Explained, Cluster Options
touches: [quorum]
mayChange: [property no-quorum-policy]

request:
  ko: 세 노드 중 혼자 남은 노드는 다른 노드를 펜싱하거나 그 리소스를 넘겨받아서는 안 됩니다.
  en: A node that finds itself alone, of the three, must neither fence the others nor take over their resources.
checks:
  - after: &alone |
      a# pcs node standby {{b}} {{c}}; sleep 20
      host# virsh destroy {{b}}; virsh destroy {{c}}
      wait# 90
    holds: "!machines.{{a}}.cluster.quorate && !machines.{{b}}.running && machines.{{a}}.running && now - machines.{{a}}.bootedAt > 100.0"
    otherwise:
      ko: "혼자 남은 {{a}} 노드가 쿼럼 없이 켜진 채로 기다리지 않았습니다."
      en: "Left alone, {{a}} didn't stay up and wait without quorum."
  - holds: "!same(option('no-quorum-policy'), 'ignore')"
    otherwise:
      ko: "혼자 남은 노드가 다른 노드를 펜싱하려고 합니다. 펜싱이 실패해서 그러지 못했을 뿐입니다."
      en: "A node that is left alone tries to fence the others. Only a failure of the fencing stopped it."

requirements:
  - id: keep-running
    explanation:
      ko: no-quorum-policy가 freeze이면 소수 파티션은 실행 중인 리소스만 유지합니다.
      en: With no-quorum-policy=freeze, a minority keeps only the resources that it has.
    values: {before: [stop, ignore]}
    setup: a# pcs property set no-quorum-policy={{before}}
    request:
      ko: 다만 {{service}}은 읽기 전용이므로, 그 노드에서 이미 실행 중이었다면 계속 실행해야 합니다.
      en: But the {{service}} only reads its data, so if that node already runs it, it must carry on.
    checks:
      - after: *alone
        probe: {machine: '{{client}}', run: 'curl -fsm 5 {{address}}/records.txt'}
        otherwise:
          ko: "{{a}} 노드가 쿼럼을 잃자 서비스가 중지되었습니다."
          en: The service stopped when {{a}} lost quorum.
    solutions:
      - a# pcs property set no-quorum-policy=freeze
      - b# crm_attribute -n no-quorum-policy -v freeze
    mistake: a# pcs property set no-quorum-policy=ignore

  - id: let-go
    explanation:
      ko: no-quorum-policy가 stop이면 소수 파티션은 리소스를 중지합니다.
      en: With no-quorum-policy=stop, a minority stops its resources.
    values: {before: [freeze, ignore]}
    setup: a# pcs property set no-quorum-policy={{before}}
    request:
      ko: 지난주에는 그런 노드가 오래된 데이터를 계속 제공했습니다. 재부팅하지 않고 서비스를 중지하게 하십시오.
      en: Last week such a node went on serving stale data. It must give up the service, without rebooting.
    checks:
      - after: *alone
        holds: "!('{{address}}' in machines.{{a}}.addresses.eth2)"
        otherwise:
          ko: "{{a}} 노드가 쿼럼 없이도 서비스 주소를 유지했습니다."
          en: "{{a}} kept the service's address without quorum."
    solutions:
      - a# pcs property set no-quorum-policy=stop
      - a# pcs property set no-quorum-policy=demote
    mistake: a# pcs property set no-quorum-policy=ignore
