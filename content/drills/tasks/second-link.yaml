skill: membership
minutes: 5
bases: [pair]
title:
  ko: 운영 중에 하트비트 이중화하기
  en: Add a second heartbeat link in service
hint:
  ko: 실행 중인 클러스터에도 링크를 추가할 수 있습니다. 링크의 우선순위 옵션을 확인하십시오.
  en: A running cluster can take another link. Look up the option for a link's priority.
explanation:
  ko: knet은 살아 있는 링크 가운데 우선순위 값이 가장 큰 것을 쓰고, 같으면 번호가 작은 것을 씁니다. 링크는 클러스터를 중지하지 않고 추가할 수 있습니다.
  en: >-
    knet uses the working link with the highest priority, and of equal ones the lowest number. A link can be added without
    stopping the cluster.
source: pcs(8), cluster link add; corosync.conf(5), knet_link_priority
values:
  links: ['{{a}}={{publicA}} {{b}}={{publicB}}']
mayChange: [ring*_addr, totem.interface, totem.link_mode]

request:
  ko: >-
    eth1의 케이블 하나만 빠져도 노드가 펜싱됩니다. Corosync가 eth2의 네트워크도 쓰게 하여, 어느 한쪽이 끊겨도 멤버십이 유지되게 하십시오.
    둘 다 정상일 때는 {{nic}} 쪽만 써야 합니다.
  en: >-
    One loose cable on eth1 gets a node fenced. Let Corosync use the network of eth2 as well, so that the membership survives the
    loss of either. While both work, it must use only {{nic}}.
live: &linked "'{{publicA}}' in machines.{{a}}.cluster.links && '{{publicB}}' in machines.{{b}}.cluster.links"
checks:
  - after: |
      fault# {kind: cable, machine: "{{b}}", nic: eth1, plugged: false}
      wait# 70
    holds: &together size(machines.{{a}}.cluster.members) == 2 && now - machines.{{b}}.bootedAt > 100.0
    otherwise:
      ko: "{{b}}의 eth1 케이블을 뽑자 멤버십이 깨졌습니다."
      en: The membership broke when the cable of eth1 was pulled on {{b}}.
  - holds: *linked
    otherwise:
      ko: 새 링크가 eth2의 네트워크에 있지 않습니다.
      en: The new link isn't on the network of eth2.
  - after: |
      fault# {kind: cable, machine: "{{b}}", nic: eth2, plugged: false}
      wait# 70
    holds: *together
    otherwise:
      ko: "{{b}}의 eth2 케이블을 뽑자 멤버십이 깨졌습니다."
      en: The membership broke when the cable of eth2 was pulled on {{b}}.
  - part: preferred-link
    holds: machines.{{a}}.cluster.links[0] == '{{preferred}}' && !file('{{a}}', '/etc/corosync/corosync.conf').matches('link_mode:.*(active|rr)')
    inEffect: true
    otherwise:
      ko: 두 링크가 모두 정상일 때 Corosync가 {{nic}} 쪽만 쓰지는 않습니다.
      en: While both links work, Corosync doesn't use {{nic}} alone.
  - holds: size(machines.{{a}}.cluster.links) == 2 && '{{addressA}}' in machines.{{a}}.cluster.links
    otherwise:
      ko: "Corosync의 링크가 eth1과 eth2에 하나씩 있지 않습니다."
      en: "Corosync doesn't have just one link on eth1 and one on eth2."

requirements:
  - id: as-spare
    values: {nic: [eth1], preferred: ['{{addressA}}']}
    solutions:
      - a# pcs cluster link add {{links}}
      - b# pcs cluster link add {{links}} options linknumber=3
    mistake: a# pcs cluster link add {{links}}; pcs cluster stop --all; pcs cluster start --all --wait=120

  - id: as-main
    values: {nic: [eth2], preferred: ['{{publicA}}']}
    solutions:
      - a# pcs cluster link add {{links}} options link_priority=10
      - b# pcs cluster link add {{links}} options linknumber=2 link_priority=200
    mistake: a# pcs cluster link add {{links}} options link_priority=0
