after: web
text:
  - ko: |
      `pcs`로 바꾼 설정은 어느 노드에서 입력했든 클러스터 전체에 적용됩니다. 어떤 노드를 잃어도 클러스터가 살아남아야 하므로 고정된 리더는 없습니다. 이 구조를 알면 문제가 생겼을 때 어디를 보아야 하는지 알 수 있습니다.

      ### 설정이 동작으로 이어지는 과정

      Pacemaker는 설정과 현재 상태를 **CIB**(Cluster Information Base)라는 XML 문서 하나에 담아 모든 노드에 복제합니다. `pcs` 명령은 대부분 CIB를 고칠 뿐입니다. 즉 절차가 아니라 원하는 상태를 적습니다.

      노드들은 그중 하나를 **DC**(Designated Controller)로 선출합니다. CIB가 바뀔 때마다 DC의 스케줄러가 원하는 상태와 실제 상태를 비교해 작업 계획을 세우는데, 이 계획을 **트랜지션**(transition)이라고 합니다. DC가 각 작업을 해당 노드에 보내면 그 노드가 리소스 에이전트를 실행합니다. DC에 장애가 나면 남은 노드가 새 DC를 선출합니다.
    en: |
      You can change the configuration with `pcs` on any node, and the whole cluster follows. No node is a permanent leader, because the cluster must survive the loss of any of them. Knowing how this works tells you where to look when something goes wrong.

      ### From configuration to action

      Pacemaker keeps its configuration and the current status in one XML document, the **CIB** (Cluster Information Base), and replicates it to every node. Most `pcs` commands only edit the CIB. They describe the state that you want, not the steps to reach it.

      The nodes elect one of themselves as the **DC** (Designated Controller). Whenever the CIB changes, the scheduler on the DC compares the desired state with the actual state and computes a plan of actions, called a **transition**. The DC sends each action to the node concerned, which runs the resource agent. If the DC fails, the others elect a new one.
  - diagram:
      ko: 계획은 DC가 세우고 실행은 각 노드가 합니다. 결과는 다시 CIB에 기록되며 노드 사이의 메시지는 Corosync를 거칩니다.
      en: The DC plans, and every node executes. Results go back into the CIB, and messages between nodes travel through Corosync.
    rows:
      - - {id: p, text: pcs}
        - {id: c, text: {ko: "CIB\n모든 노드에 복제", en: "CIB\non every node"}, tone: accent}
      - - null
        - {id: s, text: {ko: "스케줄러\nDC에서 실행", en: "Scheduler\non the DC"}, tone: accent}
      - - {id: a, text: {ko: "리소스 에이전트\nstart, stop, monitor", en: "Resource agent\nstart, stop, monitor"}, tone: good}
        - {id: e, text: {ko: "실행기\n각 노드에서 실행", en: "Executor\non every node"}, tone: accent}
    links:
      - {from: p, to: c}
      - {from: c, to: s}
      - {from: s, to: e, text: {ko: 트랜지션, en: transition}}
      - {from: e, to: a}
  - ko: |
      역할마다 데몬이 따로 있으며, 로그에서 이 이름들을 보게 됩니다. `ps -e -o comm`은 모든 프로세스의 이름을 나열합니다.
    en: |
      Each of these jobs has its own daemon. You will meet their names in the logs. `ps -e -o comm` lists the names of all processes.
  - show: node1# ps -e -o comm | grep -E 'corosync|pacemaker'
    notes:
      - at: corosync
        ko: 메시지 전달과 살아 있는 노드의 판정을 맡습니다.
        en: Messaging, and the list of live nodes.
      - at: based
        ko: CIB를 보관하고 복제합니다.
        en: Stores and replicates the CIB.
      - at: fence
        ko: 노드를 펜싱합니다.
        en: Fences nodes.
      - at: execd
        ko: 리소스 에이전트를 실행합니다.
        en: Runs resource agents.
      - at: sched
        ko: 트랜지션을 계산합니다. 여기서는 이름이 잘렸지만 `pacemaker-schedulerd`입니다.
        en: "Computes transitions. The name is cut off here: it is `pacemaker-schedulerd`."
      - at: contr
        ko: "`pacemaker-controld`는 다른 데몬을 조율하고 DC 선출에 참여합니다."
        en: "`pacemaker-controld` coordinates the others and takes part in the DC election."
  - ko: |
      직접 볼 일은 드물지만 XML도 읽어 볼 수 있습니다. `scope=resources`는 리소스 부분만 출력합니다.
    en: |
      You can read the XML, although you will rarely need to. `scope=resources` prints only the resources.
  - type: |
      node1# pcs cluster cib scope=resources
  - ko: |
      ### 클론

      보통의 리소스는 한 노드에서만 실행됩니다. **클론**(clone)은 기본적으로 노드마다 인스턴스를 하나씩 실행하므로 잠금 관리자처럼 모든 노드에 필요한 서비스에 알맞습니다. `pcs resource create`에 `clone`을 덧붙이거나, 이미 있는 리소스나 그룹에 `pcs resource clone`을 실행해 만듭니다. 예를 들어 `pcs resource clone web meta clone-max=2`는 web을 클론으로 바꾸되 인스턴스를 두 개로 제한합니다. 한 노드가 빠지면 남는 노드가 그 인스턴스를 넘겨받습니다.

      **승격 가능 클론**(promotable clone)의 인스턴스에는 두 가지 역할이 있습니다. 모두 `Unpromoted`로 시작한 뒤 Pacemaker가 하나를 `Promoted`로 승격합니다. 여러 사본 중 하나가 주 데이터베이스가 되는 것과 같습니다. 넘겨받을 인스턴스가 이미 실행 중이므로 페일오버가 빠릅니다. 예전 문서에서는 두 역할을 master와 slave라고 불렀습니다. 아래의 `Stateful`은 두 역할만 흉내 내는 연습용 에이전트이고, `promotable`이 이 리소스를 승격 가능 클론으로 만듭니다.
    en: |
      ### Clones

      An ordinary resource runs on one node. By default, a **clone** runs one instance on each node, which suits services that every node needs, such as a lock manager. To create one, add the word `clone` to `pcs resource create`, or run `pcs resource clone` on an existing resource or group. For example, `pcs resource clone web meta clone-max=2` makes web a clone of two instances. If a node drops out, a spare node takes over its instance.

      In a **promotable clone**, the instances have two roles. All start as `Unpromoted`, and Pacemaker then makes one of them `Promoted`, like a primary database among its replicas. Failover is quick, because the replacement is already running. Older documents call these roles master and slave. Below, `Stateful` is a practice agent that only imitates the two roles, and the word `promotable` makes the resource such a clone.
  - type: |
      node1# pcs resource create db ocf:pacemaker:Stateful promotable --wait
  - show: node1# pcs resource status
    notes:
      - at: Clone Set
        ko: 클론의 이름은 `db-clone`이 됩니다. 인스턴스 전체를 가리킬 때는 이 이름을 씁니다.
        en: pcs names the clone `db-clone`. Use that name to refer to all instances.
      - at: \* Promoted
        ko: 인스턴스 하나만 승격되었습니다.
        en: Exactly one instance is promoted.
      - at: Unpromoted
        ko: 나머지도 실행 중이며 언제든 승격될 수 있습니다.
        en: These are running too, ready to be promoted.
  - ko: |
      승격된 인스턴스의 노드를 잃으면 Pacemaker는 그 노드를 펜싱한 뒤 다른 인스턴스를 승격합니다. 승격에도 쿼럼이 필요합니다.
    en: |
      When the node of the promoted instance is lost, Pacemaker fences it and promotes another instance. That needs quorum too.
  - figure: promotion
  - slides:
      ko: Pacemaker는 RHEL 7에서 rgmanager를 대체했습니다. rgmanager는 CMAN과 함께 `cluster.conf`에 적힌 서비스, 곧 리소스의 트리를 페일오버 도메인 안에서 옮겼습니다. Pacemaker에서는 그룹과 위치 제약 조건이 그 역할을 하고, 클론과 그룹 사이의 의존 관계도 표현할 수 있습니다. Pacemaker는 부하가 늘어도 클론의 인스턴스를 자동으로 늘리지는 않습니다. 슬라이드에 나오는 ScanCore는 Anvil!이라는 다른 제품의 구성 요소입니다.
      en: Pacemaker replaced rgmanager in RHEL 7. Together with CMAN, rgmanager moved services, which were trees of resources in `cluster.conf`, within failover domains. Groups and location constraints now do that, and Pacemaker adds clones and dependencies between groups. It doesn't add clone instances as the load grows. ScanCore, which the slides mention, belongs to a different product, Anvil!.
mistakes:
  ko: |
    - **DC를 액티브 노드로 생각하는 것.** DC는 리소스를 실행할 노드를 정할 뿐이며, 그 노드가 DC일 필요는 없습니다.
    - **명령이 성공했으니 리소스도 실행 중이라고 생각하는 것.** CIB가 바뀌었다는 뜻일 뿐입니다. `--wait`를 쓰거나 `pcs status`로 확인하십시오.
    - **`pcs resource create`를 노드마다 반복하는 것.** CIB는 복제되므로 한 번이면 됩니다.
  en: |
    - **Treating the DC as the active node.** The DC decides where resources run, but they needn't run on it.
    - **Assuming that a successful command means a running resource.** It means only that the CIB was changed. Use `--wait`, or check `pcs status`.
    - **Repeating `pcs resource create` on every node.** The CIB is replicated, so once is enough.
summary:
  ko: |
    - CIB는 설정과 상태를 담고 있으며 모든 노드에 있습니다.
    - DC가 변화를 트랜지션으로 바꾸고, 각 노드가 에이전트로 이를 실행합니다.
    - 클론은 여러 노드에서 실행되고, 승격 가능 클론은 기본적으로 그중 하나에 특별한 역할을 줍니다.
  en: |
    - The CIB holds the configuration and status, on every node.
    - The DC turns each change into a transition, which the nodes carry out through agents.
    - A clone runs on many nodes. A promotable clone also gives a special role to one instance, by default.
explainers:
  - id: promotion
    title: {ko: 승격된 역할의 페일오버, en: Failover of the promoted role}
    after: trio
    story:
      ko: db가 세 노드에서 실행 중이고 node1에서 승격되어 있습니다. 다음 승격 후보는 node2입니다. `virsh destroy`는 이름과 달리 아무것도 지우지 않고 머신의 전원만 끊습니다.
      en: db runs on three nodes and is promoted on node1. The second choice for promotion is node2. Despite its name, `virsh destroy` only cuts a machine's power.
    knob: {ko: 전원 끊기, en: Power off}
    stops:
      - {value: node1, label: node1}
      - {value: node2, label: node2}
      - {value: node1 node3, label: "node1, node3"}
    draws: [scores, promoted]
    prepare: |
      node1# pcs resource create db ocf:pacemaker:Stateful promotable
      node1# pcs constraint location db-clone rule role=Promoted score=100 '#uname' eq node1
      node1# pcs constraint location db-clone rule role=Promoted score=50 '#uname' eq node2
    play: |
      host# for n in {{knob}}; do virsh destroy $n; done
      wait# 25
    question:
      ko: 마지막에 db는 어디에서 승격됩니까?
      en: Where is db promoted at the end?
    gauge: {kind: promoted, resource: db, nodes: 3}
    settings:
      - value: node1
        gives: node2
        because:
          ko: node2에는 인스턴스가 이미 실행 중입니다. node1이 펜싱되면 승격만 하면 됩니다.
          en: An instance is already running on node2. Once node1 has been fenced, it only needs to be promoted.
      - value: node1 node3
        gives: ""
        because:
          ko: node2 혼자서는 과반수가 아닙니다. 쿼럼이 없으므로 승격하지 못하고 인스턴스를 중지합니다.
          en: node2 alone is not a majority. Without quorum it can't promote its instance, and stops it instead.
      - value: node2
        gives: node1
        because:
          ko: 승격되지 않은 인스턴스만 잃었습니다. 승격된 인스턴스에는 영향이 없습니다.
          en: Only an unpromoted instance is lost. The promoted one is unaffected.
questions:
  - id: stack-clone
    after: trio
    prepare: |
      node1# pcs resource create cache ocf:pacemaker:Dummy
    task:
      ko: "`cache` 리소스가 한 노드에서 실행 중입니다. 세 노드 모두에서 실행되게 하십시오."
      en: The resource `cache` runs on one node. Make it run on all three.
    machine: node1
    solution: pcs resource clone cache
    wrong: pcs resource enable cache
    check: |
      node1# test $(crm_resource --locate -r cache | grep -c 'running on') = 3
    because:
      ko: cache가 클론이 되어 노드마다 인스턴스가 하나씩 실행됩니다.
      en: cache is now a clone, with one instance on each node.
  - id: stack-roles
    prepare: |
      node1# pcs resource create db ocf:pacemaker:Stateful promotable --wait
    show: node1# pcs resource status db-clone
    ask:
      ko: db의 인스턴스는 몇 개가 실행 중입니까?
      en: How many instances of db are running?
    choices:
      - ko: 세 개이며 그중 하나가 승격되어 있습니다.
        en: Three, of which one is promoted.
      - ko: 하나이며 나머지 둘은 페일오버 때 시작됩니다.
        en: One. The other two start at a failover.
      - ko: 하나이며 나머지 둘은 승격에 실패했습니다.
        en: One. The other two failed to be promoted.
    evidence:
      at: Unpromoted
      ko: "`Unpromoted`는 중지 상태가 아니라 실행 중인 인스턴스의 역할입니다."
      en: "`Unpromoted` is a role of a running instance. It does not mean stopped."
  - id: stack-dc
    show: node1# pcs status | grep -E 'Current DC|web'
    ask:
      ko: DC인 노드의 전원이 꺼지면 web은 어떻게 됩니까?
      en: What happens to web if the DC loses power?
    choices:
      - ko: node1에서 계속 실행되고, 새 DC가 선출됩니다.
        en: It keeps running on node1, and a new DC is elected.
      - ko: 중지되었다가 새 DC가 된 노드에서 시작됩니다.
        en: It stops, and starts on whichever node becomes the DC.
      - ko: DC가 돌아올 때까지 감시되지 않습니다.
        en: It is not monitored until that DC comes back.
    evidence:
      at: web
      ko: web은 DC가 아닌 노드에서 실행 중입니다. 모든 노드에 CIB가 있으므로 어느 노드든 DC를 이어받을 수 있습니다.
      en: web is not on the DC. Every node has the CIB, so any of them can take over that role.
