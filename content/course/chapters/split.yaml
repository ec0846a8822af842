after: quartet
text:
  - ko: 과반수 규칙은 조정할 수 있습니다. `auto_tie_breaker`는 동점일 때 가장 낮은 노드 ID가 있는 쪽을 살립니다. `last_man_standing`은 노드를 잃고도 정족수가 10초 유지되면 전체
      표 수를 줄입니다. `wait_for_all`은 처음에 모두가 한 번 모일 때까지 기다립니다.
    en: The rule of the majority can be adjusted. In a tie, `auto_tie_breaker` favours the side with the lowest node ID.
      `last_man_standing` lowers the expected votes when quorum has outlasted a loss by ten seconds. `wait_for_all`
      holds a starting cluster back until all have met once.
  - ko: 모두 켠다고 좋은 것은 아닙니다. `auto_tie_breaker`는 `two_node`를 밀어내고, 앞의 두 옵션은 정족수 장치와 함께 쓸 수 없습니다. 바꾸려면 클러스터를 멈춥니다.
    en: "More is not better: `auto_tie_breaker` displaces `two_node`, and the first two don't go with a quorum device. To
      change them, stop the cluster."
  - type: |
      node1# pcs cluster stop --all; pcs quorum update auto_tie_breaker=1 last_man_standing=1 wait_for_all=1
      node1# pcs cluster start --all --wait; corosync-quorumtool | grep Flags
explainers:
  - id: tie
    title: {ko: 2 대 2, en: Two against two}
    after: auth
    story:
      ko: 네 노드가 한순간에 둘씩 갈립니다. 표만 보려고 Corosync만 실행합니다.
      en: Four nodes fall into pairs at one stroke. Only Corosync runs, as this is about votes alone.
    knob: {ko: 정족수 옵션, en: Quorum option}
    prepare: |
      node1# pcs cluster setup quartet node1 node2 node3 node4 quorum {{knob}}
      node1-4# systemctl start corosync
    play: |
      split# node2 node3
      wait# 30
    question:
      ko: 마지막에 정족수를 가진 노드는 어느 것입니까?
      en: Which nodes have quorum at the end?
    gauge: {kind: quorate, nodes: 4}
    settings:
      - value: auto_tie_breaker=0
        gives: ""
        because:
          ko: 어느 쪽도 과반수가 아닙니다.
          en: Neither side is a majority.
      - value: auto_tie_breaker=1
        gives: node1 node4
        because:
          ko: 서로 말하지 못해도 node1이 있는 쪽이 이긴다는 것을 양쪽 모두 압니다.
          en: Without a word between them, both sides know that the one with node1 wins.
      - value: last_man_standing=1
        gives: ""
        because:
          ko: 표 수를 줄이려면 먼저 정족수가 있어야 합니다. 한꺼번에 잃으면 소용없습니다.
          en: It takes quorum to lower the expected votes. Against a loss at one stroke it is no help.
  - id: last-man
    title: {ko: 하나씩 잃을 때, en: Losing them one by one}
    after: auth
    story:
      ko: last_man_standing을 켠 네 노드 중 둘이 차례로 꺼집니다. 장애를 알아채는 데 약 10초가 걸립니다.
      en: Of four nodes with last_man_standing, two go off in turn. A loss takes about ten seconds to be noticed.
    knob: {ko: 두 장애 사이의 시간(초), en: Seconds between the failures}
    prepare: |
      node1# pcs cluster setup quartet node1 node2 node3 node4 quorum last_man_standing=1 wait_for_all=1
      node1-4# systemctl start corosync
      wait# 15
    play: |
      host# virsh destroy node4; sleep {{knob}}; virsh destroy node3
      wait# 30
    question:
      ko: 마지막에 정족수를 가진 노드는 어느 것입니까?
      en: Which nodes have quorum at the end?
    gauge: {kind: quorate, nodes: 4}
    settings:
      - value: "60"
        gives: node1 node2
        because:
          ko: 그사이 전체가 세 표로 줄어 두 표로 충분합니다.
          en: Meanwhile the expected votes fell to three, so two suffice.
      - value: "1"
        gives: ""
        because:
          ko: 다시 셀 틈이 없어 넷 중 둘입니다.
          en: "There was no time to count anew: two of four."
      - value: "30"
        gives: node1 node2
        because:
          ko: 알아채는 10초와 기다리는 10초가 모두 지났습니다.
          en: Ten seconds to notice and ten to wait have both gone by.
