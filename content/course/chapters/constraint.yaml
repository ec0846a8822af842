after: web
text:
  - ko: |
      아무것도 알려 주지 않으면 Pacemaker는 데이터베이스와 그 가상 IP를 서로 다른 노드에서 아무 순서로나 시작할 수 있습니다. 단순한 일렬 관계라면 그룹으로 해결됩니다. 그 밖의 관계는 **제약 조건**(constraint)으로 적어 두면 스케줄러가 이를 만족하는 배치와 순서를 찾습니다.

      ### 세 가지 제약 조건

      - **위치**(location) 제약 조건은 리소스가 어느 노드를 선호하거나(`prefers`) 피할지(`avoids`) 정합니다.
      - **코로케이션**(colocation) 제약 조건은 한 리소스를 다른 리소스와 같은 노드에 둡니다.
      - **순서**(order) 제약 조건은 한 리소스를 다른 리소스 다음에 시작하고 중지는 역순으로 합니다.

      셋은 서로 독립적입니다. 코로케이션은 순서를 정하지 않고, 순서는 노드를 정하지 않습니다. 주소가 있어야 뜨는 서비스에는 둘 다 필요합니다.
    en: |
      Left alone, Pacemaker may start a database on one node and its virtual IP on another, in any order. A group fixes that for a simple chain. For anything else, you state the relationships as **constraints**, and the scheduler finds a placement and a sequence that satisfy them.

      ### Three kinds of constraint

      - A **location** constraint relates a resource to a node: it `prefers` or `avoids` that node.
      - A **colocation** constraint places one resource on the same node as another.
      - An **order** constraint starts one resource after another, and stops them in reverse.

      They are independent. Colocation says nothing about sequence, and order says nothing about nodes. A service that needs its address requires both.
  - diagram:
      ko: vip는 node2를 선호합니다. web은 vip가 배치된 노드로 따라가고 vip 다음에 시작합니다.
      en: vip prefers node2. web follows vip to whichever node it gets, and starts after it.
    rows:
      - - {id: n, text: node2}
        - null
      - - {id: v, text: {ko: "vip\n먼저 시작", en: "vip\nstarts first"}, tone: accent}
        - {id: w, text: {ko: "web\n나중에 시작", en: "web\nstarts second"}, tone: accent}
    links:
      - {from: v, to: n, text: {ko: "위치: prefers", en: "location: prefers"}}
      - {from: w, to: v, text: {ko: 코로케이션, en: colocation}}
  - ko: |
      코로케이션에는 방향이 있습니다. `web with vip`는 vip를 먼저 배치하고 web이 따라간다는 뜻입니다. 다만 vip의 노드를 고를 때 web의 선호도 함께 반영됩니다. vip가 어디에서도 실행될 수 없으면 web도 실행되지 못하지만, vip는 web 없이도 실행됩니다.
    en: |
      Colocation has a direction. `web with vip` means that vip is placed first and web follows, although web's preferences count when vip's node is chosen. If vip can't run anywhere, web can't either, but vip can run without web.
  - type: |
      node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24
      node1# pcs constraint colocation add web with vip
      node1# pcs constraint order vip then web
      node1# pcs constraint location vip prefers node2=500
      node1# pcs constraint location vip avoids node3
  - ko: |
      ### 선호와 필수

      위치와 코로케이션 제약 조건에는 점수가 있습니다. 500 같은 유한한 점수는 다른 조건에 밀릴 수 있는 선호입니다. 기본값인 `INFINITY`는 가장 강한 값으로, 코로케이션에서는 "반드시", `avoids`에서는 "절대 안 됨"을 뜻합니다. `prefers`는 `INFINITY`여도 그 노드가 다운되면 페일오버를 허용합니다. 두 리소스를 떼어 놓으려면 `pcs constraint colocation add A with B score=-INFINITY`처럼 점수를 `-INFINITY`로 줍니다.
    en: |
      ### Preferences and requirements

      Location and colocation constraints have a score. A finite score, such as 500, is a preference that can be outweighed. `INFINITY`, the default, is the strongest: with colocation it means "must", and `avoids` means "never". Even `prefers` with `INFINITY` still allows a failover when that node is down. To keep two resources apart, colocate them with the score `-INFINITY`: `pcs constraint colocation add A with B score=-INFINITY`.
  - figure: colocation
  - ko: |
      앞에서 입력한 제약 조건의 결과를 확인합니다. `crm_resource --wait`는 클러스터가 반응을 마칠 때까지 기다립니다.
    en: |
      Now check the result of the constraints that you typed. `crm_resource --wait` waits until the cluster has finished reacting.
  - type: |
      node1# crm_resource --wait; pcs resource status
  - show: node1# pcs constraint config --full | sed -n '/vip/,$p'
    notes:
      - at: score:500
        ko: 선호입니다. 제약 조건마다 id가 있고 `--full`을 붙이면 보입니다.
        en: A preference. Each constraint has an id, which `--full` shows.
      - at: score:-INFINITY
        ko: "`avoids`로 만든 조건입니다. vip는 여기서 실행되지 않으며 따라서 web도 마찬가지입니다."
        en: "From `avoids`: vip never runs here, and therefore neither does web."
      - at: then start web
        ko: 필수 순서입니다. vip를 중지하거나 재시작하려면 web이 먼저 중지되어야 합니다.
        en: "Mandatory: if vip stops or restarts, web must stop first."
      - at: web with vip
        ko: web은 vip가 있는 노드에서만 실행됩니다.
        en: web may run only where vip runs.
  - ko: |
      순서 제약 조건에는 점수 대신 종류가 있습니다. 기본값인 `Mandatory`는 필수이고, `kind=Optional`은 두 리소스가 마침 함께 시작되거나 중지될 때만 순서를 지킵니다. `symmetrical=false`를 붙이면 중지할 때의 역순이 없어집니다.
    en: |
      An order constraint has a kind instead of a score. The default, `Mandatory`, is a requirement. With `kind=Optional`, the order holds only when both resources happen to start or stop together. `symmetrical=false` drops the reverse order for stopping.
  - figure: order
  - ko: |
      제약 조건은 id로 삭제합니다. 제약 조건이 필요한 리소스를 추가할 때는 `--disabled`로 만들고 조건을 건 다음 활성화합니다. 그러지 않으면 잠깐 엉뚱한 노드에서 시작될 수 있습니다.
    en: |
      Delete a constraint by its id. When you add a resource that will need constraints, create it with `--disabled`, add them, and then enable it. Otherwise it may briefly start in the wrong place.
  - type: |
      node1# pcs constraint delete location-vip-node2-500
  - ko: |
      ### 그룹과 제약 조건 중 무엇을 쓸까

      대부분의 서비스처럼 리소스가 한 노드에서 일렬로 이어진다면 그룹을 씁니다. 읽기 쉽고 절반만 설정되는 일도 없습니다. 모양이 다를 때는 제약 조건을 따로 겁니다. 파일 시스템은 공유하되 서로의 장애에는 영향받지 않아야 하는 두 서비스, 클론에 대한 의존, 서로 다른 노드에 있는 리소스 사이의 순서가 그런 예입니다.

      어느 쪽이든 클러스터는 자기 리소스만 감시합니다. 데이터베이스가 죽어도 웹 서버의 모니터는 성공할 수 있습니다. 그러므로 데이터베이스도 systemd에서 떼어 내 `systemd:postgresql` 같은 리소스로 만들고, `pcs resource group add shop db --before web`처럼 그룹에서 그것을 쓰는 리소스 앞에 넣습니다.
    en: |
      ### Group or constraints?

      Use a group when resources form one chain on one node, as most services do. It is easier to read, and can't be half configured. Use separate constraints when the shape is different: two services that share one file system but not each other's fate, a dependency on a clone, or an order between resources on different nodes.

      Either way, the cluster watches only its own resources. A web server's monitor can succeed while its database is dead. So take the database away from systemd too, make it a resource such as `systemd:postgresql`, and put it into a group before its user: `pcs resource group add shop db --before web`.
mistakes:
  ko: |
    - **코로케이션 없이 순서만 거는 것.** 순서대로 시작하기는 하지만 서로 다른 노드에 배치될 수 있습니다.
    - **코로케이션의 방향을 거꾸로 적는 것.** 의존하는 리소스를 명령의 앞쪽에 씁니다.
    - **그룹 안의 리소스 하나에 제약 조건을 거는 것.** 그룹 이름에 거는 것이 좋습니다.
  en: |
    - **Using order without colocation.** The resources start in sequence, but may land on different nodes.
    - **Reversing a colocation.** The dependent resource comes first in the command.
    - **Constraining one member of a group.** Refer to the group instead.
summary:
  ko: |
    - 위치는 어디에서, 코로케이션은 무엇과 함께, 순서는 무엇 다음인지를 정합니다.
    - `A with B`에서는 A가 B를 따르고, `A then B`에서는 B가 A를 기다립니다.
    - 그룹은 코로케이션과 순서를 한 번에 거는 방법입니다.
  en: |
    - Location says where, colocation with what, and order after what.
    - In `A with B`, A follows B. In `A then B`, B waits for A.
    - A group is shorthand for colocation plus order.
explainers:
  - id: colocation
    title: {ko: 코로케이션의 방향, en: The direction of a colocation}
    after: web
    story:
      ko: 방향과 점수는 한쪽 리소스가 없어질 때 차이를 만듭니다. node1을 선호하는 web과 db를 코로케이션으로 묶어 보십시오. 그 뒤에 db를 비활성화합니다.
      en: Direction and score matter when one of the two resources is gone. Colocate db and web, which prefers node1. After that, db is disabled.
    knob: {ko: 코로케이션, en: Colocation}
    stops:
      - {value: web with db, label: {ko: web이 의존, en: web depends}}
      - {value: db with web, label: {ko: db가 의존, en: db depends}}
      - {value: web with db score=500, label: {ko: 점수 500, en: Score 500}}
    draws: [scores, colocation]
    prepare: |
      node1# pcs resource create db ocf:pacemaker:Dummy op_sleep=1 --wait; pcs resource update web op_sleep=1 meta resource-stickiness=0 --wait
      node1# pcs constraint colocation add {{knob}}
    play: |
      wait# 1
      node1# pcs resource disable db
      wait# 5
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: web with db
        gives: ""
        because:
          ko: web은 db가 있는 노드에서만 실행될 수 있는데 db가 어디에도 없습니다.
          en: web may run only where db runs, and db runs nowhere.
      - value: db with web
        gives: node1
        because:
          ko: 이번에는 db가 web에 의존하므로 web에는 영향이 없습니다.
          en: Here db depends on web, so web is unaffected.
      - value: web with db score=500
        gives: node1
        because:
          ko: 유한한 점수는 선호일 뿐이므로 web은 db 없이도 계속 실행됩니다.
          en: A finite score is only a preference. web keeps running without db.
  - id: order
    title: {ko: 중지에도 적용되는 순서, en: Order also applies to stopping}
    after: web
    story:
      ko: db와 web이 모두 실행 중일 때 순서 제약 조건을 걸어 보십시오. 그 뒤에 db를 비활성화합니다.
      en: Add an order constraint while db and web are both running. After that, db is disabled.
    knob: {ko: 순서, en: Order}
    stops:
      - {value: db then web, label: {ko: db 먼저, en: db first}}
      - {value: web then db, label: {ko: web 먼저, en: web first}}
      - {value: db then web symmetrical=false, label: {ko: 비대칭, en: Asymmetrical}}
      - {value: db then web kind=Optional, label: Optional}
    draws: [placement, order]
    prepare: |
      node1# pcs resource create db ocf:pacemaker:Dummy op_sleep=1 --wait; pcs resource update web op_sleep=1 --wait
      node1# pcs constraint order {{knob}}
    play: |
      wait# 1
      node1# pcs resource disable db
      wait# 5
    question:
      ko: 무엇이 어떤 순서로 중지됩니까?
      en: What stops, in what order?
    gauge: {kind: order, event: resource.stopped}
    settings:
      - value: db then web
        gives: web → db
        because:
          ko: 순서 제약 조건은 기본적으로 대칭입니다. 나중에 시작한 것이 먼저 중지됩니다.
          en: "Order constraints are symmetrical by default: what starts last stops first."
      - value: db then web symmetrical=false
        gives: db
        because:
          ko: 조건이 시작에만 적용됩니다. 이미 실행 중인 web에는 영향이 없습니다.
          en: The constraint now applies only to starting. web is already running and isn't affected.
      - value: db then web kind=Optional
        gives: db
        because:
          ko: Optional 순서는 두 작업이 같은 트랜지션에서 일어날 때만 적용됩니다.
          en: An optional order applies only when both actions happen in the same transition.
      - value: web then db
        gives: db
        because:
          ko: db에 의존하는 것이 없으므로 db만 중지됩니다.
          en: Nothing depends on db, so only db stops.
questions:
  - id: constraint-follow
    prepare: |
      node1# pcs resource create report ocf:pacemaker:Dummy --wait
    task:
      ko: "`report`는 `web`이 실행되는 노드에서만 실행되어야 하고, `web`은 `report`에 의존하면 안 됩니다. 제약 조건을 추가하십시오."
      en: "`report` must run only on the node where `web` runs, but `web` must not depend on it. Add the constraint."
    machine: node1
    solution: pcs constraint colocation add report with web
    wrong: pcs constraint colocation add web with report
    check: |
      node1# pcs resource status | grep 'report.*Started node1' && pcs resource disable web --wait && pcs resource status | grep 'report.*Stopped'
    because:
      ko: report가 web의 노드로 옮겨 갔고, web이 중지되면 함께 중지됩니다.
      en: report moved to web's node, and stops when web stops.
  - id: constraint-apart
    prepare: |
      node1# pcs resource create vip IPaddr2 ip=192.168.90.200; pcs constraint order vip then web; crm_resource --wait
    show: node1# pcs resource status; pcs constraint config | sed -n '/Ordering/,/Colocation/p'
    ask:
      ko: 두 리소스 모두 실행 중인데 클라이언트가 가상 IP로 web에 접속하지 못합니다. 무엇이 빠졌습니까?
      en: Both resources are running, but clients cannot reach web at the virtual IP. What is missing?
    choices:
      - ko: web과 vip의 코로케이션 제약 조건
        en: A colocation of web with vip
      - ko: 반대 방향의 순서 제약 조건
        en: An order constraint in the other direction
      - ko: 순서 제약 조건의 `INFINITY` 점수
        en: The score `INFINITY` on the order constraint
    evidence:
      at: vip.*Started
      ko: vip가 web과 다른 노드에 있습니다. 순서 제약 조건은 노드를 정하지 않습니다.
      en: vip is on another node than web. An order constraint says nothing about nodes.
  - id: constraint-separate
    prepare: |
      node1# pcs resource create batch ocf:pacemaker:Dummy; pcs constraint location batch prefers node1=100; crm_resource --wait
    task:
      ko: "`batch`가 어느 노드에서든 `web`과 함께 실행되지 않게 하십시오."
      en: Make sure that `batch` never runs on the same node as `web`, whichever node that is.
    machine: node1
    check: |
      node1# crm_resource --wait; test "$(crm_resource -QWr web)" != "$(crm_resource -QWr batch)" && pcs resource status batch | grep Started
      node1# pcs node standby node1 node3 --wait; test $(pcs resource status | grep -c Started) = 1
    solution: pcs constraint colocation add batch with web score=-INFINITY
    wrong: pcs constraint location batch avoids node1
    because:
      ko: 점수가 `-INFINITY`인 코로케이션입니다. 시험 삼아 노드를 하나만 남기자 둘 중 하나만 실행되었습니다.
      en: That is a colocation with the score `-INFINITY`. When only one node was left as a test, only one of the two ran.
