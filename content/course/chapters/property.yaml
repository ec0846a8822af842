after: web
text:
  - ko: |
      펜싱을 필수로 할지, 쿼럼을 잃은 파티션이 어떻게 할지와 같은 결정은 클러스터 전체에 적용됩니다. 이런 설정을 **클러스터 속성**(cluster property)이라고 합니다. CIB에 저장되므로 바꾸면 재시작 없이 모든 노드에 바로 적용됩니다.

      ### 설정이 저장되는 곳

      클러스터의 주요 설정은 두 곳에 나뉘어 있으므로 무엇이 어디에 있는지 알아 두면 좋습니다. corosync.conf에는 노드가 통신하고 투표하는 방법이, CIB에는 Pacemaker가 할 일이 들어 있습니다.
    en: |
      Some decisions concern the whole cluster: whether fencing is required, for example, or what a partition does when it loses quorum. Such a setting is a **cluster property**. Properties are stored in the CIB, so a change takes effect on all nodes at once, without a restart.

      ### Where settings live

      A cluster has two main configurations, and it helps to know which one holds what. corosync.conf describes how nodes communicate and vote. The CIB describes what Pacemaker does.
  - diagram:
      ko: 설정의 종류마다 pcs 명령이 다릅니다.
      en: Each kind of setting has its own pcs command.
    rows:
      - - {id: a, text: "CIB\nPacemaker", tone: accent}
        - {id: b, text: "corosync.conf\nCorosync", tone: accent}
      - - {id: c, text: {ko: "클러스터 전체\npcs property", en: "Whole cluster\npcs property"}}
        - {id: d, text: {ko: "토큰 타임아웃\npcs cluster config", en: "Token timeout\npcs cluster config"}}
      - - {id: e, text: {ko: "노드 하나\npcs node attribute", en: "One node\npcs node attribute"}}
        - {id: f, text: {ko: "투표 옵션\npcs quorum", en: "Voting options\npcs quorum"}}
  - ko: |
      ### 알아 둘 속성

      - `stonith-enabled`(기본값 `true`)는 사라진 노드를 펜싱한 뒤에만 리소스를 복구하게 합니다.
      - `maintenance-mode`(기본값 `false`)는 클러스터가 어떤 리소스에도 손대지 않게 합니다.
      - `no-quorum-policy`(기본값 `stop`)는 쿼럼이 없는 파티션의 동작을 정합니다.

      | no-quorum-policy | 파티션의 동작 |
      |---|---|
      | `stop` | 모든 리소스를 중지합니다 |
      | `freeze` | 실행 중인 것은 유지하고 새로 넘겨받지는 않습니다 |
      | `demote` | 승격 가능 클론은 강등하고 나머지는 중지합니다 |
      | `suicide` | 자기 쪽 노드를 펜싱합니다. Pacemaker 2.1.9부터는 `fence`라고 씁니다 |
      | `ignore` | 쿼럼이 있는 것처럼 계속 동작합니다 |
    en: |
      ### The properties to know

      - `stonith-enabled` (default `true`) requires a lost node to be fenced before its resources are recovered.
      - `maintenance-mode` (default `false`) makes the cluster leave all resources alone.
      - `no-quorum-policy` (default `stop`) says what a partition without quorum does.

      | no-quorum-policy | The partition… |
      |---|---|
      | `stop` | stops all of its resources |
      | `freeze` | keeps what it runs, but takes over nothing |
      | `demote` | demotes promotable resources and stops the rest |
      | `suicide` | fences its own nodes; called `fence` since Pacemaker 2.1.9 |
      | `ignore` | continues as if it had quorum |
  - figure: policy
  - ko: |
      `ignore`는 스플릿 브레인을 막는 쿼럼의 보호를 없앱니다. 오래된 문서는 2노드 클러스터에 이 값을 권하지만 Corosync의 `two_node` 옵션이 있으므로 지금은 필요 없습니다.
    en: |
      `ignore` removes quorum's protection against split brain. Old guides recommend it for two-node clusters, but Corosync's `two_node` option has made that unnecessary.
  - type: |
      node1# pcs property set no-quorum-policy=freeze
  - show: node1# pcs property config
    notes:
      - at: cluster-name
        ko: 이 줄과 그 주변의 값은 클러스터가 직접 관리합니다.
        en: The cluster maintains this line and its neighbors itself.
      - at: no-quorum-policy
        ko: 설정한 속성만 나옵니다. `stonith-enabled`가 없으므로 기본값이 적용 중입니다. 모두 보려면 `--all`을 붙입니다.
        en: Only properties that have been set are listed. `stonith-enabled` is absent, so it has its default. `--all` lists everything.
  - ko: |
      뜻밖의 동작을 설명해 주는 속성도 몇 가지 있습니다. 시작에 한 번만 실패해도 리소스가 그 노드에서 금지되는 것은 `start-failure-is-fatal`(기본값 `true`) 때문입니다. `stonith-action`(기본값 `reboot`)을 `off`로 바꾸면 펜싱된 노드가 조사가 끝날 때까지 꺼져 있습니다. `symmetric-cluster`(기본값 `true`)는 모든 리소스가 모든 노드에서 실행될 수 있게 하며, `false`이면 제약 조건으로 명시한 노드에서만 실행됩니다.

      다른 사람이 운영하던 클러스터를 넘겨받으면 속성부터 읽어 보십시오. 자동으로 생기는 줄 외에는 모두 누군가 내린 결정이거나 되돌리지 않은 흔적입니다.
    en: |
      A few more properties explain behavior that surprises people. `start-failure-is-fatal` (default `true`) is why a single failed start bans the resource from that node. `stonith-action` (default `reboot`) can be set to `off`, to keep a fenced node down until someone has examined it. `symmetric-cluster` (default `true`) lets every resource run on every node; if it is `false`, a resource runs only where a constraint explicitly allows it.

      When you take over a cluster from someone else, read its properties first. Every line beyond the automatic ones is a decision that someone made, or forgot to undo.
  - ko: |
      `unset`은 속성을 기본값으로 되돌립니다. 노드 하나에 대한 설정은 노드 속성이라고 합니다. 랙 번호 같은 속성을 직접 정의해 배치 규칙에 쓸 수도 있습니다.
    en: |
      `unset` returns a property to its default. A setting for a single node is a node attribute. You can define your own, such as a rack number, and use them in placement rules.
  - type: |
      node1# pcs property unset no-quorum-policy
      node1# pcs node attribute node3 rack=2; pcs node attribute
  - slides:
      ko: "`pcs host`는 클러스터에 속하는지와 관계없이 머신과의 인증을 다루고, `pcs node`는 클러스터의 노드를 다룹니다. 노드 하나의 유지보수 상태는 노드 속성이므로 `pcs property`에는 나오지 않습니다."
      en: "`pcs host` manages authentication with machines, whether or not they are in the cluster. `pcs node` manages cluster nodes. One node's maintenance state is a node attribute, so `pcs property` doesn't show it."
mistakes:
  ko: |
    - **시험이 끝난 뒤에도 `stonith-enabled=false`를 그대로 두는 것.** 첫 네트워크 장애가 나기 전까지는 아무 문제도 보이지 않습니다.
    - **pcs가 거부한 속성을 `--force`로 넣는 것.** 대개 이름을 잘못 쓴 것이며 Pacemaker는 그 속성을 무시합니다.
  en: |
    - **Leaving `stonith-enabled=false` after a test.** Everything looks fine until the first network failure.
    - **Forcing a property that pcs rejects.** The name is probably misspelled, and Pacemaker will ignore it.
summary:
  ko: |
    - 클러스터 속성은 CIB에 저장되는 전체 설정이며 즉시 적용됩니다.
    - 펜싱과 쿼럼 상실에 관한 속성은 기본값이 안전한 값입니다.
  en: |
    - Properties are cluster-wide settings in the CIB, and apply immediately.
    - The defaults for fencing and for loss of quorum are the safe ones.
explainers:
  - id: policy
    title: {ko: 쿼럼을 잃은 파티션, en: The partition without quorum}
    after: web
    story:
      ko: web을 실행 중인 node1을 나머지 두 노드와 끊고 정책을 비교해 보십시오. web의 다음 후보는 node2입니다. node1의 동작을 끝까지 볼 수 있도록 펜싱은 꺼 두었습니다.
      en: Compare the policies by cutting node1, which runs web, off from the other two nodes. The second choice for web is node2. Fencing is off, so that you can see what node1 does.
    knob: {ko: 정책, en: Policy}
    stops:
      - {value: stop, label: stop}
      - {value: freeze, label: freeze}
      - {value: ignore, label: ignore}
    draws: [majority]
    prepare: |
      node1# pcs property set stonith-enabled=false
      node1# pcs property set no-quorum-policy={{knob}}
    play: |
      split# node1
      wait# 20
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: stop
        gives: node2
        because:
          ko: 기본값이며 node1이 web을 중지합니다. 다만 펜싱이 없으면 node2가 시작하기 전에 중지한다는 보장은 없습니다.
          en: "This is the default: node1 stops web. Without fencing, nothing guarantees that it does so before node2 starts it."
      - value: ignore
        gives: node1 node2
        because:
          ko: 두 파티션 모두 쿼럼이 있는 것처럼 동작합니다. 스플릿 브레인입니다.
          en: Both partitions act as if they had quorum. This is split brain.
      - value: freeze
        gives: node1 node2
        because:
          ko: node1은 web을 유지하고 다수 쪽도 web을 시작합니다. `freeze`는 펜싱이 있어야만 안전합니다.
          en: node1 keeps web running, while the majority starts it too. `freeze` is safe only with fencing.
questions:
  - id: property-fencing
    prepare: |
      node1# pcs property set stonith-enabled=false
    task:
      ko: 누군가 시험하려고 펜싱을 꺼 두었습니다. 다시 켜십시오.
      en: Someone turned fencing off for a test. Turn it back on.
    machine: node1
    solution: pcs property set stonith-enabled=true
    wrong: pcs stonith enable kvm
    check: |
      node1# crm_attribute -n stonith-enabled -G -q -d true | grep -ixE 'true|yes|on|y|1'
    because:
      ko: 사라진 노드를 다시 펜싱하게 되었습니다. 기본값이 `true`이므로 속성을 unset해도 됩니다.
      en: Lost nodes are fenced again. Unsetting the property works too, since `true` is the default.
  - id: property-ignore
    prepare: |
      node1# pcs property set no-quorum-policy=ignore stonith-enabled=false
    show: node1# pcs property config | grep -v dc-version
    ask:
      ko: 이 3노드 클러스터에서 web을 실행 중인 노드의 네트워크가 끊기면 어떻게 됩니까?
      en: In this three-node cluster, the node that runs web is cut off from the network. What happens?
    choices:
      - ko: web이 양쪽에서 실행됩니다.
        en: web runs on both sides.
      - ko: web이 다수 쪽에서만 실행됩니다.
        en: web runs only on the side with the majority.
      - ko: 펜싱할 수 없어 web이 옮겨지지 않습니다.
        en: Without fencing, web is not recovered.
    evidence:
      at: ignore
      ko: 고립된 노드는 web을 계속 실행하고, 다수 쪽은 펜싱 없이 web을 또 시작합니다.
      en: The isolated node keeps web running, and the majority starts it again without fencing anyone.
  - id: property-opt-in
    after: trio
    prepare: |
      node1# pcs property set symmetric-cluster=false; pcs resource create app ocf:pacemaker:Dummy; sleep 5
    show: node1# pcs resource status; pcs property config | grep -v dc-version
    ask:
      ko: 모든 노드가 온라인이고 실패 기록도 없습니다. 새 리소스 app이 시작되지 않는 이유는 무엇입니까?
      en: All nodes are online, and nothing has failed. Why doesn't the new resource app start?
    choices:
      - ko: app을 허용하는 노드가 하나도 없습니다.
        en: No node has been allowed to run it.
      - ko: 클러스터에 워치독이 없습니다.
        en: The cluster has no watchdog.
      - ko: "`stonith-enabled`가 설정되어 있지 않습니다."
        en: "`stonith-enabled` has not been set."
    evidence:
      at: symmetric
      ko: 이 값이 `false`이면 위치 제약 조건으로 허용한 노드에서만 리소스가 실행됩니다.
      en: With `false`, a resource runs only where a location constraint allows it.
