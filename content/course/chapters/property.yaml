after: web
text:
  - ko: 같은 머신을 `pcs host`는 인증 상대로, `pcs node`는 리소스를 맡는 구성원으로 다룹니다. **속성**은 CIB에 있는 클러스터 전체의 스위치입니다. 토큰 시간과 투표 옵션은 속성이 아니며
      corosync.conf에 있습니다.
    en: "To `pcs host` a machine is somebody to authenticate with; to `pcs node`, a member that carries resources.
      **Properties** are switches in the CIB for the whole cluster. The token's time and the voting options are not
      among them: those are in corosync.conf."
  - type: |
      node1# pcs status nodes; pcs property
      node1# pcs property set maintenance-mode=true; pcs status
      node1# pcs property unset maintenance-mode
  - ko: 노드 하나의 점검 상태는 그 노드의 어트리뷰트이므로 `pcs property`에 나오지 않습니다.
    en: The maintenance of one node is an attribute of that node, and `pcs property` doesn't show it.
  - type: |
      node1# pcs node maintenance node3; pcs node attribute; pcs node unmaintenance node3
explainers:
  - id: policy
    title: {ko: 정족수를 잃은 쪽, en: The side without quorum}
    after: web
    story:
      ko: web이 있는 node1이 고립됩니다. 다음 후보는 node2입니다. node1의 행동을 보려고 펜싱을 껐습니다.
      en: node1, which has web, is cut off; node2 is next in line. Fencing is off, so that you can see what node1 does.
    knob: {ko: no-quorum-policy 값, en: The no-quorum-policy}
    prepare: |
      node1# pcs property set stonith-enabled=false no-quorum-policy={{knob}}
    play: |
      split# node1
      wait# 20
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: stop
        gives: node2
        because:
          ko: 기본값입니다. 소수 쪽이 스스로 물러납니다. 다만 그것이 먼저라는 보장은 펜싱만 줍니다.
          en: "The default: the minority gives up by itself. Only fencing could promise that it does so first."
      - value: ignore
        gives: node1 node2
        because:
          ko: 양쪽 모두 자기가 클러스터라고 여깁니다.
          en: Each side takes itself for the cluster.
      - value: freeze
        gives: node1 node2
        because:
          ko: 새로 시작하지는 않지만 가진 것은 놓지 않습니다. 펜싱이 있어야 안전합니다.
          en: It starts nothing new, but keeps what it has. That is safe only with fencing.
