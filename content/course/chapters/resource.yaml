after: trio
text:
  - ko: |
      Pacemaker는 IP 주소나 데이터베이스, 웹 서버가 무엇인지 모릅니다. 그런데도 이 모두를 시작하고 중지하고 검사해야 합니다. 또 주소가 없는 노드에서 웹 서버만 실행해 봐야 소용이 없으므로 무엇이 함께 다녀야 하는지도 알아야 합니다.

      ### 리소스 에이전트

      리소스는 **리소스 에이전트**(resource agent)가 제어합니다. 한 종류의 서비스를 다룰 줄 알고 `start`, `stop`, `monitor` 동작을 제공하는 스크립트입니다. 전체 이름은 `표준:제공자:종류` 형식입니다. 표준은 클래스라고도 하며, 제공자는 ocf에만 있습니다.

      - `ocf:heartbeat:IPaddr2` 같은 **ocf** 에이전트는 클러스터용으로 작성되었습니다. 파라미터를 받고 서비스가 실제로 동작하는지도 검사할 수 있으므로 가능하면 이쪽을 씁니다.
      - `systemd:httpd` 같은 **systemd** 리소스는 기존 유닛을 그대로 씁니다. 유닛이 활성 상태인지만 확인합니다.
      - `lsb:myapp` 같은 **lsb** 리소스는 `/etc/init.d`의 init 스크립트를 씁니다. 파라미터가 없고, 스크립트가 LSB 규격의 종료 코드를 지켜야 합니다. 예를 들어 중지된 서비스의 `status`는 3을, 이미 중지된 서비스의 `stop`은 0을 돌려주어야 합니다.
      - `service:httpd` 같은 **service** 리소스는 그 이름의 init 스크립트와 systemd 유닛 중 노드에 있는 쪽을 씁니다.
      - `ocf:pacemaker:Dummy`는 아무 일도 하지 않아 연습에 적합합니다.

      에이전트 목록은 `pcs resource list`로, 각 에이전트의 파라미터는 `pcs resource describe`로 봅니다.
    en: |
      Pacemaker knows nothing about IP addresses, databases or web servers. Yet it must start, stop and check all of them. It also needs to know which of them belong together, because a web server is useless on a node that doesn't have its address.

      ### Resource agents

      Each resource is controlled by a **resource agent**, a script that understands one kind of service and offers the actions `start`, `stop` and `monitor`. An agent's full name has the form `standard:provider:type`. The standard is also called its class, and only ocf has providers.

      - **ocf** agents, such as `ocf:heartbeat:IPaddr2`, are written for clusters. They take parameters and can test whether the service really works. Prefer them.
      - **systemd** resources, such as `systemd:httpd`, use an existing unit. They check only that the unit is active.
      - **lsb** resources, such as `lsb:myapp`, use an init script in `/etc/init.d`. They take no parameters, and the script must return the exit codes of the LSB specification: `status` gives 3 for a stopped service, for example, and stopping it again gives 0.
      - **service** resources, such as `service:httpd`, use an init script or a systemd unit of that name, whichever the node has.
      - `ocf:pacemaker:Dummy` does nothing, which makes it useful for practice.

      `pcs resource list` lists the agents, and `pcs resource describe` explains an agent's parameters.
  - type: |
      node1# pcs resource describe ocf:heartbeat:IPaddr2
  - ko: |
      ### 가상 IP 만들기

      `pcs resource create`에는 원하는 이름, 에이전트, 에이전트의 파라미터를 차례로 적습니다. 작업 설정은 `op` 뒤에 씁니다. `meta` 뒤에 쓰는 것은 **메타 속성**(meta attribute)으로, 에이전트가 아니라 Pacemaker에 주는 설정입니다. `migration-threshold`가 그 예입니다.

      아래에서 `ip`는 주소이고 `cidr_netmask=24`는 프리픽스 길이 /24입니다. `op monitor interval=5s`는 5초마다 검사하게 하고, `--group shop`은 리소스를 shop 그룹의 맨 뒤에 넣습니다. 그룹이 없으면 새로 만듭니다. `--wait`를 붙이면 클러스터가 작업을 마칠 때까지 기다립니다. pcs 0.12에서는 그 대신 `pcs status wait`를 이어서 실행합니다.
    en: |
      ### Create a virtual IP

      `pcs resource create` takes a name of your choice, the agent and the agent's parameters. Operation settings follow the word `op`. Settings after the word `meta` are **meta attributes**: they are meant for Pacemaker, not for the agent. `migration-threshold` is one of them.

      Below, `ip` is the address, and `cidr_netmask=24` its prefix length, /24. `op monitor interval=5s` has it checked every five seconds. `--group shop` puts the resource at the end of the group shop, which is created if necessary. `--wait` returns only when the cluster has finished acting. With pcs 0.12, run `pcs status wait` afterwards instead.
  - type: |
      node1# pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.168.90.200 cidr_netmask=24 op monitor interval=5s --group shop --wait
      host# ping -c 2 192.168.90.200
  - show: node1# pcs resource config vip
    notes:
      - at: ip=192
        ko: 에이전트에 전달되는 파라미터입니다. 노드와 같은 서브넷에서 쓰이지 않는 주소를 고릅니다.
        en: A parameter for the agent. Choose an unused address in the nodes' subnet.
      - at: interval=5s
        ko: 에이전트가 5초마다 주소를 검사합니다.
        en: The agent checks the address every five seconds.
      - at: "start:"
        ko: 나머지 작업은 pcs가 에이전트의 기본 타임아웃으로 채웠습니다. 타임아웃을 넘긴 작업은 실패로 처리됩니다.
        en: pcs added the other operations with the agent's default timeouts. An operation that exceeds its timeout counts as failed.
  - ko: |
      IPaddr2는 주소와 서브넷이 같은 인터페이스를 스스로 찾습니다. `nic=eth1`처럼 직접 지정할 수도 있는데, `ip address`에 나오지 않는 인터페이스를 적으면 시작에 실패합니다. 그럴 때는 `pcs resource update`로 파라미터를 고치고 `pcs resource cleanup`으로 다시 시도하게 합니다.
    en: |
      IPaddr2 finds the interface that is in the address's subnet. You can also name one, as in `nic=eth1`, but the start fails if `ip address` doesn't list it. Then correct the parameter with `pcs resource update`, and let the cluster try again with `pcs resource cleanup`.
  - ko: |
      ### 그룹

      Pacemaker는 서로 관계없는 리소스를 여러 노드에 분산합니다. 함께 있어야 하는 리소스는 위의 shop과 같은 **리소스 그룹**(resource group)에 넣습니다. pcs 0.11.5에서는 `--group shop`, pcs 0.12에서는 `group shop --future`라고 씁니다. 그룹의 리소스는 같은 노드에서 실행되며, 나열된 순서대로 시작되고 역순으로 중지됩니다. 뒤의 리소스는 앞의 리소스에 의존합니다. 그래서 맨 뒤에 추가하면 실행 중인 리소스에 영향이 없지만, 중간에 끼워 넣으면 그 뒤의 리소스가 재시작됩니다. 이미 있는 리소스는 `pcs resource group add`로 그룹에 넣습니다.
    en: |
      ### Groups

      Pacemaker spreads unrelated resources across the nodes. To keep resources together, put them in a **resource group**, such as shop above. That is written `--group shop` in pcs 0.11.5, and `group shop --future` in pcs 0.12. Its members run on the same node, start in the order listed and stop in reverse order. Each member depends on the ones before it. A new member at the end therefore leaves the others running, but one in the middle restarts those after it. `pcs resource group add` puts existing resources into a group.
  - figure: group
  - type: |
      node1# pcs resource create web ocf:pacemaker:Dummy --group shop --wait
  - show: node1# pcs resource status
    notes:
      - at: vip
        ko: 첫 번째 리소스가 먼저 시작합니다.
        en: The first member starts first.
      - at: web
        ko: 새 리소스는 맨 뒤에 추가되고 같은 노드에서 실행됩니다.
        en: A new member is added at the end, and runs on the same node.
  - ko: |
      이제부터 서비스는 클러스터를 통해서만 제어합니다. `disable`은 리소스를 중지한 채로 두고, `enable`은 다시 시작하게 합니다. `update`는 파라미터를 바꾸고, `delete`는 리소스를 중지한 뒤 삭제합니다.
    en: |
      From now on, control the service only through the cluster. `disable` stops a resource and keeps it stopped, `enable` lets it start again, `update` changes its parameters, and `delete` stops and removes it.
  - type: |
      node1# pcs resource disable web --wait; pcs resource enable web --wait
      node1# pcs resource update vip ip=192.168.90.201 --wait
      node1# pcs resource delete web
  - ko: |
      ### 실행 중인 서비스 넘겨받기

      Pacemaker는 노드가 하나뿐이어도 죽은 서비스를 재시작합니다. 혼자 실행되던 서버에서는 다음 순서로 진행합니다.

      1. `pcs cluster setup shop node1 --enable --start --wait`는 node1만으로 shop이라는 클러스터를 만들어 지금 시작하고, 부팅할 때도 시작되게 합니다. 자세한 과정은 [클러스터 구성](#course=first-cluster)에서 다룹니다.
      2. 펜스 장치가 없는 클러스터는 아무것도 시작하지 않습니다. 노드가 하나인 동안에는 `pcs property set stonith-enabled=false`로 펜싱을 꺼 둡니다. 두 번째 노드가 실제 데이터를 맡기 전에 [장치를 만들고](#course=stonith) 다시 켜야 합니다.
      3. `systemctl disable --now httpd`로 systemd가 서비스를 시작하지 않게 합니다.
      4. `pcs resource create web systemd:httpd op monitor interval=10s --group shop`으로 클러스터에 맡깁니다.
    en: |
      ### Take over a running service

      Pacemaker restarts a crashed service even with a single node. On a server that has run alone so far:

      1. `pcs cluster setup shop node1 --enable --start --wait` makes a cluster named shop of node1 alone, and starts it now and at every boot. [Setting up a cluster](#course=first-cluster) has the details.
      2. A cluster without a fence device starts nothing. While it has one node, turn fencing off with `pcs property set stonith-enabled=false`. [Create devices](#course=stonith) and turn it on again before you trust a second node with real data.
      3. `systemctl disable --now httpd` takes the service away from systemd.
      4. `pcs resource create web systemd:httpd op monitor interval=10s --group shop` hands it to the cluster.
mistakes:
  ko: |
    - **클러스터가 관리하는 서비스를 `systemctl enable`하는 것.** 그 노드가 부팅할 때 클러스터와 무관하게 서비스를 시작해 버립니다.
    - **`systemctl stop`으로 리소스를 멈추는 것.** Pacemaker는 장애로 보고 재시작합니다. `pcs resource disable`을 쓰십시오.
    - **그룹에 넣는 순서를 틀리는 것.** 그룹 안의 위치는 `--before`나 `--after`로 지정할 수 있습니다. `--future`와 함께 쓸 때는 `before`, `after`라고 적습니다.
  en: |
    - **Running `systemctl enable` on a clustered service.** That node then starts it at boot, outside the cluster's control.
    - **Stopping a resource with `systemctl stop`.** Pacemaker sees a failure and restarts it. Use `pcs resource disable`.
    - **Adding members in the wrong order.** Use `--before` or `--after` to place a member within its group. With `--future`, write `before` or `after`.
summary:
  ko: |
    - 리소스는 이름, 에이전트, 파라미터, 작업으로 이루어집니다.
    - 파라미터는 에이전트의 설정이고 메타 속성은 Pacemaker의 설정입니다.
    - 그룹은 리소스를 한 노드에 모아 순서대로 시작합니다.
  en: |
    - A resource consists of a name, an agent, parameters and operations.
    - Parameters configure the agent. Meta attributes configure Pacemaker.
    - A group keeps resources on one node and starts them in order.
explainers:
  - id: group
    title: {ko: 그룹 안의 의존 관계, en: Dependencies in a group}
    after: trio
    story:
      ko: 그룹 shop에 disk, db, web이 이 순서로 들어 있습니다. 뒤의 리소스가 앞의 리소스 위에 놓인 셈입니다. 그룹이 시작되고 나면 그중 하나를 비활성화합니다.
      en: The group shop contains disk, db and web, in this order, so each rests on the one before it. The group starts, and then one member is disabled.
    knob: {ko: 비활성화할 리소스, en: Disable}
    stops:
      - {value: "disk", label: "disk"}
      - {value: "db", label: "db"}
      - {value: "web", label: "web"}
    draws: [members]
    prepare: |
      node1# pcs cluster cib shop.xml; for r in disk db web; do pcs -f shop.xml resource create $r ocf:pacemaker:Dummy op_sleep=1 --group shop; done
      node1# pcs -f shop.xml resource disable shop; pcs cluster cib-push shop.xml --config; rm shop.xml
    play: |
      node1# pcs resource enable shop
      wait# 6
      node1# pcs resource disable {{knob}}
      wait# 5
    question:
      ko: 어떤 리소스가 어떤 순서로 중지됩니까?
      en: Which resources stop, and in what order?
    gauge: {kind: order, event: resource.stopped}
    settings:
      - value: disk
        gives: web → db → disk
        because:
          ko: db와 web이 모두 disk에 의존하므로 셋 다 역순으로 중지됩니다.
          en: Both db and web depend on disk, so all three stop, in reverse order.
      - value: web
        gives: web
        because:
          ko: 마지막 리소스에 의존하는 것은 없으므로 web만 중지됩니다.
          en: Nothing depends on the last member, so only web stops.
      - value: db
        gives: web → db
        because:
          ko: db에 의존하는 web이 먼저 중지됩니다. db보다 앞에 있는 disk는 계속 실행됩니다.
          en: web depends on db and stops first. disk comes before db and keeps running.
questions:
  - id: resource-vip
    task:
      ko: 가상 IP 192.168.90.77을 제공하는 리소스를 `vip`라는 이름으로 만드십시오.
      en: Create a resource named `vip` that provides the virtual IP 192.168.90.77.
    machine: node1
    solution: pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.168.90.77 cidr_netmask=24
    wrong: pcs resource create vip ocf:heartbeat:IPaddr2 address=192.168.90.77
    check: |
      node1# pcs resource config vip | grep -F 192.168.90.77 && ping -c1 192.168.90.77
    because:
      ko: 주소가 응답합니다. IPaddr2가 같은 서브넷의 인터페이스에 주소를 추가했습니다.
      en: The address answers. IPaddr2 added it to the interface that is in the same subnet.
  - id: resource-chain
    prepare: |
      node1# for r in disk db web; do pcs resource create $r ocf:pacemaker:Dummy --group shop; done
      node1# pcs resource disable db --wait
    show: node1# pcs resource status
    ask:
      ko: web이 중지된 이유는 무엇입니까?
      en: Why is web stopped?
    choices:
      - ko: 그룹에서 앞에 있는 db가 비활성화되었습니다.
        en: db, which comes before it, is disabled.
      - ko: web 자체가 비활성화되었습니다.
        en: web itself has been disabled.
      - ko: web이 모든 노드에서 시작에 실패했습니다.
        en: web has failed to start on every node.
    evidence:
      at: db.*disabled
      ko: 멤버는 앞의 멤버에 의존합니다. db를 `enable`하면 web도 시작됩니다.
      en: Each member depends on those before it. Enable db, and web starts too.
  - id: resource-stop
    after: web
    task:
      ko: "`web`을 중지하고 클러스터가 다시 시작하지 않게 하십시오. 설정은 남겨 둡니다."
      en: Stop `web` so that the cluster does not start it again. Keep its configuration.
    machine: node1
    check: |
      node1# sleep 15; pcs resource status | grep 'web.*Stopped'
    solution: pcs resource disable web
    wrong: pcs resource debug-stop web
    because:
      ko: 클러스터에 원하는 상태를 알렸으므로 중지된 채로 있습니다. 클러스터 모르게 중지하면 장애로 보고 다시 시작합니다.
      en: The cluster now wants web stopped. A stop behind its back would have counted as a failure, and been undone.
