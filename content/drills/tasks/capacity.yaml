skill: placement
minutes: 7
bases: [web]
title:
  ko: 노드의 메모리 넘지 않기
  en: Stay within the nodes' memory
hint:
  ko: 노드와 리소스에 사용량(utilization)을 지정할 수 있습니다. 기본 배치 전략은 이를 무시합니다.
  en: Nodes and resources can have a utilization. The default placement strategy ignores it.
explanation:
  ko: 사용량은 placement-strategy를 바꿔야 반영됩니다. 자리가 모자라면 priority가 높은 리소스부터 배치됩니다.
  en: Utilization counts only once placement-strategy is changed. When room is short, resources with a higher priority are placed first.
source: Pacemaker Explained, Utilization and Placement Strategy
touches: [priority]
values:
  app: [cache, index, model]
  vital: [2, 3]
setup: a# for n in 1 2 3; do pcs resource create {{app}}$n ocf:pacemaker:Dummy; done
mayChange: ['placement of {{app}}1', 'placement of {{app}}2', 'placement of {{app}}3', property placement-strategy]

request:
  ko: >-
    `{{app}}1`, `{{app}}2`, `{{app}}3` 리소스는 각각 메모리 {{need}} GiB를 쓰고, 노드마다 이들이 쓸 수 있는 메모리는
    8 GiB입니다. 이를 넘지 않는 한에서 최대한 많이 실행하십시오. 자리가 모자라면 `{{app}}{{vital}}` 리소스가 우선입니다.
  en: >-
    `{{app}}1`, `{{app}}2` and `{{app}}3` need {{need}} GiB of memory each, and every node has 8 GiB for them. Run as many as
    fit, and never more. When room is short, `{{app}}{{vital}}` comes first.
checks:
  - running: '{{app}}1|{{app}}2|{{app}}3'
  - each: nodes
    after: |
      a# for other in {{nodes}}; do test $other = {{node}} || pcs node standby $other; done
      wait# 30
    holds: size(['1', '2', '3'].filter(n, runs('{{app}}' + n) != '')) == 8 / {{need}}
    otherwise:
      ko: "{{node}} 노드만 남았을 때 실행된 {{app}} 리소스의 수가 8 GiB에 들어가는 수와 달랐습니다."
      en: "With only {{node}} left, it didn't run exactly as many {{app}} resources as fit in 8 GiB."
  - each: nodes
    after: a# pcs node standby {{node}}; sleep 20
    holds: >-
      size(['1', '2', '3'].filter(n, runs('{{app}}' + n) != '')) == 8 / {{need}} + 1 &&
      machines.{{a}}.cluster.online.all(host, size(['1', '2', '3'].filter(n, runs('{{app}}' + n) == host)) <= 8 / {{need}})
    otherwise:
      ko: "{{node}} 노드가 스탠바이일 때 실행된 {{app}} 리소스의 수가 노드마다 8 GiB에 들어가는 수와 달랐습니다."
      en: "With {{node}} in standby, the others didn't run exactly as many {{app}} resources as fit in 8 GiB each."
  - after: |
      a# pcs node standby {{b}} {{c}}
      a# pcs resource disable {{app}}1; sleep 20
    holds: &full size(['1', '2', '3'].filter(n, runs('{{app}}' + n) != '')) == 8 / {{need}}
    otherwise: &miscounted
      ko: 한 노드만 남기고 셋 중 하나를 중지했을 때 실행된 개수가 메모리에 맞지 않았습니다.
      en: With one node left and one of the three stopped, too many or too few of the others ran.
  - after: |
      a# pcs node standby {{b}} {{c}}
      a# pcs resource disable {{app}}2; sleep 20
    holds: *full
    otherwise: *miscounted
  - after: |
      a# pcs node standby {{b}} {{c}}
      a# pcs resource disable {{app}}3; sleep 20
    holds: *full
    otherwise: *miscounted
  - part: priority
    after: |
      a# pcs node standby {{b}} {{c}}
      a# pcs resource disable {{app}}{{vital}}; sleep 20
      a# pcs resource enable {{app}}{{vital}}; sleep 20
    running: '{{app}}{{vital}}'
    otherwise:
      ko: "{{app}}{{vital}} 리소스가 가득 찬 노드에서 다른 리소스를 밀어내지 못했습니다."
      en: "{{app}}{{vital}} didn't displace the others from a full node."
  - part: priority
    each: nodes
    after: |
      a# for other in {{nodes}}; do test $other = {{node}} || pcs node standby $other; done
      wait# 30
    running: '{{app}}{{vital}}'
    otherwise:
      ko: "{{node}} 노드만 남았을 때 {{app}}{{vital}} 리소스가 자리를 얻지 못했습니다."
      en: With only {{node}} left, {{app}}{{vital}} got no place.
  - part: priority
    each: nodes
    after: a# pcs node standby {{node}}; sleep 20
    running: '{{app}}{{vital}}'
    otherwise:
      ko: "{{node}} 노드가 스탠바이일 때 {{app}}{{vital}} 리소스가 자리를 얻지 못했습니다."
      en: With {{node}} in standby, {{app}}{{vital}} got no place.

prepare: |
  a# for node in {{nodes}}; do pcs node utilization $node memory=8; done
  a# for n in 1 2 3; do pcs resource utilization {{app}}$n memory={{need}}; done
solutions:
  - |
    a# pcs property set placement-strategy=utilization
    a# pcs resource meta {{app}}{{vital}} priority=10
  - |
    a# pcs property set placement-strategy=balanced
    a# crm_resource -r {{app}}{{vital}} --meta -p priority -v 1
mistake: a# pcs resource meta {{app}}{{vital}} priority=10

requirements:
  - id: one-fits
    values: {need: [5, 6]}

  - id: two-fit
    values: {need: [3, 4]}
