after: first-cluster
text:
  - ko: |
      클러스터는 하드웨어보다 오래 쓰입니다. 언젠가는 용량을 늘리려고 노드를 추가하거나 낡은 노드를 교체하게 되고, 그동안에도 서비스는 계속되어야 합니다. 두 작업 모두 표의 수를 바꾸므로 쿼럼을 먼저 따져 보아야 합니다.

      ### 노드 추가

      새 머신은 다른 노드와 똑같이 준비합니다. 주소, 호스트 이름, `/etc/hosts`, 패키지, 방화벽, pcsd, hacluster 암호가 필요합니다. 이 장의 node4는 이미 준비되어 있습니다.

      새 머신은 아직 클러스터를 전혀 모르므로 명령은 **기존 노드에서** 실행합니다. `pcs cluster node add`는 모든 노드의 corosync.conf에 새 노드를 추가하고 그 파일과 키를 새 노드에 보냅니다. 새 노드는 시작하면서 다른 노드로부터 CIB를 받습니다.
    en: |
      Clusters outlive their hardware. Sooner or later you will add a node for more capacity, or replace an old one, and the services should keep running meanwhile. Both changes affect the number of votes, so think about quorum before you make them.

      ### Add a node

      Prepare the new machine exactly like the others: address, host name, `/etc/hosts`, packages, firewall, pcsd and the hacluster password. In this chapter, node4 is already prepared.

      Run the commands **on an existing node**. The new machine knows nothing about the cluster yet. `pcs cluster node add` adds it to corosync.conf on every node, and sends it that file and the keys. When it starts, it receives the CIB from the others.
  - type: |
      node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
      node1# pcs cluster node add node4.example.com --enable --start --wait
  - show: node1# pcs quorum status | sed -n '/Expected/,$p'
    notes:
      - at: Expected votes
        ko: 새 노드의 표가 즉시 반영되었습니다.
        en: The new node's vote counts immediately.
      - at: "^Quorum:"
        ko: 필요한 표가 2에서 3으로 늘었습니다.
        en: The majority has risen from two to three.
      - at: node4
        ko: node4가 비어 있는 다음 노드 ID를 받아 합류했습니다.
        en: node4 has joined, with the next free node ID.
  - ko: |
      ### 중지와 제거의 차이

      노드를 빼는 방법은 세 가지이고 쿼럼에 미치는 영향이 각각 다릅니다. `pcs node standby`는 리소스만 옮기고 투표는 계속하게 합니다. `pcs cluster stop`은 클러스터 소프트웨어를 종료하므로 표는 빠지지만 기대 표 수는 그대로입니다. 설정에서 노드를 지우는 것은 `pcs cluster node remove`뿐입니다.
    en: |
      ### Stop or remove?

      A node can leave in three ways, with different effects on quorum. `pcs node standby` moves its resources away, but it keeps voting. `pcs cluster stop` shuts down its cluster software, so its vote is missing but still expected. Only `pcs cluster node remove` deletes it from the configuration.
  - figure: leaving
  - ko: |
      노드를 제거하면 그 노드의 클러스터가 중지되고 클러스터 설정도 지워집니다. 명령은 남아 있을 노드에서 실행합니다. `pcs cluster node delete`도 같은 명령입니다.
    en: |
      Removing a node stops the cluster on it and erases its cluster configuration. Run the command on a node that stays. `pcs cluster node delete` is another name for it.
  - type: |
      node1# pcs cluster node remove node3.example.com
  - show: node1# pcs quorum status | grep -E 'Expected|^Quorum:'
    notes:
      - at: Expected
        ko: 제거한 노드의 표는 더 이상 기대 표 수에 들어가지 않습니다.
        en: The removed node's vote is no longer expected.
  - ko: |
      노드를 교체할 때는 새 노드를 먼저 추가한 다음 낡은 노드를 제거합니다. 그래야 노드 수가 평소보다 줄어드는 순간이 없습니다.

      클러스터를 끝없이 키울 수는 없습니다. Red Hat은 32노드까지 지원하고, GFS2나 DLM을 쓰면 16노드까지 지원합니다. 슬라이드의 16노드는 RHEL 7.6과 8.0까지의 한도입니다. 더 필요하면 Corosync 없이 리소스만 실행하는 Pacemaker Remote 노드를 붙입니다.
    en: |
      To replace a node, add the new one first and then remove the old one. That way the cluster never has fewer nodes than usual.

      A cluster can't grow without limit. Red Hat supports up to 32 nodes, or 16 with GFS2 or the DLM. The slides' 16 was the general limit until RHEL 7.6 and 8.0. Beyond that, add Pacemaker Remote nodes, which run resources without Corosync.
  - ko: |
      노드가 두 대만 남게 될 때는 특히 주의합니다. 쿼럼 장치나 `auto_tie_breaker`를 쓰지 않는다면 pcs가 `two_node`를 켜므로 그때부터 스플릿 브레인을 막는 것은 펜싱뿐입니다. 노드를 제거하기 전에는 제약 조건 때문에 그 노드에서만 실행되는 리소스가 없는지, 남는 노드가 부하를 감당할 수 있는지도 확인합니다.
    en: |
      Take particular care when the result is two nodes. Unless the cluster has a quorum device or `auto_tie_breaker`, pcs then turns on `two_node`, and from that moment only fencing prevents split brain. Before you remove a node, also check that no resource depends on it through a constraint, and that the remaining nodes can carry its load.
  - slides:
      ko: "`pcs cluster node add`는 새 노드나 하이퍼바이저가 아니라 기존 노드에서 실행합니다."
      en: Run `pcs cluster node add` on an existing node, not on the new node or the hypervisor.
mistakes:
  ko: |
    - **`--start`와 `--enable`을 빠뜨리는 것.** 노드는 추가되지만 오프라인으로 남아, 표는 보태지 않고 기대 표 수만 늘립니다.
    - **서비스 준비를 잊는 것.** 클러스터는 패키지나 애플리케이션 설정을 복사하지 않습니다. 리소스가 옮겨 오기 전에 설치해 두어야 합니다.
    - **펜싱을 잊는 것.** 새 노드에도 펜스 장치가 필요합니다.
  en: |
    - **Omitting `--start` and `--enable`.** The node is added but stays offline, so it raises the expected votes without contributing a vote.
    - **Forgetting the services.** The cluster copies no packages or application settings. Install them before resources can move to the new node.
    - **Forgetting fencing.** The new node needs a fence device too.
summary:
  ko: |
    - 노드의 추가와 제거는 클러스터에 남는 노드에서 실행합니다.
    - 중지한 노드는 기본적으로 기대 표 수에 포함되고 제거한 노드는 포함되지 않습니다.
  en: |
    - Add and remove nodes from a node that stays in the cluster.
    - By default, a stopped node still counts toward the expected votes. A removed node doesn't.
explainers:
  - id: leaving
    title: {ko: "중지, 제거, 스탠바이", en: "Stopped, removed or in standby"}
    after: quartet
    story:
      ko: 차이는 다음 장애가 났을 때 드러납니다. 4노드 클러스터에서 node4를 빼는 방법을 골라 보십시오. 그 뒤에 node3의 전원이 나갑니다.
      en: The difference shows at the next failure. Choose how node4 leaves a four-node cluster. After that, node3 loses power.
    knob: {ko: node4, en: node4}
    stops:
      - {value: pcs node standby node4, label: {ko: 스탠바이, en: Standby}}
      - {value: pcs cluster stop node4, label: {ko: 중지, en: Stopped}}
      - {value: pcs cluster node remove node4, label: {ko: 제거, en: Removed}}
    draws: [majority]
    play: |
      node1# {{knob}}
      host# virsh destroy node3
      wait# 15
    question:
      ko: 어느 노드에 쿼럼이 있습니까?
      en: Which nodes keep quorum?
    gauge: {kind: quorate, nodes: 4}
    settings:
      - value: pcs cluster stop node4
        gives: ""
        because:
          ko: 기대 표 수는 여전히 4이므로 2표는 과반수가 아닙니다.
          en: Four votes are still expected, and two are not a majority.
      - value: pcs cluster node remove node4
        gives: node1 node2
        because:
          ko: 기대 표 수가 3으로 줄었으므로 2표로 충분합니다.
          en: Only three votes are expected now, so two are enough.
      - value: pcs node standby node4
        gives: node1 node2 node4
        because:
          ko: 스탠바이 노드는 리소스를 실행하지 않지만 투표는 합니다.
          en: A node in standby runs no resources, but still votes.
questions:
  - id: nodes-remove
    after: quartet
    task:
      ko: node4를 폐기하려 합니다. 기대 표 수가 3이 되도록 클러스터에서 빼십시오.
      en: node4 is being retired. Take it out so that the cluster expects only three votes.
    machine: node1
    solution: pcs cluster node remove node4
    wrong: pcs cluster stop node4
    check: |
      node1# ! grep node4 /etc/corosync/corosync.conf && corosync-quorumtool | grep 'Expected votes: *3'
    because:
      ko: corosync.conf에서 node4가 빠졌으므로 남은 3표 중 2표가 과반수입니다.
      en: node4 is gone from corosync.conf, so two of the three remaining votes are a majority.
  - id: nodes-not-started
    prepare: |
      node1# pcs host auth -u hacluster -p centos node{1..4}.example.com; pcs cluster node add node4.example.com; sleep 10
    show: node1# corosync-quorumtool | sed -n '/Expected/,$p'
    ask:
      ko: 방금 3노드 클러스터에 node4를 추가했습니다. 지금 노드 장애를 몇 대까지 견딥니까?
      en: You have just added node4 to this three-node cluster. How many node failures does it tolerate now?
    choices:
      - ko: 한 대도 견디지 못합니다.
        en: None.
      - ko: 전과 같이 한 대입니다.
        en: One, as before.
      - ko: 노드가 늘었으므로 두 대입니다.
        en: Two, with the additional node.
    evidence:
      at: Total votes
      ko: node4를 시작하지 않아 필요한 표만 3으로 늘었습니다. 지금 있는 세 표가 모두 필요합니다.
      en: node4 was not started, so it has only raised the majority to three. Every present vote is needed.
  - id: nodes-add
    prepare: |
      node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
    task:
      ko: node4.example.com은 준비와 인증을 마쳤습니다. 이 노드를 클러스터에 추가해 바로 투표하게 하십시오.
      en: node4.example.com is prepared and authenticated. Add it to the cluster, so that it votes right away.
    machine: node1
    check: |
      node1# sleep 15; corosync-quorumtool | grep 'Total votes: *4'
    solution: pcs cluster node add node4.example.com --start --enable
    wrong: pcs cluster node add node4.example.com
    because:
      ko: node4가 설정과 키를 받고 시작되어 네 번째 표가 되었습니다.
      en: node4 received the configuration and the keys, started, and now has the fourth vote.
