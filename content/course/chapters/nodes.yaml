after: first-cluster
text:
  - ko: 새 머신은 앞의 장들과 똑같이 준비합니다. 추가는 새 머신이나 호스트가 아니라 **기존 구성원**에서 합니다. 서비스는 멈추지 않습니다.
    en: A new machine is prepared just as in the earlier chapters. It is added **from a member**, not from itself or the
      host. Services keep running.
  - type: |
      node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
      node1# pcs cluster node add node4.example.com --enable --start --wait
      node1# pcs status corosync; corosync-cfgtool -s
  - ko: 멈춘 노드는 여전히 전체 표 수에 들어갑니다. 제거해야 빠집니다. `delete`와 `remove`는 같은 명령입니다.
    en: A stopped node still counts among the expected votes; only a removed one doesn't. `delete` and `remove` are one
      command.
  - type: |
      node1# pcs cluster node delete node3.example.com
      node1# pcs quorum status
explainers:
  - id: leaving
    title: {ko: 멈춘 노드와 제거한 노드, en: Stopped is not removed}
    after: quartet
    story:
      ko: 네 노드 중 node4를 뺀 뒤 node3이 고장 납니다.
      en: Of four nodes, node4 is taken out. Then node3 fails.
    knob: {ko: node4를 빼는 방법, en: How node4 is taken out}
    play: |
      node1# {{knob}}
      host# virsh destroy node3
      wait# 15
    question:
      ko: 마지막에 정족수를 가진 노드는 어느 것입니까?
      en: Which nodes have quorum at the end?
    gauge: {kind: quorate, nodes: 4}
    settings:
      - value: pcs cluster stop node4
        gives: ""
        because:
          ko: 전체는 여전히 네 표이고, 두 표는 과반수가 아닙니다.
          en: Four votes are still expected, and two are no majority.
      - value: pcs cluster node remove node4
        gives: node1 node2
        because:
          ko: 전체가 세 표로 줄어 두 표면 충분합니다.
          en: Only three votes are expected now, so two suffice.
      - value: pcs node standby node4
        gives: node1 node2 node4
        because:
          ko: 대기 노드는 리소스를 맡지 않을 뿐 투표는 합니다.
          en: A node in standby takes no resources, but it votes.
