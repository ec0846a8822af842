skill: quorum
minutes: 9
bases: [pair]
title:
  ko: 두 노드에 세 번째 표 주기
  en: Give two nodes a third vote
hint:
  ko: 중재자와 노드에는 서로 다른 패키지가 필요합니다. 동수일 때의 규칙은 쿼럼 장치의 옵션입니다.
  en: The arbiter and the nodes need different packages. An option of the quorum device settles a tie.
explanation:
  ko: >-
    중재자의 corosync-qnetd는 한 파티션에만 표를 줍니다. 크기가 같으면 tie_breaker가 정하며, 기본값은 노드 ID가 가장 작은
    쪽입니다. qnetd도 부팅할 때 시작되어야 합니다.
  en: >-
    corosync-qnetd on the arbiter gives its vote to one partition only. Between equal ones tie_breaker decides, by default for
    the lowest node id. qnetd must start at boot too.
source: pcs(8), quorum device add; corosync-qdevice(8)
touches: [quorum, timing]
machines: [spare]
mayChange: [fence-* parameter pcmk_delay_*, corosync quorum]

request:
  ko: >-
    지금은 두 노드의 연결이 끊기면 양쪽 모두 쿼럼을 가집니다. {{spare}} 머신을 클러스터에 넣지 말고 중재자로 쓰십시오. 두 노드가 서로만 보지
    못할 때는 {{winner}} 노드만 쿼럼을 유지해야 합니다. {{spare}}에는 pcsd가 실행 중이고 암호는 노드와 같습니다.
  en: >-
    If the two nodes lose contact today, both keep quorum. Make {{spare}} their arbiter, without adding it to the cluster. When
    the nodes can reach it but not each other, only {{winner}} may keep quorum. {{spare}} runs pcsd, with the nodes' passwords.
checks:
  - each: nodes
    holds: machines.{{node}}.cluster.votes == 3 && size(machines.{{node}}.cluster.nodes) == 2
    inEffect: true
    otherwise:
      ko: "{{node}} 노드가 중재자의 표를 받지 못합니다."
      en: "{{node}} doesn't have the arbiter's vote."
  - part: winner
    after: |
      fault# {kind: link, from: "{{a}}", to: "{{b}}", cut: true}
      wait# 70
    holds: "['{{a}}', '{{b}}'].all(n, machines[n].cluster.quorate == (n == '{{winner}}'))"
    inEffect: true
    otherwise:
      ko: 노드 사이의 연결을 끊었을 때 {{winner}} 노드만 쿼럼을 유지하지는 않았습니다.
      en: When the link between the nodes was cut, {{winner}} wasn't the one that kept quorum.
  - after: |
      fault# {kind: power, machine: "{{spare}}", action: off}
      wait# 60
    holds: machines.{{a}}.cluster.votes == 2
    otherwise:
      ko: "세 번째 표를 주는 머신이 {{spare}} 머신이 아닙니다."
      en: "The third vote doesn't come from {{spare}}."

prepare: |
  spare# dnf -y --enablerepo=highavailability install corosync-qnetd
  spare# pcs qdevice setup model net --start
  nodes# dnf -y --enablerepo=highavailability install corosync-qdevice
  a# pcs host auth -u hacluster -p centos {{spare}}
solutions:
  - |
    spare# pcs qdevice enable net
    a# pcs quorum device add model net host={{spare}} algorithm=ffsplit tie_breaker={{rule}}
  - |
    spare# systemctl enable corosync-qnetd
    a# pcs quorum device add model net host={{spare}} algorithm=lms tie_breaker={{number}}
mistake: a# pcs quorum device add model net host={{spare}} algorithm=ffsplit tie_breaker={{rule}}

requirements:
  - id: first-wins
    values: {winner: ['{{first}}'], rule: [lowest], number: [1]}

  - id: last-wins
    values: {winner: ['{{last}}'], rule: [highest], number: [2]}
