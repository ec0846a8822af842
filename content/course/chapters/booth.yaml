after: arbitrator
text:
  - ko: |
      클러스터가 둘이면 어느 사이트가 서비스를 실행할지 누군가 정해야 합니다. 이를 자동화하려면 스플릿 브레인 문제를 한 단계 위에서 다시 풀어야 합니다. 상대 사이트가 불탔는지 회선만 끊겼는지 알 수 없고, 사이트끼리는 펜싱도 할 수 없기 때문입니다.

      ### 티켓

      **티켓**(ticket)은 특정 리소스를 실행할 권리입니다. 티켓 제약 조건으로 리소스를 티켓에 묶으면 클러스터는 그 티켓을 가진 동안에만 리소스를 시작하고, 티켓을 잃으면 기본적으로 리소스를 중지합니다.

      Booth는 티켓을 가진 사이트가 많아야 하나임을 보장합니다. 사이트마다 Booth 데몬을 하나씩 실행하고 한 표씩 가집니다. 세 번째 표는 제3의 장소에 있는 머신인 **중재자**(arbitrator)가 가지며, 중재자는 서비스를 실행하지 않습니다. 티켓에는 유효 기간이 있어 과반수의 동의로 계속 갱신해야 합니다. 고립된 사이트는 갱신하지 못해 리소스를 중지하고, 다른 사이트는 티켓이 만료된 뒤에야 넘겨받습니다.
    en: |
      With two independent clusters, someone has to decide which site runs the service. To automate that, you must solve split brain again, one level up. A site can't tell whether the other has burned down or only lost its connection, and sites can't fence each other.

      ### Tickets

      A **ticket** is the right to run certain resources. A ticket constraint ties a resource to it, and a cluster starts that resource only while it holds the ticket. By default, it stops the resource when it loses the ticket.

      Booth makes sure that at most one site holds it. Each site runs one Booth daemon and has one vote. An **arbitrator**, a single machine at a third location, has the third vote and never runs the service. A ticket is granted for a limited time, and its holder must keep renewing it with a majority. A site that is cut off can't renew, and stops its resources. The other site takes over only after the ticket has expired.
  - figure: arbitrator
  - ko: |
      ### Booth 구성

      먼저 클러스터 두 개를 만듭니다. 노드에는 booth-site, 중재자에는 booth-arbitrator 패키지를 설치합니다. 간단히 하려고 사이트 내부의 펜싱은 생략하지만 실제 사이트에는 꼭 필요합니다.
    en: |
      ### Set up Booth

      Start with two clusters. The Booth packages are booth-site for the nodes and booth-arbitrator for the arbitrator. Fencing within each site is left out here for brevity, but a real site needs it.
  - type: |
      node1-4# dnf -y --enablerepo=highavailability install booth-site
      arbitrator# dnf -y --enablerepo=highavailability install booth-arbitrator
      node1# pcs host auth -u hacluster -p centos node{1..4}; pcs cluster setup siteA node1 node2 --start --wait; pcs property set stonith-enabled=false
      node3# pcs host auth -u hacluster -p centos node{1..4}; pcs cluster setup siteB node3 node4 --start --wait; pcs property set stonith-enabled=false
  - ko: |
      각 사이트는 Booth 전용 가상 IP로 식별합니다. 설정과 티켓은 한 번만 만듭니다. `sync`는 같은 클러스터의 다른 노드로 복사하고 `pull`은 다른 곳에서 가져옵니다.
    en: |
      Each site is identified by a virtual IP for Booth. Create the configuration and the ticket once. `sync` copies them to the other nodes of the same cluster, and `pull` fetches them from elsewhere.
  - type: |
      node1# pcs booth setup sites 192.168.90.221 192.168.90.222 arbitrators 192.168.90.150; pcs booth ticket add webticket expire=120; pcs booth sync
      node3# pcs booth pull node1; pcs booth sync
      arbitrator# pcs host auth -u hacluster -p centos node1; pcs booth pull node1
  - ko: |
      중재자에서는 Booth를 일반 서비스로 실행합니다. 사이트에서는 노드 장애에도 살아남도록 클러스터 리소스로 실행합니다. 서비스와 티켓 제약 조건은 두 사이트에 모두 만듭니다. `loss-policy`는 티켓을 잃었을 때의 동작입니다.
    en: |
      The arbitrator runs Booth as a plain service. At the sites, it runs as a cluster resource, so that it survives a node failure. Create the service and its ticket constraint at both sites. `loss-policy` says what happens when the ticket is lost.
  - type: |
      arbitrator# pcs booth enable; pcs booth start
      node1# pcs booth create ip 192.168.90.221
      node3# pcs booth create ip 192.168.90.222
      node1# pcs resource create app ocf:pacemaker:Dummy --disabled; pcs constraint ticket add webticket app loss-policy=stop; pcs resource enable app
      node3# pcs resource create app ocf:pacemaker:Dummy --disabled; pcs constraint ticket add webticket app loss-policy=stop; pcs resource enable app
  - question: booth-constraint
  - ko: |
      처음 한 번은 직접 티켓을 부여해야 서비스가 시작됩니다.
    en: |
      The service doesn't start until you grant the ticket for the first time.
  - type: |
      node1# sleep 15; pcs booth ticket grant webticket; sleep 5
  - show: node1# booth list; pcs resource status | grep app
    notes:
      - at: leader
        ko: 사이트 A의 주소가 티켓을 가지고 있습니다. 갱신하지 않으면 표시된 시각에 만료됩니다.
        en: Site A's address holds the ticket, until the time shown unless it renews.
      - at: app
        ko: 티켓이 부여되어 클러스터가 app을 시작했습니다. 사이트 B에서는 중지되어 있습니다.
        en: With the ticket granted, the cluster starts app. At site B it stays stopped.
  - ko: |
      서비스를 계획적으로 옮기려면 `pcs booth ticket revoke`로 티켓을 회수하고, 서비스가 중지된 뒤 다른 사이트에서 티켓을 부여합니다. 페일오버할 때 두 사이트가 겹치지 않게 하려면 티켓 만료 뒤의 추가 대기 시간인 `acquire-after`를 중지에 걸리는 시간보다 길게 설정합니다.
    en: |
      To move the service on purpose, run `pcs booth ticket revoke`, wait until it has stopped, and grant the ticket at the other site. To keep the sites from overlapping in a failover, make the ticket's `acquire-after`, an extra wait after expiry, longer than the stop takes.
  - ko: |
      티켓을 잃었을 때의 동작에는 `stop` 말고도 리소스에 손대지 않는 `freeze`와, 리소스를 실행 중인 노드를 펜싱하는 `fence`가 있습니다.
    en: |
      `stop` is not the only `loss-policy`. `freeze` leaves the resource alone, and `fence` fences the node that runs it.
  - figure: ticket
mistakes:
  ko: |
    - **중재자를 한쪽 사이트에 두는 것.** 그 사이트가 두 표를 갖게 되어 그곳을 잃으면 전체가 멈춥니다.
    - **한 사이트에서 티켓 제약 조건을 빠뜨리는 것.** 그곳에서는 티켓과 관계없이 서비스가 실행됩니다.
    - **몇 초 안에 페일오버되기를 기대하는 것.** 티켓이 만료될 때까지 기다립니다.
  en: |
    - **Placing the arbitrator at one of the sites.** That site then has two votes, and losing it stops everything.
    - **Omitting the ticket constraint at one site.** The service runs there regardless of the ticket.
    - **Expecting a failover within seconds.** It waits for the ticket to expire.
summary:
  ko: |
    - 티켓을 가진 한 사이트만 서비스를 실행합니다.
    - Booth는 사이트와 중재자의 과반수로 티켓을 배정하며 데이터를 복제하지는 않습니다.
  en: |
    - A ticket lets one site run the service.
    - Booth assigns it by a majority of the sites and the arbitrator. It doesn't replicate data.
explainers:
  - id: ticket
    title: {ko: 티켓을 잃었을 때, en: Losing the ticket}
    after: web
    story:
      ko: "3노드 클러스터의 node1에서 실행 중인 web이 티켓에 묶여 있습니다. 정책을 고르면 클러스터가 티켓을 잃습니다."
      en: In this three-node cluster, web runs on node1 and depends on a ticket. Choose a policy, and then the cluster loses the ticket.
    knob: {ko: 정책, en: Policy}
    stops:
      - {value: stop, label: stop}
      - {value: freeze, label: freeze}
      - {value: fence, label: fence}
    draws: [ticket]
    prepare: |
      node1# crm_ticket --ticket webticket --grant --force
      node1# pcs constraint ticket add webticket web loss-policy={{knob}}
    play: |
      node2# crm_ticket --ticket webticket --revoke --force
      wait# 25
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: stop
        gives: ""
        because:
          ko: 티켓은 클러스터 전체의 것이므로 이 사이트의 어느 노드도 web을 실행할 수 없습니다.
          en: The ticket belongs to the whole cluster, so no node at this site may run web.
      - value: freeze
        gives: node1
        because:
          ko: web이 관리되지 않는 채로 계속 실행됩니다. 다른 사이트도 시작하면 위험합니다.
          en: web keeps running, unmanaged. That is dangerous if the other site starts it too.
      - value: fence
        gives: ""
        because:
          ko: web이 중지되기를 기다리지 않고 node1을 펜싱합니다. 티켓이 없으므로 다른 노드도 시작하지 않습니다.
          en: The cluster fences node1 instead of waiting for web to stop. Without the ticket, no other node starts it.
  - id: arbitrator
    title: {ko: 중재자의 표, en: The arbitrator's vote}
    after: booth
    story:
      ko: 사이트 A(node1, node2)가 유효 기간 120초의 티켓을 가지고 node1에서 app을 실행합니다. 사이트 B(node3, node4)가 넘겨받으면 node3에서 실행합니다. 셋 중 하나를 나머지와 끊어 보십시오.
      en: Site A (node1, node2) holds a ticket that is valid for 120 seconds, and runs app on node1. Site B (node3, node4) would run it on node3. Cut one of the three voters off from the others.
    knob: {ko: 고립, en: Isolate}
    stops:
      - {value: node1 node2, label: siteA}
      - {value: node3 node4, label: siteB}
      - {value: arbitrator, label: {ko: 중재자, en: Arbitrator}}
    draws: [sites, lanes]
    play: |
      split# {{knob}}
      wait# 160
    question:
      ko: app은 어디에서 실행됩니까?
      en: Where does app run?
    gauge: {kind: runs, resource: app, nodes: 4}
    settings:
      - value: node1 node2
        gives: node3
        because:
          ko: 사이트 A는 티켓을 갱신하지 못해 만료될 때 내놓습니다. 그 뒤 사이트 B가 중재자의 표를 얻어 가져갑니다.
          en: Site A can't renew the ticket, and gives it up when it expires. Site B then wins it with the arbitrator's vote.
      - value: node3 node4
        gives: node1
        because:
          ko: 사이트 B는 사이트 A와 통신할 수 없지만 3표 중 1표뿐입니다.
          en: Site B can't reach site A, but has only one of three votes.
      - value: arbitrator
        gives: node1
        because:
          ko: 두 사이트만으로도 과반수입니다.
          en: The two sites are a majority without the arbitrator.
questions:
  - id: booth-constraint
    after: web
    task:
      ko: 이 클러스터가 `webticket` 티켓을 가진 동안에만 `web`이 실행되게 하십시오.
      en: Make `web` run only while this cluster holds the ticket `webticket`.
    machine: node1
    solution: pcs constraint ticket add webticket web loss-policy=stop
    wrong: pcs resource disable web
    check: |
      node1# ! pcs resource status | grep 'web.*Started' && crm_ticket --ticket webticket --grant --force && sleep 5 && pcs resource status | grep 'web.*Started'
    because:
      ko: 티켓이 없어 web이 중지되었고, 시험 삼아 티켓을 부여하자 다시 시작했습니다.
      en: web stopped, because the cluster didn't hold the ticket. It started again when the ticket was granted as a test.
