after: web
text:
  - ko: |
      서버는 언젠가 고장 나고, 사람이 알아차리고 고치려면 몇 시간이 걸리기도 합니다. **고가용성**(high availability, HA)은 서비스가 몇 초나 몇 분 안에 자동으로 복구되도록 설계하는 것입니다. 첫 실습이 노드 전체를 잃는 경우라면, 이 장은 노드는 멀쩡한데 서비스만 죽는 경우를 다룹니다.

      ### 클러스터의 구성 요소

      먼저 이름을 정리합니다. **클러스터**(cluster)는 서로를 감시하는 **노드**(node)들이고, 클러스터가 대신 실행해 주는 대상이 **리소스**(resource)입니다. 노드에 장애가 나면 다른 노드가 그 리소스를 시작하는 것이 **페일오버**(failover)입니다. 한 노드가 서비스를 실행하고 나머지는 대기하는 이런 구성을 **액티브/패시브**(active/passive)라고 합니다.

      서비스 하나는 보통 **가상 IP**(virtual IP)와 웹 서버처럼 여러 리소스로 이루어집니다. 이들은 **리소스 그룹**(resource group)으로 묶여 함께 옮겨 다닙니다.
    en: |
      Every server fails eventually, and a person may need hours to notice and repair it. **High availability** (HA) means designing a service so that it recovers automatically, within seconds or minutes. The first lab loses a whole node. In this chapter, the node stays healthy and only the service crashes.

      ### The parts of a cluster

      First, the names. A **cluster** consists of **nodes** that watch each other, and whatever it runs for you is a **resource**. When a node fails, another one starts its resources: that is **failover**. This design, in which one node runs the service and the others wait, is called **active/passive**.

      A service usually consists of several resources, such as a **virtual IP** and a web server. They form a **resource group**, and move together.
  - diagram:
      ko: node1에 장애가 나면 서비스와 가상 IP가 node2로 옮겨 갑니다. 클라이언트는 계속 같은 주소를 씁니다.
      en: After node1 fails, the service and its virtual IP move to node2. Clients keep using the same address.
    rows:
      - - {id: c, text: {ko: 클라이언트, en: Clients}}
      - - {id: a, text: {ko: "node1\n장애", en: "node1\nfailed"}, tone: bad}
        - {id: b, text: {ko: "node2\n가상 IP\n웹 서버", en: "node2\nvirtual IP\nweb server"}, tone: good}
        - {id: d, text: {ko: "node3\n패시브", en: "node3\npassive"}, tone: idle}
    links:
      - {from: c, to: a, style: cut}
      - {from: c, to: b}
      - {from: a, to: b}
  - ko: |
      각 노드에서는 두 프로그램이 역할을 나눕니다. **Corosync**는 어느 노드가 살아 있는지 판정합니다. **Pacemaker**는 리소스를 어디에서 실행할지 결정하고 감시합니다. 둘 다 `pcs` 명령 하나로 설정하며, 리소스의 설정은 어느 노드에서 바꾸어도 클러스터 전체에 적용됩니다.

      노드는 host라는 컴퓨터에서 실행되는 가상 머신입니다. 구성도의 전원 버튼은 host에서 `virsh destroy node1`로 전원을 끊고 `virsh start node1`로 켜는 것과 같습니다.

      ### 서비스가 죽었을 때

      노드가 살아 있으면 Corosync는 아무 이상도 알아채지 못합니다. 그래서 Pacemaker는 **모니터 작업**(monitor operation)으로 각 리소스를 주기적으로 검사합니다.

      이 장의 머신은 실습의 머신과 별개이며, 구성도에서 상태를 볼 수 있습니다. 노드는 세 대이고, node1을 선호하는 web이라는 리소스가 10초마다 검사를 받습니다. web은 실제 애플리케이션을 대신하는 연습용 `Dummy` 리소스입니다. `debug-stop`은 클러스터에 알리지 않고 리소스를 멈추므로 프로세스가 죽은 것과 같습니다. `sleep 15`는 다음 검사가 끝나기를 기다립니다.
    en: |
      Two programs share the work on every node. **Corosync** determines which nodes are alive. **Pacemaker** decides where each resource runs, and watches it. You configure both with one command, `pcs`. A resource's setting applies to the whole cluster, on whichever node you change it.

      The nodes are virtual machines on a computer named host. There, `virsh destroy node1` cuts a node's power and `virsh start node1` restores it, just like the power button in the topology.

      ### When a service crashes

      As long as the node is alive, Corosync notices nothing. Pacemaker therefore checks each resource at regular intervals, with a **monitor operation**.

      This chapter has machines of its own, apart from any lab's, and the topology shows their state. There are three nodes, and a resource named web that prefers node1 and is checked every ten seconds. It is a `Dummy` resource, which stands in for a real application. `debug-stop` stops it without telling the cluster, just as a crash would. `sleep 15` waits for the next check.
  - type: |
      node1# pcs resource debug-stop web; sleep 15
  - ko: |
      `pcs status`의 출력은 길기 때문에 `grep -E`로 따옴표 안의 단어가 들어 있는 줄만 남깁니다.
    en: |
      The output of `pcs status` is long, so `grep -E` keeps only the lines that contain one of the quoted words.
  - show: node1# pcs status | grep -E 'Online|web|Failed'
    notes:
      - at: Online
        ko: 세 노드가 모두 살아 있습니다. 전원이 나간 노드는 `OFFLINE` 줄에 따로 나옵니다.
        en: All three nodes are alive. One that had lost power would be listed as `OFFLINE`.
      - at: Started
        ko: web은 같은 노드에서 이미 재시작되었습니다. 페일오버는 일어나지 않았습니다.
        en: web has already been restarted, on the same node. Nothing failed over.
      - at: not running
        ko: 모니터 작업이 web이 멈춘 것을 발견한 기록입니다.
        en: The record of the monitor operation that found web stopped.
  - ko: |
      ### 재시작과 이동

      계속 죽는 리소스라면 그 노드에 문제가 있을 수 있습니다. Pacemaker는 리소스마다 노드별로 **실패 횟수**(fail count)를 세고, 이 횟수가 `migration-threshold`에 이르면 리소스를 다른 노드로 옮깁니다. 한도가 3이면 두 번은 그 자리에서 재시작하고 세 번째 실패에 옮깁니다. 기본값은 한도가 없는 `INFINITY`입니다. 다시 시작하는 데 실패하면 기본적으로 한도와 관계없이 바로 옮깁니다.
    en: |
      ### Restart or move

      If a resource keeps crashing, its node may be to blame. Pacemaker keeps a **fail count** for each resource on each node, and moves the resource when that count reaches its `migration-threshold`. With a threshold of 3, it restarts the resource in place twice, and moves it at the third failure. The default is `INFINITY`, which means no limit. If it fails to start again, the resource moves at once by default.
  - figure: restart
  - ko: |
      이 한도처럼 Pacemaker가 리소스를 다루는 방식을 정하는 설정을 **메타 속성**(meta attribute)이라고 합니다. `pcs resource meta` 뒤에 리소스 이름과 `설정=값`을 적어 정하며, 그 리소스에만 적용됩니다. web은 이미 한 번 죽었으므로 한도를 2로 하고 한 번 더 멈춰 봅니다.
    en: |
      The threshold is a **meta attribute**, a setting for how Pacemaker treats a resource. To set one, give `pcs resource meta` the resource's name and `setting=value`. It applies to that resource only. web has crashed once already, so set its threshold to 2 and crash it again.
  - type: |
      node1# pcs resource meta web migration-threshold=2
      node1# pcs resource debug-stop web; sleep 15
  - show: node1# pcs resource status
    notes:
      - at: web
        ko: 두 번째 실패로 node2로 옮겨 갔습니다. 기본적으로 실패 횟수는 저절로 줄지 않으므로, 관리자가 지우기 전에는 node1로 돌아가지 않습니다.
        en: The second failure moved web to node2. By default a fail count doesn't expire, so web stays away from node1 until an administrator clears it.
mistakes:
  ko: |
    - **무중단을 기대하는 것.** 페일오버는 서비스를 다시 시작하는 것입니다. 맺어 둔 연결은 끊기고 메모리에만 있던 내용은 사라집니다.
    - **클러스터를 백업이나 로드 밸런서로 생각하는 것.** Pacemaker는 데이터를 복사하지도, 요청을 분산하지도 않습니다.
  en: |
    - **Expecting no interruption.** A failover restarts the service. Open connections break, and anything that was only in memory is lost.
    - **Treating a cluster as a backup or a load balancer.** Pacemaker doesn't copy your data or distribute requests.
summary:
  ko: |
    - 클러스터는 장애를 막는 것이 아니라 자동 페일오버로 중단 시간을 줄입니다.
    - Corosync는 살아 있는 노드를 판정하고, Pacemaker는 리소스를 시작·중지·감시합니다.
    - 죽은 리소스는 먼저 같은 노드에서 재시작되고, 실패 횟수가 `migration-threshold`에 이르면 옮겨집니다.
  en: |
    - A cluster doesn't prevent failures. It shortens the outage by failing over automatically.
    - Corosync determines which nodes are alive, and Pacemaker starts, stops and monitors resources.
    - A crashed resource is restarted in place, and moves when its fail count reaches `migration-threshold`.
explainers:
  - id: restart
    title: {ko: "재시작할까, 페일오버할까", en: Restart or fail over?}
    after: web
    story:
      ko: web은 node1을 가장 선호하고 그다음이 node2입니다. web이 node1에서 죽고, 15초 뒤에도 node1에 있으면 한 번 더 죽습니다.
      en: web prefers node1, then node2. It crashes on node1, and once more 15 seconds later if it is still there.
    knob: {ko: 실패 한도, en: Failure limit}
    control: slider
    stops:
      - {value: "1", label: "1"}
      - {value: "2", label: "2"}
      - {value: "3", label: "3"}
      - {value: INFINITY, label: {ko: 없음, en: none}}
    draws: [placement, failures, bans]
    prepare: |
      node1# pcs resource meta web migration-threshold={{knob}}
    play: |
      node1# pcs resource debug-stop web
      wait# 15
      node1# pcs resource debug-stop web
      wait# 15
      node1# pcs resource failcount show web
    question:
      ko: 마지막에 web은 어디에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: INFINITY
        gives: node1
        because:
          ko: 기본값입니다. 시작할 수만 있으면 Pacemaker는 계속 같은 노드에서 web을 재시작합니다.
          en: This is the default. As long as web can be started, Pacemaker restarts it on the same node.
      - value: "2"
        gives: node2
        because:
          ko: 첫 번째 실패에는 재시작합니다. 두 번째 실패로 한도에 이르러 node2로 페일오버합니다.
          en: The first failure causes a restart. The second reaches the threshold, so web fails over to node2.
      - value: "3"
        gives: node1
        shows: "node1: 2"
        because:
          ko: 두 번은 한도에 못 미칩니다. 다만 횟수가 기록되어 있어 한 번 더 실패하면 옮겨 갑니다.
          en: Two failures are below the threshold. They are remembered, so one more would move web.
questions:
  - id: intro-failover
    prepare: |
      host# virsh destroy node1
      wait# 15
    show: node3# pcs status | grep -E 'Online|OFFLINE|web'
    ask:
      ko: 1분 전에는 web이 node1에서 실행 중이었습니다. 무슨 일이 일어났습니까?
      en: A minute ago, web was running on node1. What has happened?
    choices:
      - ko: node1이 다운되어 web이 node2로 페일오버했습니다.
        en: node1 went down, and web failed over to node2.
      - ko: web이 죽어서 같은 노드에서 재시작되었습니다.
        en: web crashed and was restarted on the same node.
      - ko: node1이 돌아올 때까지 서비스가 중단된 상태입니다.
        en: The service is down until node1 returns.
    evidence:
      at: web
      ko: node1은 오프라인이지만 web은 node2에서 `Started` 상태입니다. 페일오버가 끝난 모습입니다.
      en: node1 is offline, but web is `Started` on node2. That is a completed failover.
  - id: intro-restarted
    prepare: |
      node1# pcs resource debug-stop web; sleep 15
    show: node2# pcs status | grep -E 'Online|web|Failed'
    ask:
      ko: web에 무슨 일이 있었습니까?
      en: What has happened to web?
    choices:
      - ko: 멈춘 것이 감지되어 node1에서 다시 시작되었습니다.
        en: It was found stopped, and was restarted on node1.
      - ko: node1에서 멈추었고 지금도 멈춰 있습니다.
        en: It stopped on node1, and is still down.
      - ko: node1이 재부팅되어 web도 다시 시작되었습니다.
        en: node1 rebooted, and web started again with it.
    evidence:
      at: not running
      ko: 모니터 작업이 web이 멈춘 것을 발견한 기록입니다. 지금 상태는 위의 `Started`입니다.
      en: A monitor operation found web stopped. Its present state is the `Started` above.
  - id: intro-threshold
    prepare: |
      node1# pcs resource meta web migration-threshold=1
      node1# pcs resource debug-stop web; sleep 15
    show: node2# pcs resource config web | grep threshold; pcs status | grep -E 'Online|web'
    ask:
      ko: web이 node1에서 다시 시작되지 않고 node2로 옮겨 간 이유는 무엇입니까?
      en: Why was web moved to node2 instead of being restarted on node1?
    choices:
      - ko: 실패 횟수가 설정한 한도에 도달했습니다.
        en: Its failures reached the configured limit.
      - ko: node1이 더 이상 응답하지 않습니다.
        en: node1 no longer answers the other nodes.
      - ko: 실패한 리소스는 언제나 다른 노드로 옮겨집니다.
        en: A failed resource always goes to another node.
    evidence:
      at: threshold
      ko: 한도가 1이므로 첫 실패에 옮겨집니다. node1은 여전히 온라인입니다.
      en: With a limit of 1, the first failure moves it. node1 is still online.
