after: pair
text:
  - ko: |
      **단일 장애점**(single point of failure, SPOF)은 그것 하나만 고장 나도 서비스가 멈추는 구성 요소입니다. 서버를 한 대 더 두면 그중 하나가 없어질 뿐입니다. 두 노드가 같은 스위치나 전원 회로, 스토리지 서버를 쓰면 여전히 함께 멈춥니다. 단일 장애점을 찾으려면 구성 요소를 하나씩 짚으며 지금 이것이 멈추면 어떻게 되는지 따져 봅니다.

      그런데 노드를 늘리면 서버가 한 대일 때는 없던 위험도 생깁니다.

      ### 스플릿 브레인

      어떤 노드가 응답하지 않을 때 나머지 노드는 그 노드가 죽었는지 네트워크만 끊겼는지 구별할 수 없습니다. 어느 쪽이든 응답이 없기는 마찬가지이기 때문입니다. 네트워크만 끊긴 경우 클러스터는 서로 통신하지 못하는 노드 집합으로 나뉘는데, 각각을 **파티션**(partition)이라고 합니다.

      노드가 세 대 이상이면 혼자 남은 노드는 쿼럼을 잃고 자기 리소스를 중지합니다. 2노드 클러스터는 예외입니다. 과반수를 요구하면 한 대만 고장 나도 서비스가 멈추므로, pcs는 노드 하나만으로도 쿼럼이 유지되게 설정합니다.
    en: |
      A **single point of failure** (SPOF) is any component whose failure alone stops the service. A second server removes one of them, but not the others: two nodes that share one switch, one power circuit or one storage server still fail together. To find them, go through every component and ask what would happen if it stopped now.

      Adding a node also creates a danger that a single server never has.

      ### Split brain

      When a node stops answering, the others can't tell whether it has crashed or only lost its network connection. In both cases they see the same thing: silence. If only the network has failed, the cluster is divided into groups of nodes that can't reach each other, called **partitions**.

      With three or more nodes, a node that is left alone loses quorum and stops its resources. A two-node cluster is the exception. If it needed a majority, any one failure would stop the service, so pcs sets it up to let each node keep quorum alone.
  - figure: silence
  - ko: |
      두 파티션이 서로 상대가 죽었다고 보고 서비스를 넘겨받으면 같은 서비스가 두 곳에서 실행됩니다. 이것이 **스플릿 브레인**(split brain)입니다. 두 노드가 같은 가상 IP로 응답하거나 같은 파일 시스템에 쓰면서 서로의 데이터를 덮어씁니다. 중단된 서비스는 다시 시작하면 되지만 손상된 데이터는 돌아오지 않습니다.
    en: |
      Suppose that each partition assumes the other is dead and takes over. The service then runs twice. This is **split brain**. Two nodes answer on the same virtual IP, or write to the same file system and overwrite each other's data. An outage ends when the service restarts, but corrupted data stays corrupted.
  - ko: |
      ### 두 가지 안전장치

      **쿼럼**은 어느 파티션이 동작해도 되는지 정합니다. 보통 과반수의 노드가 있는 쪽입니다. 하지만 진 쪽 노드가 과부하나 고장 때문에 리소스를 중지하지 못할 수도 있으므로 이것만으로는 부족합니다.

      **펜싱**(fencing)은 그 노드가 데이터를 건드리지 못하게 합니다. 살아남은 쪽이 상대의 협조 없이 전원이나 스토리지 접근을 끊고, 그런 뒤에야 리소스를 시작합니다. Pacemaker의 명령에서는 펜싱을 STONITH(Shoot The Other Node In The Head)라고 부릅니다.
    en: |
      ### Two safeguards

      **Quorum** decides which partition may act: normally the one with a majority of the nodes. That isn't enough, because the losing node may be too overloaded or too broken to stop its resources.

      **Fencing** makes sure that it can't touch the data. The surviving side cuts the lost node off from power or storage, without needing its cooperation, and only then starts its resources. Pacemaker's commands call fencing STONITH, for "shoot the other node in the head".
  - ko: |
      2노드 클러스터는 둘로 나뉘어도 양쪽 모두 쿼럼을 유지하므로, 남는 안전장치는 펜싱뿐입니다.

      ### 직접 일으켜 보기

      이 장의 클러스터는 노드가 두 대이고 node1에서 web을 실행합니다. `pcs property set`은 클러스터 전체의 설정인 **클러스터 속성**(cluster property)을 바꾸며, `stonith-enabled=false`는 첫 실습에서처럼 펜싱을 끕니다. `ip link set eth1 down`은 클러스터 통신에 쓰는 인터페이스를 내려 링크를 끊습니다. 그런 다음 양쪽에서 상태를 봅니다. 실제 서비스라면 공유 데이터가 손상되므로 시험용 클러스터에서만 하십시오.
    en: |
      When a two-node cluster splits, both sides keep quorum, which leaves fencing as its only safeguard.

      ### Cause it

      This chapter's cluster has two nodes, and runs web on node1. `pcs property set` changes a **cluster property**, a setting of the whole cluster: `stonith-enabled=false` turns fencing off, as in the first lab. `ip link set eth1 down` cuts the link, by taking down the interface that the cluster uses. Then ask both sides. Do this only on a test cluster, because a real service would corrupt its shared data.
  - type: |
      node1# pcs property set stonith-enabled=false
      node2# ip link set eth1 down; sleep 20
  - show: node1-2# pcs resource status
    notes:
      - at: Started node1
        ko: node1의 출력입니다. node2가 죽었다고 보고 web을 계속 실행합니다.
        en: node1's answer. It takes node2 for dead, and keeps running web.
      - at: Started node2
        ko: node2의 출력입니다. node1이 죽었다고 보고 web을 또 시작했습니다. 스플릿 브레인입니다.
        en: node2's answer. It takes node1 for dead, and has started web again. This is split brain.
  - ko: |
      ### 직접 막아 보기

      링크를 되살리면 클러스터가 web을 하나만 남기지만, 다시 끊기면 같은 일이 생깁니다. 이를 막으려면 `stonith-enabled=true`로 펜싱을 켭니다. 지금의 값은 `pcs property config`로 확인합니다.

      이 클러스터에는 node1을 끄는 kill-node1과 node2를 끄는 kill-node2라는 펜스 장치가 있습니다. 링크가 끊기면 두 노드가 동시에 서로를 펜싱하려 하는데, 이를 **펜스 레이스**(fence race)라고 합니다. `pcs stonith update`로 kill-node1에 `pcmk_delay_base=10s`를 주면 이 장치가 10초를 기다리므로 node1이 이깁니다. 지연을 없애려면 값을 비워 `pcmk_delay_base=`라고 적습니다.
    en: |
      ### Prevent it

      When the link returns, the cluster keeps only one web, but the next cut would do the same again. To prevent that, turn fencing on with `stonith-enabled=true`. `pcs property config` shows the present value.

      The cluster has two fence devices: kill-node1 turns off node1, and kill-node2 turns off node2. After a cut, both nodes try to fence each other at once, which is called a **fence race**. `pcs stonith update` gives kill-node1 `pcmk_delay_base=10s`, so that this device waits ten seconds and node1 wins. An empty value, `pcmk_delay_base=`, would remove the delay.
  - figure: split-brain
  - ko: |
      터미널에서도 링크를 되살리고, 펜싱을 켜고, 지연을 줍니다.
    en: |
      In the terminal, restore the link, turn fencing on and set the delay.
  - type: |
      node2# ip link set eth1 up; sleep 30
      node1# pcs property set stonith-enabled=true; pcs property config
      node1# pcs stonith update kill-node1 pcmk_delay_base=10s
  - ko: |
      같은 링크를 다시 끊습니다. `pcs stonith history`는 누가 누구를 펜싱했는지 보여 줍니다.
    en: |
      Cut the same link again. `pcs stonith history` shows who has fenced whom.
  - type: |
      node2# ip link set eth1 down
      node1# sleep 20
  - show: node1# pcs stonith history; pcs status | grep -E 'Online|OFFLINE|web'
    notes:
      - at: reboot of node2
        ko: node2는 정상이었지만 node1은 그 사실을 알 수 없으므로 재부팅시켰습니다.
        en: node2 was healthy, but node1 couldn't know that, and rebooted it.
      - at: web
        ko: web은 한 곳에서만 실행됩니다.
        en: web runs in exactly one place.
mistakes:
  ko: |
    - **네트워크가 안정적이라며 펜싱을 끄는 것.** 과부하에 걸리거나 멈춘 노드도 케이블이 끊긴 것과 똑같이 보입니다.
    - **클러스터 통신과 같은 링크로 펜싱하는 것.** 그 링크가 끊기면 펜스 장치에도 연결하지 못할 수 있습니다.
    - **스토리지를 간과하는 것.** 이 과정의 4노드 클러스터에서는 공유 디스크를 제공하는 node4가 단일 장애점입니다.
  en: |
    - **Turning fencing off because "the network is reliable".** An overloaded or frozen node looks just like a cut cable.
    - **Fencing over the cluster's own link.** When that link fails, the device may be unreachable too.
    - **Overlooking the storage.** In this course's four-node cluster, node4 serves the shared disks, and is a single point of failure.
summary:
  ko: |
    - 응답 없는 노드가 죽었는지 연결만 끊겼는지 클러스터는 알 수 없습니다.
    - 스플릿 브레인은 서비스를 이중으로 실행해 데이터를 망가뜨릴 수 있습니다.
    - 쿼럼은 계속 동작할 파티션을 고르고, 펜싱은 나머지가 데이터를 건드리지 못하게 합니다.
  en: |
    - A silent node may be dead or only unreachable. The cluster can't tell which.
    - Split brain runs a service twice, and can destroy data.
    - Quorum chooses the partition that continues. Fencing keeps the other away from the data.
explainers:
  - id: split-brain
    title: {ko: 스플릿 브레인, en: Split brain}
    after: shop-unfenced
    customers: true
    story:
      ko: 2노드 클러스터의 node1에서 web이 실행되며 주문을 공유 디스크에 기록합니다. kill-node1은 node1을, kill-node2는 node2를 펜싱하는 장치입니다. 두 노드 사이의 링크가 끊깁니다.
      en: web runs on node1 of a two-node cluster, and writes orders to a shared disk. The device kill-node1 fences node1, and kill-node2 fences node2. The link between the nodes fails.
    knob: {ko: 펜싱, en: Fencing}
    stops:
      - {value: "pcs property set stonith-enabled=false", label: {ko: "끔", en: "off"}}
      - {value: "pcs stonith update kill-node1 pcmk_delay_base=10s", label: {ko: "kill-node1 지연", en: "kill-node1 waits"}}
      - {value: "pcs stonith update kill-node2 pcmk_delay_base=10s", label: {ko: "kill-node2 지연", en: "kill-node2 waits"}}
    draws: [lanes]
    prepare: |
      node1# for n in node1 node2; do pcs stonith create kill-$n fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=$n; done
      node1# pcs property set stonith-enabled=true stonith-action=off
      node1# {{knob}}
    play: |
      split# node1
      wait# 18
    question:
      ko: 마지막에 web은 어디에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: website, nodes: 2}
    settings:
      - value: pcs property set stonith-enabled=false
        gives: node1 node2
        because:
          ko: 펜싱이 없으면 두 노드가 서로 상대가 죽었다고 가정합니다. 스플릿 브레인이며, 두 노드가 서로의 주문을 덮어씁니다.
          en: "Without fencing, each node assumes that the other is dead. This is split brain: they overwrite each other's orders."
      - value: pcs stonith update kill-node1 pcmk_delay_base=10s
        gives: node1
        because:
          ko: 두 노드가 서로를 펜싱하려 합니다. node1을 끄는 장치가 10초를 기다리므로 node1이 살아남습니다.
          en: Each node tries to fence the other. The device that targets node1 waits ten seconds, so node1 survives.
      - value: pcs stonith update kill-node2 pcmk_delay_base=10s
        gives: node2
        because:
          ko: node2는 곧바로 펜싱합니다. node1은 DC 선출을 마치고도 10초를 더 기다려야 하므로, node2가 살아남아 web을 넘겨받습니다.
          en: node2 fences at once. node1 would have to finish its election and then wait ten seconds, so node2 survives and takes over web.
  - id: silence
    title: {ko: "죽었을까, 조용할 뿐일까", en: Dead or only silent?}
    after: pair
    story:
      ko: node1에서 web이 실행 중이고 펜싱은 꺼져 있습니다. 말풍선은 각 노드가 상대를 어떻게 보는지 나타냅니다. node1의 장애를 바꿔 가며 node2의 말풍선이 달라지는지 보십시오.
      en: node1 runs web, and fencing is off. The bubbles show what each node believes about the other. Change what happens to node1, and see whether the bubble of node2 changes.
    knob: {ko: node1의 장애, en: node1 is}
    stops:
      - {value: "virsh destroy node1", label: {ko: "전원 꺼짐", en: "off"}}
      - {value: "virsh domif-setlink node1 vnet1 down", label: {ko: "연결 끊김", en: "cut off"}}
      - {value: "virsh suspend node1; sleep 12; virsh resume node1", label: {ko: "잠시 멈춤", en: "paused"}}
    draws: [beliefs, lanes]
    prepare: |
      node1# pcs property set stonith-enabled=false; pcs stonith delete kill-node1; pcs stonith delete kill-node2
    play: |
      wait# 2
      host# {{knob}}
      wait# 12
    question:
      ko: 마지막에 web은 어디에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 2}
    settings:
      - value: virsh destroy node1
        gives: node2
        because:
          ko: node2는 응답이 없자 node1이 죽었다고 보고 web을 시작합니다. 이번에는 그 추측이 맞았습니다.
          en: node2 hears nothing, takes node1 for dead, and starts web. This time its guess is right.
      - value: virsh suspend node1; sleep 12; virsh resume node1
        gives: node1
        because:
          ko: 멈춘 노드도 조용하기는 마찬가지여서 node2가 web을 시작합니다. node1이 깨어나면 두 노드가 이를 알아차리고 바로잡을 때까지 web이 두 곳에서 실행됩니다.
          en: A paused node is just as silent, so node2 starts web. When node1 wakes, web runs twice until the two notice and correct it.
      - value: virsh domif-setlink node1 vnet1 down
        gives: node1 node2
        because:
          ko: node2는 전원이 꺼졌을 때와 똑같은 것을 보고 똑같이 행동합니다. 그러나 node1은 살아 있어서 web이 두 곳에서 실행됩니다.
          en: node2 sees just what it sees when node1 is off, and does the same. But node1 is alive, so web runs twice.
questions:
  - id: spof-twice
    prepare: |
      node1# pcs property set stonith-enabled=false
      split# node1
      wait# 20
    show: node1-2# pcs status | grep -E 'Online|OFFLINE|web'
    ask:
      ko: 앞의 세 줄은 node1, 뒤의 세 줄은 node2의 출력입니다. 어떤 상황입니까?
      en: The first three lines are from node1, and the last three from node2. What is going on?
    choices:
      - ko: web이 두 노드에서 모두 실행 중인 스플릿 브레인입니다.
        en: "Split brain: web is running on both nodes."
      - ko: web이 node1에서 node2로 옮겨 간 정상적인 페일오버입니다.
        en: "A normal failover: web has moved from node1 to node2."
      - ko: 두 노드가 모두 펜싱되었습니다.
        en: Both nodes have been fenced.
    evidence:
      at: web.*Started node2
      ko: 두 노드가 서로를 오프라인으로 보고 각자 web을 실행합니다. 한쪽 출력만 보면 정상적인 페일오버처럼 보입니다.
      en: Each node reports the other as offline and runs web itself. Seen alone, each output looks like a healthy failover.
  - id: spof-waiting
    prepare: |
      node1# pcs stonith update kill-node1 password=wrong
      host# virsh destroy node1
      wait# 60
    show: node2# pcs status | grep -E 'DC|UNCLEAN|Online'
    ask:
      ko: node1은 실제로 꺼져 있습니다. node2가 web을 넘겨받지 않는 이유는 무엇입니까?
      en: node1 really is off. Why doesn't node2 take over web?
    choices:
      - ko: node1이 꺼졌다는 것을 확인하지 못했습니다.
        en: It has no confirmation that node1 is off.
      - ko: 두 노드 중 하나만 남아 쿼럼이 없습니다.
        en: One node of two does not have quorum.
      - ko: node1이 돌아오면 넘겨주려고 기다립니다.
        en: It is waiting to hand web back to node1.
    evidence:
      at: "Node node1: UNCLEAN"
      ko: node2에게는 꺼진 노드와 끊긴 노드가 똑같아 보입니다. 펜싱이 성공해야 구별됩니다.
      en: To node2, a dead node looks the same as one that is cut off. Only successful fencing settles it.
  - id: spof-storage
    after: fencing
    show: node1# iscsiadm -m session; grep node4 /etc/hosts; pcs status | grep Online
    ask:
      ko: 이 클러스터의 서비스는 모두 공유 디스크를 쓰며, 출력의 앞부분은 그 디스크를 제공하는 서버의 주소입니다. 한 대만 잃어도 서비스가 멈추는 머신은 어느 것입니까?
      en: All services of this cluster use the shared disks, and the output begins with the address of their server. The loss of which single machine stops them?
    choices:
      - ko: node4
        en: node4
      - ko: 현재 DC인 노드
        en: Whichever node is the DC
      - ko: 없습니다. 세 노드가 남으면 쿼럼이 있습니다.
        en: "None: the three remaining nodes have quorum."
    evidence:
      at: "3260"
      ko: 디스크를 제공하는 서버는 192.168.90.140, 곧 node4 하나뿐입니다. 쿼럼이 있어도 데이터가 없으면 소용없습니다.
      en: The disks come from one server, 192.168.90.140, which is node4. Quorum is of no use without the data.
