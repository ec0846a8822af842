after: web
text:
  - ko: 배치는 덧셈입니다. 리소스마다 노드별 점수를 합해 가장 높은 노드를 고릅니다. 0점이어도 괜찮고, 합이 음수인 노드만 제외됩니다. INFINITY는 1,000,000이며 유한한 값을 모두 삼키지만
      -INFINITY에는 집니다.
    en: Placement is addition. A resource's scores are summed for each node, and the highest sum wins. Zero is good enough;
      only a negative sum rules a node out. INFINITY is 1,000,000 and swallows any finite number, but loses to
      -INFINITY.
  - type: |
      node1# crm_simulate -sL | grep web
  - ko: "**stickiness**는 지금 실행 중인 노드에 더하는 점수입니다. 이동도 중단이기 때문입니다. `priority`는 노드를 고르지 않고, 자리가 모자랄 때 누가 남을지를 정합니다. 그림에서 리소스를
      누르면 계산이 나옵니다."
    en: "**Stickiness** is added for the node on which the resource runs now, since a move is an outage too. `priority`
      picks no node; it says who stays when there isn't room for all. Click a resource in the picture to see its sums."
  - type: |
      node1# pcs resource meta web resource-stickiness=200; crm_simulate -sL | grep web
explainers:
  - id: arithmetic
    title: {ko: 점수의 덧셈, en: Score arithmetic}
    after: web
    story:
      ko: web의 점수는 node1에서 100, node2에서 50입니다. node3에 제약 조건 두 개를 더합니다.
      en: web scores 100 on node1 and 50 on node2. node3 gets two constraints.
    knob: {ko: node3에 주는 점수들, en: Scores given to node3}
    play: |
      node1# for s in {{knob}}; do pcs constraint location web rule score=$s '#uname' eq node3 --force; done
      wait# 5
      node1# crm_simulate -sL | grep 'web alloc'
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: 60 70
        gives: node3
        because:
          ko: 하나씩은 모자라지만 합 130은 100을 넘습니다.
          en: Neither would do alone, but 130 beats 100.
      - value: 200 -150
        gives: node1
        shows: "node3: 50"
        because:
          ko: 합은 50입니다. 실행할 수는 있지만 가장 높지 않습니다.
          en: "The sum is 50: allowed, but not the best."
      - value: INFINITY -999999
        gives: node3
        shows: "node3: INFINITY"
        because:
          ko: 1이 아니라 여전히 INFINITY입니다.
          en: That is not 1, but still INFINITY.
      - value: INFINITY -INFINITY
        gives: node1
        shows: "node3: -INFINITY"
        because:
          ko: 합은 -INFINITY입니다. 금지가 언제나 이깁니다.
          en: "The sum is -INFINITY: a ban always wins."
  - id: stickiness
    title: {ko: "돌아갈까, 머무를까", en: Go back or stay}
    after: web
    story:
      ko: web의 점수는 node1에서 100, node2에서 50입니다. node1이 빠졌다가 돌아옵니다.
      en: web scores 100 on node1 and 50 on node2. node1 goes away and comes back.
    knob: {ko: stickiness 값, en: Stickiness}
    prepare: |
      node1# pcs resource meta web resource-stickiness={{knob}}
    play: |
      node1# pcs node standby node1
      wait# 5
      node1# pcs node unstandby node1
      wait# 5
      node1# crm_simulate -sL | grep 'web alloc'
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: "0"
        gives: node1
        because:
          ko: 100이 50보다 커서 돌아갑니다. 사용자는 중단을 두 번 겪습니다.
          en: 100 beats 50, so it goes back, and users have a second outage.
      - value: "200"
        gives: node2
        because:
          ko: 50 + 200이 100보다 커서 머무릅니다.
          en: 50 + 200 beats 100, so it stays.
      - value: "60"
        gives: node2
        shows: "node2: 110"
        because:
          ko: 60은 100보다 작지만 node2의 50에 더해져 110이 됩니다.
          en: 60 is less than 100, but it is added to node2's 50, which makes 110.
