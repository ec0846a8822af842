after: web
text:
  - ko: |
      서버는 언젠가 고장 납니다. 서비스가 머신 한 대에서만 실행된다면 누군가 장애를 알아차리고 고칠 때까지 서비스는 멈춰 있습니다. 한밤중이라면 몇 시간이 걸릴 수도 있습니다. **고가용성**(high availability, HA)은 이런 상황에서 서비스가 몇 초나 몇 분 안에 자동으로 복구되도록 설계하는 것입니다.

      ### 클러스터와 페일오버

      **클러스터**(cluster)는 서로를 감시하는 여러 서버를 하나로 묶은 것이고, 각 서버를 **노드**(node)라고 합니다. IP 주소, 파일 시스템, 웹 서버처럼 클러스터가 대신 실행해 주는 대상은 **리소스**(resource)라고 합니다.

      노드에 장애가 나면 클러스터는 그 노드의 리소스를 다른 노드에서 시작합니다. 이것이 **페일오버**(failover)입니다. 가장 흔한 구성은 한 노드가 서비스를 실행하고 나머지는 대기하는 **액티브/패시브**(active/passive)입니다. 클라이언트는 서비스를 따라 옮겨 다니는 **가상 IP**(virtual IP)로 접속하므로 어느 노드가 액티브인지 알 필요가 없습니다.
    en: |
      Every server fails eventually. If a service runs on only one machine, it stays down until someone notices the failure and repairs it, which at night can take hours. **High availability** (HA) means designing the service so that it recovers automatically, within seconds or minutes.

      ### Clusters and failover

      A **cluster** is a set of servers that watch each other. Each server is a **node**. Anything that the cluster runs for you, such as an IP address, a file system or a web server, is a **resource**.

      When a node fails, the cluster starts its resources on another node. This is **failover**. The most common design is **active/passive**: one node runs the service, and the others wait to take over. Clients connect to a **virtual IP**, an extra address that moves with the service, so they never need to know which node is active.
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
      각 노드에서는 두 프로그램이 역할을 나눕니다. **Corosync**는 노드 사이에 메시지를 주고받으며 어느 노드가 살아 있는지 알려 줍니다. **Pacemaker**는 그 정보를 바탕으로 리소스를 어디에서 실행할지 결정합니다. 둘 다 `pcs` 명령 하나로 설정합니다.

      ### 페일오버 관찰하기

      직접 구축하기 전에 완성된 클러스터를 먼저 써 봅니다. 노드 세 대와 web이라는 연습용 리소스가 있습니다. 모든 머신은 시뮬레이션이므로 마음껏 망가뜨려도 됩니다. 머신의 상태는 구성도에서 볼 수 있고, 나중에 실습도 이 머신에서 합니다.
    en: |
      Two programs share the work on every node. **Corosync** exchanges messages between the nodes and reports which of them are alive. **Pacemaker** uses that information to decide where each resource runs. You configure both with one command, `pcs`.

      ### Watch a failover

      Before you build a cluster, try a finished one. It has three nodes and a placeholder resource named web. All machines here are simulated, so you can't break anything. The topology panel shows their state, and later you will solve labs on them.
  - show: node2# pcs resource status
    notes:
      - at: web
        ko: web 리소스가 node1에서 실행 중입니다. 모든 노드가 클러스터 전체의 상태를 알고 있으므로 어느 노드에서 조회해도 됩니다.
        en: "The resource web is running on node1. You can ask any node: they all know the whole cluster's state."
  - ko: |
      노드는 host라는 컴퓨터에서 실행되는 가상 머신입니다. `virsh destroy`는 이름과 달리 아무것도 지우지 않고, 플러그를 뽑듯 전원만 끊습니다. node1의 전원을 끊고 잠시 기다렸다가 다시 확인합니다.
    en: |
      The nodes are virtual machines on a computer named host. Despite its name, `virsh destroy` deletes nothing: it cuts a machine's power, like pulling the plug. Cut the power of node1, wait, and look again.
  - type: |
      host# virsh destroy node1
      node2# sleep 20
  - show: node2# pcs status | grep -E 'Online|OFFLINE|web'
    notes:
      - at: OFFLINE
        ko: 나머지 노드가 node1이 응답하지 않는 것을 감지했습니다.
        en: The other nodes noticed that node1 stopped answering.
      - at: web
        ko: 아무 명령도 내리지 않았는데 Pacemaker가 node2에서 web을 시작했습니다.
        en: Pacemaker started web on node2, without any command from you.
  - ko: |
      페일오버에는 10초쯤 걸렸고, 그 대부분은 node1이 정말 사라졌는지 판단하는 데 쓰였습니다. 머신을 다시 켜려면 host에서 `virsh start node1`을 실행합니다.

      ### 서비스만 죽었을 때

      노드는 멀쩡한데 프로세스만 죽을 수도 있습니다. Pacemaker는 이를 감지하려고 **모니터 작업**(monitor operation)으로 각 리소스를 주기적으로 검사합니다. 검사가 실패하면 보통은 먼저 같은 노드에서 리소스를 재시작합니다. 재시작도 실패하거나 실패한 횟수가 관리자가 정한 한도인 `migration-threshold`에 이르면 다른 노드로 옮깁니다. 예를 들어 `pcs resource meta web migration-threshold=3`을 실행하면 web은 세 번째 실패에서 옮겨집니다.
    en: |
      The failover took about ten seconds. Most of that time went into deciding that node1 was really gone. `virsh start node1` on the host turns the machine on again.

      ### When only the service fails

      A process can also crash on a healthy node. To detect that, Pacemaker checks each resource at regular intervals with a **monitor operation**. When the check fails, Pacemaker normally restarts the resource on the same node first. It moves the resource if the restart fails, or if the number of failures reaches a limit that you set, `migration-threshold`. After `pcs resource meta web migration-threshold=3`, for example, the third failure moves web.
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
    - 클라이언트는 서비스와 함께 이동하는 가상 IP로 접속합니다.
  en: |
    - A cluster doesn't prevent failures. It shortens the outage by failing over automatically.
    - Corosync determines which nodes are alive, and Pacemaker starts, stops and monitors resources.
    - Clients use a virtual IP that moves with the service.
explainers:
  - id: restart
    title: {ko: "재시작할까, 페일오버할까", en: Restart or fail over?}
    after: web
    story:
      ko: web은 node1을 가장 선호하고 그다음이 node2입니다. node1에서 web이 두 번 죽습니다.
      en: web prefers node1, then node2. It crashes twice on node1.
    knob: {ko: migration-threshold (INFINITY는 한도 없음), en: migration-threshold (INFINITY means no limit)}
    prepare: |
      node1# pcs resource meta web migration-threshold={{knob}}
    play: |
      node1# pcs resource debug-stop web
      wait# 15
      node1# pcs resource debug-stop web
      wait# 15
      node1# pcs resource failcount show web
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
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
