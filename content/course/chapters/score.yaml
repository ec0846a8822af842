after: web
text:
  - ko: |
      클러스터는 왜 이 노드를 골랐을까요? 서비스는 왜 원래 노드로 돌아가면서 한 번 더 끊겼을까요? 제약 조건이 여러 개 얽히면 스케줄러처럼 숫자를 더해 보아야 답할 수 있습니다.

      ### 배치는 덧셈입니다

      스케줄러는 리소스마다 모든 노드의 **점수**(score)를 계산합니다. 위치 제약 조건과 코로케이션으로 묶인 리소스의 영향을 모두 더해 합계가 가장 높은 노드를 고릅니다. 합계가 0이어도 실행할 수 있고 음수이면 후보에서 빠집니다. 동점이면 실행 중인 리소스는 그대로 두고 새 리소스는 리소스가 적은 노드에 배치합니다.

      `INFINITY`는 내부적으로 1,000,000이며 계산 규칙이 따로 있습니다.

      - `INFINITY`에 유한한 수를 더해도 `INFINITY`입니다.
      - `-INFINITY`에는 무엇을 더해도, `INFINITY`를 더해도 `-INFINITY`입니다. 금지가 항상 이깁니다.
    en: |
      Why did the cluster choose this node? Why did the service move back, and interrupt its users a second time? Once several constraints are involved, you can answer such questions only by doing what the scheduler does: adding up numbers.

      ### Placement is addition

      For each resource, the scheduler calculates a **score** on every node. It adds up the location constraints and the influence of colocated resources, and chooses the node with the highest total. A total of zero is acceptable. A negative total rules the node out. On a tie, a running resource stays where it is, and a new one goes to the node with fewer resources.

      `INFINITY` is stored as 1,000,000, and has its own rules:

      - `INFINITY` plus any finite number is `INFINITY`.
      - `-INFINITY` plus anything, even `INFINITY`, is `-INFINITY`. A ban always wins.
  - figure: arithmetic
  - ko: |
      `crm_simulate -sL`은 아무것도 바꾸지 않고 실행 중인 클러스터의 점수를 보여 줍니다.
    en: |
      `crm_simulate -sL` shows the scores of the live cluster without changing anything.
  - show: node1# crm_simulate -sL | grep 'web alloc'
    notes:
      - at: node1
        ko: 위치 제약 조건의 100에, web이 여기서 실행 중이어서 1이 더해졌습니다.
        en: 100 from a location constraint, plus 1 because web is running here.
      - at: node2
        ko: 다른 위치 제약 조건에 따른 두 번째 후보입니다.
        en: The second choice, from another location constraint.
      - at: node3
        ko: 제약 조건이 없지만 실행할 수는 있습니다.
        en: No constraint, but still allowed.
  - ko: |
      ### 스티키니스와 페일백

      더해진 1점이 **스티키니스**(stickiness)입니다. 리소스가 지금 실행 중인 노드에 더하는 점수로, 옮기면 보통 서비스가 끊긴다는 비용을 나타냅니다. Pacemaker 자체의 기본값은 0이지만 CentOS Stream 9과 RHEL 9에서 새로 만든 클러스터는 1로 시작합니다.

      선호하는 노드가 복구되었을 때 리소스가 그 노드로 돌아가는 것을 **페일백**(failback)이라고 하며, 그 여부를 스티키니스가 결정합니다. 스티키니스가 두 노드의 위치 점수 차이 이상이면 리소스는 그대로 머뭅니다.
    en: |
      ### Stickiness and failback

      That extra point is **stickiness**: a score added to the node on which the resource is running now. It expresses that a move normally costs an outage. Pacemaker's own default is 0, but new clusters on CentOS Stream 9 and RHEL 9 start with 1.

      Stickiness decides whether a resource returns to its preferred node after that node recovers. Such a return is called **failback**. The resource stays if its stickiness is at least the difference between the two location scores.
  - figure: stickiness
  - ko: |
      리소스 하나에는 `pcs resource meta`로, 모든 리소스에는 `pcs resource defaults update`로 설정합니다. 그룹의 스티키니스는 실행 중인 리소스의 값을 모두 더한 것입니다.
    en: |
      Set it for one resource with `pcs resource meta`, or for all of them with `pcs resource defaults update`. A group's stickiness is the sum of its active members' values.
  - type: |
      node1# pcs resource defaults update resource-stickiness=200
      node1# pcs resource meta web priority=10
      node1# crm_simulate -sL | grep 'web alloc'
  - ko: |
      `priority`는 점수가 아니며 노드를 고르지 않습니다. 어느 리소스를 먼저 배치할지, 따라서 자리가 모자랄 때 무엇을 남길지를 정합니다.

      `B with A`에서는 A가 먼저 배치되지만 이때 B의 선호도 함께 반영됩니다. 그래서 B의 선호가 강하면 두 리소스가 함께 다른 노드로 끌려갈 수 있습니다. 구성도에서 리소스를 클릭하면 점수의 내역을 볼 수 있습니다.
    en: |
      `priority` isn't a score and doesn't choose a node. It decides which resources are placed first, and so which keep running when there isn't room for all.

      With `B with A`, A is placed first, but it takes B's preferences into account. A strong preference of B can therefore pull both resources to another node. Click a resource in the topology to see how its scores add up.
mistakes:
  ko: |
    - **점수 없이 `prefers`를 쓰는 것.** 기본값이 `INFINITY`여서 유한한 스티키니스로는 이길 수 없으므로 항상 페일백합니다.
    - **"가급적 피함"의 뜻으로 작은 음수를 주는 것.** 합계가 음수인 노드는 아예 쓰이지 않습니다. 대신 다른 노드에 양수를 주십시오.
  en: |
    - **Preferring a node with the default score.** That is `INFINITY`, which no finite stickiness outweighs, so the resource always fails back.
    - **Using a small negative score as "rather not".** If the total is negative, the node is never used. Give the other nodes positive scores instead.
summary:
  ko: |
    - 합계가 가장 높은 노드가 선택되고 음수인 노드는 제외됩니다.
    - `-INFINITY`는 다른 모든 점수에 우선합니다.
    - 스티키니스가 충분하면 자동 페일백이 일어나지 않습니다.
  en: |
    - The node with the highest total wins, and a negative total excludes a node.
    - `-INFINITY` overrides everything else.
    - Enough stickiness prevents an automatic failback.
explainers:
  - id: arithmetic
    title: {ko: 점수 계산, en: Adding scores}
    after: web
    story:
      ko: web의 점수는 node1에서 100, node2에서 50입니다. node3에 위치 제약 조건 두 개를 추가합니다.
      en: web scores 100 on node1 and 50 on node2. You add two location constraints for node3.
    knob: {ko: node3의 점수, en: node3 gets}
    stops:
      - {value: "60 70", label: "60+70"}
      - {value: "200 -150", label: "200−150"}
      - {value: "INFINITY -999999", label: "∞−999999"}
      - {value: "INFINITY -INFINITY", label: "∞−∞"}
    draws: [scores]
    prepare: |
      node1# pcs resource meta web resource-stickiness=0
    play: |
      node1# for s in {{knob}}; do pcs constraint location web rule score=$s '#uname' eq node3 --force; done
      wait# 5
      node1# crm_simulate -sL | grep 'web alloc'
    question:
      ko: 마지막에 web은 어디에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: 60 70
        gives: node3
        because:
          ko: 하나씩으로는 부족하지만 합계 130이 node1보다 높습니다.
          en: Neither score is enough alone, but their sum of 130 beats node1.
      - value: 200 -150
        gives: node1
        shows: "node3: 50"
        because:
          ko: 합계는 50입니다. node3에서도 실행할 수 있지만 node1의 점수가 더 높습니다.
          en: The sum is 50. node3 is allowed, but node1 scores higher.
      - value: INFINITY -999999
        gives: node3
        shows: "node3: INFINITY"
        because:
          ko: "`INFINITY`에서 유한한 수를 빼도 `INFINITY`입니다."
          en: "`INFINITY` minus any finite number is still `INFINITY`."
      - value: INFINITY -INFINITY
        gives: node1
        shows: "node3: -INFINITY"
        because:
          ko: 합계는 `-INFINITY`입니다. 금지가 항상 이깁니다.
          en: The sum is `-INFINITY`. A ban always wins.
  - id: stickiness
    title: {ko: "페일백할까, 머무를까", en: Fail back or stay?}
    after: web
    story:
      ko: web의 점수는 node1에서 100, node2에서 50입니다. node1이 스탠바이로 갔다가 돌아옵니다. 스티키니스는 web이 실행 중인 노드의 막대 위에 쌓입니다. web이 node2에 머무는 가장 작은 값을 찾아보십시오.
      en: web scores 100 on node1 and 50 on node2. node1 goes into standby and then returns. Stickiness is stacked on the bar of the node that runs web. Find the smallest value that keeps web on node2.
    knob: {ko: 스티키니스, en: Stickiness}
    control: slider
    stops:
      - {value: "0", label: "0"}
      - {value: "20", label: "20"}
      - {value: "40", label: "40"}
      - {value: "49", label: "49"}
      - {value: "50", label: "50"}
      - {value: "60", label: "60"}
      - {value: "100", label: "100"}
      - {value: "200", label: "200"}
    draws: [scores, bans]
    prepare: |
      node1# pcs resource update web op_sleep=1 --wait
      node1# pcs resource meta web resource-stickiness={{knob}}
    play: |
      wait# 1
      node1# pcs node standby node1
      wait# 5
      node1# pcs node unstandby node1
      wait# 5
      node1# crm_simulate -sL | grep 'web alloc'
    question:
      ko: 마지막에 web은 어디에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: "0"
        gives: node1
        because:
          ko: 100이 50보다 높으므로 페일백하고 서비스가 한 번 더 끊깁니다.
          en: 100 beats 50, so web fails back, and users see a second outage.
      - value: "200"
        gives: node2
        because:
          ko: 50 + 200이 100보다 높으므로 그대로 머뭅니다.
          en: 50 + 200 beats 100, so web stays.
      - value: "50"
        gives: node2
        shows: "node2: 100"
        because:
          ko: 50 + 50은 node1과 같은 100입니다. 동점이면 실행 중인 노드에 머물므로 50이 가장 작은 값입니다.
          en: 50 + 50 equals node1's 100. In a tie, web stays where it runs, so 50 is the smallest value.
      - value: "60"
        gives: node2
        shows: "node2: 110"
        because:
          ko: 스티키니스는 node2의 50에 더해집니다. 합계 110이 100보다 높습니다.
          en: The stickiness is added to node2's 50. The total of 110 beats 100.
questions:
  - id: score-stay
    prepare: |
      node1# pcs node standby node1 --wait
    task:
      ko: web의 점수는 node1에서 100, node2에서 50이고 지금 node2로 페일오버해 있습니다. 제약 조건은 그대로 두고, node1이 돌아와도 web이 머무르게 하십시오.
      en: web scores 100 on node1 and 50 on node2, and has failed over to node2. Without changing constraints, make it stay there when node1 returns.
    machine: node1
    solution: pcs resource meta web resource-stickiness=100
    wrong: pcs resource meta web resource-stickiness=20
    check: |
      node1# pcs node unstandby node1 --wait && pcs resource status | grep 'web.*Started node2$' && test $(cibadmin -Q -o constraints | grep -c 'rsc="web"') = 2
    because:
      ko: node1이 돌아왔지만 스티키니스가 50점의 차이를 메워 web이 그대로 남았습니다.
      en: "node1 came back, and web stayed: its stickiness makes up for the difference of 50."
  - id: score-next
    prepare: |
      node1# pcs constraint location web prefers node3=70
    show: node1# crm_simulate -sL | grep 'web alloc'
    ask:
      ko: node1의 전원이 꺼지면 web은 어디에서 시작됩니까?
      en: node1 loses power. Where does web start?
    choices:
      - ko: node3
        en: On node3
      - ko: 노드 번호가 다음인 node2
        en: On node2, which is next in order
      - ko: 리소스가 더 적은 노드
        en: On the node with fewer resources
    evidence:
      at: node3
      ko: 남은 노드 중 점수가 가장 높습니다. 리소스 수는 점수가 같을 때만 따집니다.
      en: It has the highest score of the remaining nodes. The number of resources only breaks ties.
  - id: score-negative
    prepare: |
      node1# pcs constraint location web avoids node3=10; pcs node standby node1 node2 --wait
    show: node1# pcs status | grep -E 'Online|web'; crm_simulate -sL | grep 'web alloc.*node3'
    ask:
      ko: node3은 온라인인데 web이 중지되어 있습니다. 이유는 무엇입니까?
      en: node3 is online, but web is stopped. Why?
    choices:
      - ko: 점수가 음수인 노드는 쓰지 않습니다.
        en: A node with a negative score is never used.
      - ko: 노드 하나로는 쿼럼이 없습니다.
        en: One node alone does not have quorum.
      - ko: 스티키니스가 web을 node1에 묶어 둡니다.
        en: Its stickiness ties web to node1.
    evidence:
      at: alloc
      ko: 작은 음수라도 그 노드를 제외합니다. 스탠바이 노드도 투표하므로 쿼럼은 있습니다.
      en: Even a small negative total excludes the node. Nodes in standby still vote, so there is quorum.
