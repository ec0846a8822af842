skill: quorum
minutes: 9
bases: [web]
title:
  ko: 마지막 노드까지 쿼럼 유지하기
  en: Keep quorum down to the last node
hint:
  ko: votequorum(5)의 옵션과 쿼럼 장치의 알고리즘을 비교해 보십시오.
  en: Compare the options in votequorum(5) with the algorithms of a quorum device.
source: votequorum(5), last_man_standing; corosync-qdevice(8)
touches: [quorum, timing]
machines: [spare]
mayChange: [corosync quorum]

request:
  ko: 노드가 하나만 남아도 쿼럼을 유지하고 싶습니다. 두 파티션이 동시에 쿼럼을 가질 수 있어서는 안 됩니다. 클러스터를 중지해도 됩니다.
  en: We want to keep quorum with a single node left, yet two partitions must never be able to have it at once. You may stop the cluster.

requirements:
  - id: one-by-one
    explanation:
      ko: >-
        last_man_standing은 노드가 하나씩 빠질 때 기대 표 수를 낮추며, 둘에서 하나로 줄 때는 auto_tie_breaker가
        필요합니다.
      en: >-
        last_man_standing lowers the expected votes as nodes leave one by one, and needs auto_tie_breaker for the step from two to
        one.
    request:
      ko: 정전 때는 {{first}} 이외의 노드를 1분 간격으로 하나씩 종료합니다. 중재자로 쓸 수 있는 머신은 없습니다.
      en: During a power cut, the nodes other than {{first}} are shut down one by one, a minute apart. No other machine may serve as an arbiter.
    checks:
      - holds: machines.{{first}}.cluster.expectedVotes == 3
        otherwise:
          ko: 노드마다 하나씩인 세 표 이외의 표가 있습니다.
          en: The cluster counts on other votes than one for each node.
      - after: first# for node in {{nodes}}; do test $node = {{first}} || { pcs cluster stop $node --force; sleep 60; }; done
        holds: machines.{{first}}.cluster.quorate
        inEffect: true
        otherwise:
          ko: 다른 노드가 하나씩 빠진 뒤 {{first}} 노드가 쿼럼을 잃었습니다.
          en: "{{first}} lost quorum after the others had left one by one."
      - after: first# for node in $(printf '%s\n' {{nodes}} | tac); do test $node = {{first}} || { pcs cluster stop $node --force; sleep 60; }; done
        holds: machines.{{first}}.cluster.quorate
        otherwise:
          ko: "다른 노드가 반대 순서로 빠지자 {{first}} 노드가 쿼럼을 잃었습니다."
          en: "{{first}} lost quorum when the others left in the opposite order."
      - part: cold-start
        after: |
          host# for node in {{nodes}}; do virsh destroy $node; done; for node in {{nodes}}; do test $node = {{first}} || virsh start $node; done
          wait# 60
        holds: "!machines.{{last}}.cluster.quorate"
        otherwise:
          ko: "다른 두 노드가 {{first}} 없이 시작해도 쿼럼을 얻습니다. 그때 {{first}} 노드도 혼자 쿼럼을 가지고 있을 수 있습니다."
          en: "The other two gain quorum when they start without {{first}}, which may then still have a quorum of its own."
    solutions:
      - |
        a# pcs cluster stop --all
        a# pcs quorum update last_man_standing=1 auto_tie_breaker=1 wait_for_all=1
        a# pcs cluster start --all --wait=120
      - |
        nodes# sed -i '/provider:/a last_man_standing: 1\nlast_man_standing_window: 20000\nauto_tie_breaker: 1\nwait_for_all: 1' /etc/corosync/corosync.conf
        a# pcs cluster stop --all
        a# pcs cluster start --all --wait=120
    mistake: a# pcs cluster stop --all; pcs quorum update last_man_standing=1 wait_for_all=1; pcs cluster start --all --wait=120

  - id: two-at-once
    explanation:
      ko: 두 노드를 한꺼번에 잃어도 버티려면 lms 알고리즘의 쿼럼 장치가 필요합니다.
      en: To lose two nodes at once, the cluster needs a quorum device with the lms algorithm.
    request:
      ko: 어느 두 노드가 동시에 고장 나도 그래야 합니다. {{spare}} 머신을 중재자로 쓸 수 있습니다. pcsd가 실행 중이고 암호는 노드와 같습니다.
      en: This must hold when any two nodes fail at the same moment. {{spare}} may serve as an arbiter. It runs pcsd, with the nodes' passwords.
    checks:
      - each: nodes
        after: |
          host# for other in {{nodes}}; do test $other = {{node}} || virsh destroy $other; done
          wait# 40
        holds: machines.{{node}}.cluster.quorate
        inEffect: true
        otherwise:
          ko: 다른 두 노드가 동시에 꺼지자 {{node}} 노드가 쿼럼을 잃었습니다.
          en: "{{node}} lost quorum when the other two lost power together."
    prepare: |
      spare# dnf -y --enablerepo=highavailability install corosync-qnetd
      spare# pcs qdevice setup model net --enable --start
      nodes# dnf -y --enablerepo=highavailability install corosync-qdevice
      a# pcs host auth -u hacluster -p centos {{spare}}
    solutions:
      - a# pcs quorum device add model net host={{spare}} algorithm=lms
      - b# pcs quorum device add model net host={{spare}} algorithm=lms tie_breaker=highest
    mistake: a# pcs quorum device add model net host={{spare}} algorithm=ffsplit
