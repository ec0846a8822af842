after: web
text:
  - ko: 설정과 상태는 **CIB**라는 XML 문서 하나에 있고, Pacemaker가 모든 노드에 복제합니다. 선출된 노드 하나(**DC**)가 모두를 대신해 할 일을 계산합니다. DC라고 서비스를 더 맡지는
      않습니다. 실제 작업은 start, stop, monitor에 답하는 스크립트인 **리소스 에이전트**가 합니다.
    en: Configuration and state are one XML document, the **CIB**, which Pacemaker copies to every node. One elected node,
      the **DC**, works out what all must do; it gets no more services for that. The work itself is done by **resource
      agents**, scripts that answer to start, stop and monitor.
  - type: |
      node1# ps -e | grep -E 'corosync|pacemaker'
      node1# pcs cluster cib scope=resources
  - ko: RHEL 7에서 사라진 rgmanager와 달리 Pacemaker는 한 리소스를 여러 노드에서 실행하고(**클론**), 그중 하나를 **승격**할 수 있습니다. 부하에 따라 개수를 늘리지는 않습니다.
      슬라이드의 ScanCore는 Anvil!이라는 다른 제품의 부품입니다.
    en: Unlike rgmanager, which went with RHEL 7, Pacemaker can run a resource on many nodes (a **clone**) and **promote**
      one of the copies. It does not add copies as the load grows. ScanCore, which the slides mention, is a part of
      another product, Anvil!.
  - type: |
      node1# pcs resource create db ocf:pacemaker:Stateful promotable --wait
      node1# pcs resource status
explainers:
  - id: promotion
    title: {ko: 승격, en: Promotion}
    after: trio
    story:
      ko: db는 세 노드에서 실행되고 node1에서 승격되어 있습니다. 다음 후보는 node2입니다.
      en: db runs on three nodes and is promoted on node1. node2 is next in line.
    knob: {ko: 전원을 잃는 노드, en: Nodes that lose power}
    prepare: |
      node1# pcs resource create db ocf:pacemaker:Stateful promotable
      node1# pcs constraint location db-clone rule role=Promoted score=100 '#uname' eq node1
      node1# pcs constraint location db-clone rule role=Promoted score=50 '#uname' eq node2
    play: |
      host# for n in {{knob}}; do virsh destroy $n; done
      wait# 25
    question:
      ko: 마지막에 db는 어느 노드에서 승격되어 있습니까?
      en: Where is db promoted at the end?
    gauge: {kind: promoted, resource: db, nodes: 3}
    settings:
      - value: node1
        gives: node2
        because:
          ko: 복사본이 이미 실행 중이므로, 펜싱이 끝나면 역할만 바꿉니다.
          en: "A copy is running already: once the fencing is done, only its role changes."
      - value: node1 node3
        gives: ""
        because:
          ko: 혼자 남은 node2는 과반수가 아니므로 승격하지 못하고 복사본도 멈춥니다.
          en: node2 alone is no majority. It may not promote, and even stops its copy.
      - value: node2
        gives: node1
        because:
          ko: 예비 복사본 하나를 잃었을 뿐입니다. 승격된 쪽은 그대로입니다.
          en: Only a spare copy is lost. The promoted one is left alone.
