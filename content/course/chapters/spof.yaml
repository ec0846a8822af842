after: pair
text:
  - ko: 하나만 고장 나도 서비스가 멈추는 부품이 **단일 장애점**입니다. 노드를 늘려도 스위치나 스토리지가 하나면 그대로 남습니다. 이 과정에서는 모든 공유 디스크를 내주는 node4가 그렇습니다.
    en: A **single point of failure** is a part whose loss alone stops the service. More nodes don't help while there is one
      switch or one storage server. In this course it is node4, which serves all shared disks.
  - ko: 노드를 늘리면 새 위험도 생깁니다. 대답 없는 노드가 죽었는지 선만 끊겼는지는 알 수 없습니다. 양쪽이 모두 서비스를 맡는 **스플릿 브레인**은 데이터를 망가뜨립니다. 그래서 **정족수**로 누가 결정할지
      정하고, **펜싱**(STONITH)으로 상대를 확실히 멈춥니다.
    en: More nodes also bring a new danger. Nobody can tell a dead node from one whose cable is cut. If both sides take the
      service, a **split brain**, data is ruined. So **quorum** settles who may decide, and **fencing** (STONITH) makes
      sure that the other has stopped.
  - type: |
      node1# pcs stonith config
      node1# pcs stonith fence node2
      node1# pcs stonith history
explainers:
  - id: split-brain
    title: {ko: 스플릿 브레인, en: Split brain}
    after: pair
    story:
      ko: 노드는 둘이고 web은 node1에 있습니다. kill-node1은 node1을, kill-node2는 node2를 끄는 장치입니다. 둘 사이의 선이 끊깁니다.
      en: Two nodes, web on node1. The device kill-node1 switches node1 off, kill-node2 node2. The line between the nodes
        breaks.
    knob: {ko: 미리 입력하는 명령, en: Typed beforehand}
    prepare: |
      node1# {{knob}}
    play: |
      split# node1
      wait# 30
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 2}
    settings:
      - value: pcs property set stonith-enabled=false
        gives: node1 node2
        because:
          ko: 서로 상대가 죽었다고 믿습니다. 파일 시스템이었다면 지금 망가지고 있습니다.
          en: Each believes the other dead. Were web a file system, it would be torn apart now.
      - value: pcs stonith update kill-node1 pcmk_delay_base=10s
        gives: node1
        because:
          ko: 둘 다 상대를 끄려 하지만 node1을 끄는 장치가 기다리므로 node1이 이깁니다.
          en: Both try to switch the other off, but the device aimed at node1 waits, so node1 wins.
      - value: pcs stonith update kill-node2 pcmk_delay_base=10s
        gives: node2
        because:
          ko: 지연은 그 장치의 표적을 보호합니다. node2가 살아남아 web을 넘겨받습니다.
          en: A delay protects the device's target. node2 survives and takes web over.
