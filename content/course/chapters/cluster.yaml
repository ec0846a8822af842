after: web
text:
  - ko: |
      기본 설정에서 Pacemaker는 점수가 같으면 노드마다 리소스의 개수를 고르게 맞춥니다. 스케줄러에게는 IP 주소 하나와 대형 데이터베이스가 같은 크기입니다. 그래서 페일오버 뒤에 무거운 서비스가 작은 노드 하나에 몰려 과부하를 일으키고, 장애 하나가 여러 장애로 번질 수 있습니다.

      ### 용량 선언

      **사용량**(utilization) 속성으로 각 노드가 제공하는 용량과 각 리소스가 필요로 하는 양을 선언할 수 있습니다. 그러면 스케줄러는 남은 용량이 충분한 노드에만 리소스를 배치합니다. 이름과 단위는 자유롭게 정하며 보통 `cpu`와 `memory`를 씁니다. Pacemaker가 실제 부하를 측정하지는 않습니다.
    en: |
      When scores are equal, Pacemaker by default balances the number of resources on each node. To the scheduler, an IP address and a large database are the same size. After a failover, several heavy services can end up on one small node and overload it, which turns one failure into several.

      ### Declare capacities

      With **utilization** attributes, you declare what each node provides and what each resource needs. The scheduler then places a resource only on a node with enough capacity left. The names and units are up to you; `cpu` and `memory` are conventional. Pacemaker never measures the real load.
  - type: |
      node1# pcs node utilization node1 cpu=2; pcs node utilization node2 cpu=4; pcs node utilization node3 cpu=8
      node1# pcs resource utilization web cpu=4
  - ko: |
      클러스터 속성 `placement-strategy`가 아직 기본값이므로 아무것도 움직이지 않았습니다.

      | placement-strategy | 효과 |
      |---|---|
      | `default` | 사용량을 무시합니다. |
      | `utilization` | 용량이 모자란 노드를 제외합니다. |
      | `balanced` | 여기에 더해, 동점이면 여유가 가장 많은 노드를 고릅니다. |
      | `minimal` | 여기에 더해, 되도록 적은 노드에 리소스를 모읍니다. |
    en: |
      Nothing has moved yet, because the cluster property `placement-strategy` still has its default value.

      | placement-strategy | Effect |
      |---|---|
      | `default` | Ignores utilization. |
      | `utilization` | Excludes nodes that are too full. |
      | `balanced` | Also prefers the emptiest node when scores are equal. |
      | `minimal` | Also packs resources onto few nodes. |
  - figure: capacity
  - ko: |
      직접 전략을 설정하고 결과를 확인합니다.
    en: |
      Set a strategy yourself, and check the result.
  - type: |
      node1# pcs property set placement-strategy=utilization; crm_resource --wait
  - show: node1# pcs node utilization; pcs resource status
    notes:
      - at: "node1:"
        ko: 점수는 더 높지만 web을 실행하기에는 작습니다.
        en: Too small for web, despite its higher score.
      - at: Started
        ko: 용량이 되는 두 노드 중 node2의 점수가 더 높습니다.
        en: Of the two nodes that fit, node2 has the higher score.
  - ko: |
      자리가 있는 노드가 없으면 리소스는 아무 실패 기록 없이 중지된 채로 남습니다. 중요한 리소스에는 `priority`를 높게 주어 먼저 배치되게 합니다.
    en: |
      If no node has room, the resource stays stopped, without any failure being reported. Give important resources a higher `priority`, so that they are placed first.
  - ko: |
      ### 평상시가 아니라 페일오버를 기준으로 계획하기

      CPU가 8개씩인 노드 세 대에서 CPU 6개가 필요한 데이터베이스 세 개를 실행한다고 합시다. 노드마다 하나씩 들어가므로 문제가 없어 보입니다. 그러나 노드 하나가 죽으면 나머지에는 CPU가 2개씩만 남아 있어 그 데이터베이스가 갈 곳이 없습니다. 용량의 75%만 쓰는데도 노드 한 대의 장애도 감당하지 못하는 것입니다.

      설계를 검토할 때는 가장 큰 노드를 뺀 상태에서 모든 리소스를 다시 배치해 봅니다. 그룹은 나눌 수 없으므로 통째로 들어가야 합니다. 다 들어가지 않는다면 어느 서비스를 포기할지 `priority`로 정해 둡니다.
    en: |
      ### Plan for the failover, not for the normal day

      Suppose that three nodes have eight CPUs each, and run three databases that need six each. Everything fits, one database per node. But when a node fails, the others have only two CPUs left, and its database has nowhere to go. The cluster is only 75% full, yet it can't spare a single node.

      To check a design, remove the largest node on paper and place everything again. A group must fit as a whole, because its members can't be separated. If not everything fits, decide with `priority` which service may stay down.
  - ko: |
      ### 클러스터 살펴보기

      `pcs cluster status`는 노드와 pcsd의 상태를 요약하고, `pcs cluster config`는 Corosync 설정을 보여 줍니다. 둘 다 온라인인 어느 노드에서나 실행할 수 있습니다.
    en: |
      ### Review the cluster

      `pcs cluster status` gives a short summary of the nodes and their pcsd, and `pcs cluster config` shows the Corosync settings. Both work on any node that is online.
  - type: |
      node1# pcs cluster status; pcs cluster config
  - slides:
      ko: 관리 전용 노드는 필요 없습니다. `pcs client local-auth`는 root가 아닌 사용자가 로컬 pcsd에 인증할 때 쓰는 명령일 뿐입니다.
      en: You don't need a dedicated management node. `pcs client local-auth` only lets a user other than root authenticate with the local pcsd.
mistakes:
  ko: |
    - **사용량만 선언하고 배치 전략은 그대로 두는 것.** 선언한 값이 무시됩니다.
    - **모든 노드를 가득 채우는 것.** 가장 큰 노드를 잃어도 받아 줄 여유를 남겨야 합니다.
  en: |
    - **Declaring utilization without setting the strategy.** The values are ignored.
    - **Filling every node.** Leave enough spare capacity to absorb the loss of the largest node.
summary:
  ko: |
    - 사용량은 측정값이 아니라 선언한 값입니다.
    - `placement-strategy`가 `default`가 아닐 때만 적용됩니다.
  en: |
    - Utilization is declared, not measured.
    - It applies only when `placement-strategy` isn't `default`.
explainers:
  - id: capacity
    title: {ko: 배치 전략, en: Placement strategies}
    after: web
    story:
      ko: 방금 선언한 값으로 전략을 비교해 보십시오. web에는 CPU가 4개 필요하고 node1에는 2개, node2에는 4개, node3에는 8개가 있습니다. web은 node1, node2 순으로 선호합니다.
      en: Compare the strategies with the values that you just declared. web needs four CPUs; node1 has two, node2 four and node3 eight. web prefers node1, then node2.
    knob: {ko: 전략, en: Strategy}
    stops:
      - {value: default, label: default}
      - {value: utilization, label: utilization}
      - {value: balanced, label: balanced}
      - {value: minimal, label: minimal}
    draws: [scores, capacity]
    prepare: |
      node1# for n in 1 2 3; do pcs node utilization node$n cpu=$((2 ** n)); done; pcs resource utilization web cpu=4
      node1# pcs resource meta web resource-stickiness=0
    play: |
      node1# pcs property set placement-strategy={{knob}}
      wait# 5
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: default
        gives: node1
        because:
          ko: 기본 전략은 용량을 무시합니다.
          en: The default strategy ignores capacity.
      - value: utilization
        gives: node2
        because:
          ko: node1은 용량이 모자랍니다. 나머지 중에서는 점수로 결정합니다.
          en: node1 is too small. Among the other nodes, the score decides.
      - value: balanced
        gives: node2
        because:
          ko: 남은 용량은 동점일 때만 따집니다. node2의 점수가 더 높습니다.
          en: Free capacity only breaks ties. node2 has the higher score.
questions:
  - id: cluster-full
    prepare: |
      node1# for n in 1 2 3; do pcs node utilization node$n cpu=2; done; pcs resource utilization web cpu=4; pcs property set placement-strategy=balanced
      wait# 3
    show: node1# pcs resource status; pcs resource utilization; pcs node utilization; pcs property config | grep placement
    ask:
      ko: 모든 노드가 온라인이고 실패 기록도 없습니다. web이 중지되어 있는 이유는 무엇입니까?
      en: All nodes are online, and nothing has failed. Why is web stopped?
    choices:
      - ko: web에 필요한 용량을 가진 노드가 하나도 없습니다.
        en: No single node has the capacity that web needs.
      - ko: 세 노드 모두 측정된 CPU 부하가 web을 실행하기에는 너무 높습니다.
        en: The measured CPU load on all three nodes is too high for web.
      - ko: balanced 전략은 클론에만 쓸 수 있습니다.
        en: The balanced strategy works only with clones.
    evidence:
      at: "web: cpu"
      ko: web에는 4가 필요한데 각 노드의 선언 값은 2입니다. 실제 부하와는 관계없습니다.
      en: web needs 4, and each node declares 2. The real load plays no part.
