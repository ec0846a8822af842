after: quartet
text:
  - ko: 노드마다 한 표가 있고 리소스에는 표가 없습니다. 전체의 **절반을 넘는** 표가 모인 쪽만 정족수를 가지므로 그런 쪽이 둘일 수 없습니다. 셋은 하나를, 넷도 하나를, 다섯은 둘을 잃어도 됩니다.
    en: Each node has a vote; resources have none. Only a side with **more than half** of all votes has quorum, so there
      can't be two such sides. Three nodes can lose one, four also only one, five two.
  - type: |
      node1# pcs quorum status
  - ko: Expected votes는 전체, Total votes는 지금 모인 표, Quorum은 필요한 표입니다. 노드가 둘이면 pcs가 `two_node`를 켜서 한 표로도 충분하게 하고, 승부는 펜싱에 맡깁니다.
    en: "Expected votes are all there are, Total votes those present, Quorum those needed. With two nodes, pcs switches on
      `two_node`: one vote is enough then, and fencing decides."
  - type: |
      host# virsh destroy node4
      node1# sleep 15; pcs quorum status
explainers:
  - id: votes
    title: {ko: 표 세기, en: Counting votes}
    after: quartet
    story:
      ko: 네 노드의 네트워크가 둘로 갈립니다. 같은 쪽끼리는 통신합니다.
      en: The network of four nodes falls in two. Within each part they still talk.
    knob: {ko: 떨어져 나가는 노드, en: Nodes that are cut off}
    play: |
      split# {{knob}}
      wait# 15
    question:
      ko: 마지막에 정족수를 가진 노드는 어느 것입니까?
      en: Which nodes have quorum at the end?
    gauge: {kind: quorate, nodes: 4}
    settings:
      - value: node4
        gives: node1 node2 node3
        because:
          ko: 넷 중 셋은 과반수입니다.
          en: Three of four are a majority.
      - value: node3 node4
        gives: ""
        because:
          ko: 절반은 과반수가 아닙니다. 네 대 모두 멀쩡한데 아무도 일하지 못합니다.
          en: Half is not more than half. Four healthy machines, and none may work.
      - value: node2 node3 node4
        gives: node2 node3 node4
        because:
          ko: 누가 떠났는지는 상관없습니다. 표의 수만 셉니다.
          en: It doesn't matter who left whom. Only the number counts.
