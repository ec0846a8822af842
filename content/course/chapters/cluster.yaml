after: web
text:
  - ko: 관리 전용 노드는 필요 없습니다. `pcs`는 어느 구성원에서나 동작하고, root가 아닌 사용자는 먼저 `pcs client local-auth`로 인증합니다.
    en: "You need no special node for administration: `pcs` works on any member. Users other than root first sign in with
      `pcs client local-auth`."
  - type: |
      node1# pcs cluster status; pcs cluster config
  - ko: "**standby**는 노드를 비웁니다. **maintenance**는 리소스를 그대로 둔 채 클러스터가 손을 떼게 합니다. 이름을 생략하면 입력한 노드가 대상입니다."
    en: "**standby** empties a node. **maintenance** leaves its resources where they are and has the cluster keep its hands
      off. Without a name, both mean the node on which you type."
  - type: |
      node1# pcs node standby --wait; pcs resource
      node1# pcs node unstandby --wait
      node1# pcs node maintenance --wait; pcs resource
      node1# pcs node unmaintenance
  - ko: "**utilization**은 측정값이 아니라 관리자가 적어 넣는 용량과 필요량입니다."
    en: "**Utilization** is not measured: it is what you declare that nodes have and resources need."
  - type: |
      node1# pcs node utilization node1 cpu=2; pcs node utilization
explainers:
  - id: standby
    title: {ko: 노드를 손보는 방법, en: Ways to work on a node}
    after: web
    story:
      ko: web은 node1에 있고 다음 후보는 node2입니다.
      en: web is on node1, and node2 is next in line.
    knob: {ko: node1에 내리는 명령, en: Command for node1}
    play: |
      node2# {{knob}}
      wait# 5
      node2# pcs resource
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: pcs node standby node1
        gives: node2
        because:
          ko: 노드가 비워집니다. 머신을 손볼 때 씁니다.
          en: "The node is emptied: right for work on the machine."
      - value: pcs node maintenance node1
        gives: node1
        shows: unmanaged
        because:
          ko: 그대로 실행되지만 감시하지 않습니다. 서비스를 손볼 때 씁니다.
          en: "It runs on, unwatched: right for work on the service."
      - value: pcs cluster disable node1
        gives: node1
        because:
          ko: disable은 다음 부팅에만 영향을 줍니다.
          en: disable is only about the next boot.
  - id: capacity
    title: {ko: 용량, en: Capacity}
    after: web
    story:
      ko: web은 node1, node2 순으로 선호하고 CPU 4개가 필요합니다. 노드에는 차례로 2개, 4개, 8개가 있습니다.
      en: web prefers node1, then node2, and needs four CPUs. The nodes have two, four and eight.
    knob: {ko: 배치 전략, en: Placement strategy}
    prepare: |
      node1# for n in 1 2 3; do pcs node utilization node$n cpu=$((2 ** n)); done; pcs resource utilization web cpu=4
    play: |
      node1# pcs property set placement-strategy={{knob}}
      wait# 5
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: default
        gives: node1
        because:
          ko: 기본 전략은 용량을 보지 않습니다.
          en: The default strategy doesn't look at capacity.
      - value: utilization
        gives: node2
        because:
          ko: 너무 작은 node1이 빠지고, 나머지는 점수로 정합니다.
          en: node1 is too small; among the others, the score decides.
      - value: balanced
        gives: node2
        because:
          ko: 남은 용량은 점수가 같을 때만 따집니다.
          en: Free capacity only settles a tie of scores.
