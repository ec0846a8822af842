skill: fencing
minutes: 8
bases: [web]
title:
  ko: 펜싱에 두 번째 경로 추가하기
  en: Give fencing a second path
hint:
  ko: 펜싱 레벨은 노드마다 어떤 장치를 어떤 순서로 시도할지 정합니다.
  en: Fencing levels say, for each node, which devices are tried in which order.
explanation:
  ko: 레벨은 번호 순서로 시도되며, 한 레벨은 그 안의 장치가 모두 성공해야 성공합니다. 따라서 예비 장치는 별도의 레벨에 두어야 합니다.
  en: Levels are tried in order, and a level succeeds only if all of its devices do. A fallback therefore needs a level of its own.
source: Pacemaker Explained, Fencing Topologies
touches: [fence-devices]
mayChange: [resource fence-*, property stonith-timeout]

request:
  ko: >-
    eth0의 스위치가 고장 났을 때 펜싱이 실패했습니다. 하이퍼바이저에는 같은 계정으로 {{public}}.1 주소로도 접속할 수 있습니다. 어느 한
    경로가 끊겨도 모든 노드를 펜싱할 수 있게 하십시오. 항상 {{preferred}} 주소를 먼저 시도해야 합니다.
  en: >-
    Fencing failed when the switch of eth0 did. The hypervisor also answers at {{public}}.1, with the same account. Every node
    must be fenceable while either path is down, and {{preferred}} must always be tried first.
checks:
  - part: order
    each: nodes
    holds: size(fenceLevels('{{node}}')) > 1 && fenceLevels('{{node}}')[0].all(device, same(parameter(device, 'ip'), '{{preferred}}'))
    otherwise:
      ko: "{{node}} 노드를 펜싱할 때 {{preferred}} 주소를 먼저, 다른 주소를 그다음에 시도하게 하는 설정이 없습니다."
      en: Nothing makes the fencing of {{node}} try {{preferred}} first, and then the other path.
  - fenceable: {node: all, despite: {kind: link, network: default, from: host, cut: true}}
    otherwise:
      ko: 192.168.122.1 경로를 끊자 펜싱이 실패했습니다.
      en: Fencing failed with the path to 192.168.122.1 cut.
  - fenceable: {node: all, despite: {kind: link, network: public, from: host, cut: true}}
    otherwise:
      ko: "{{public}}.1 경로를 끊자 펜싱이 실패했습니다."
      en: Fencing failed with the path to {{public}}.1 cut.
  - holds: resources('stonith').all(r, parameter(r.id, 'pcmk_reboot_action') == 'reboot')
    otherwise:
      ko: "지금까지와 달리 펜싱한 노드를 재부팅하지 않는 장치가 있습니다."
      en: "Fenced nodes used to reboot, but one device now does something else."
  - running: stonith

prepare: a# pcs stonith create second-path fence_virsh ip={{public}}.1 username=root password={{password}} pcmk_host_list={{a}},{{b}},{{c}}
solutions:
  - |
    a# for node in {{nodes}}; do pcs stonith level add {{old}} $node fence-$node; done
    a# for node in {{nodes}}; do pcs stonith level add {{new}} $node second-path; done
  - |
    nodes# pcs stonith level add $(({{new}} + 3)) {{node}} second-path
    nodes# pcs stonith level add $(({{old}} + 3)) {{node}} fence-{{node}}
mistake: a# for node in {{nodes}}; do pcs stonith level add 1 $node fence-$node second-path; done

requirements:
  - id: as-fallback
    values: {preferred: [192.168.122.1], old: [1], new: [2]}

  - id: as-first-choice
    values: {preferred: ['{{public}}.1'], old: [2], new: [1]}
