after: web
text:
  - ko: 멀리 떨어진 두 사이트는 각자 클러스터를 이루고, 서로를 펜싱할 수 없습니다. 그래서 서비스를 **티켓**에 묶고, 티켓을 가진 사이트만 실행하게 합니다. 먼저 클러스터 하나에서 손으로 티켓을 줘 봅니다.
    en: Two distant sites are a cluster each, and can't fence one another. So the service is tied to a **ticket**, and only
      the site that holds it may run the service. First hand one out yourself, in a single cluster.
  - type: |
      node1# pcs constraint ticket add webticket web loss-policy=stop; sleep 5; pcs resource
      node1# crm_ticket --ticket webticket --grant --force; sleep 5; pcs resource
  - ko: "**Booth**는 이 일을 다수결로 합니다. 두 사이트와, 제3의 장소에 있는 **중재자**가 한 표씩 가집니다. 중재자는 클러스터가 아닌 머신 한 대이고 서비스를 맡지 않습니다. 티켓은 갱신하지 못하면
      만료되고, 그 뒤에야 다른 사이트로 갑니다. 랩에서 직접 구성합니다."
    en: "**Booth** does this by majority. The two sites have a vote each, and so has an **arbitrator** in a third place: one
      machine, no cluster, which never runs the service. A ticket that can't be renewed expires, and only then goes to
      the other site. You build this in the lab."
explainers:
  - id: ticket
    title: {ko: 티켓을 잃으면, en: When the ticket is lost}
    after: web
    story:
      ko: node1의 web은 티켓에 묶여 있습니다. 이 사이트가 티켓을 잃습니다.
      en: web, on node1, is tied to a ticket. This site loses it.
    knob: {ko: loss-policy 값, en: The loss-policy}
    prepare: |
      node1# crm_ticket --ticket webticket --grant --force
      node1# pcs constraint ticket add webticket web loss-policy={{knob}}
    play: |
      node2# crm_ticket --ticket webticket --revoke --force
      wait# 25
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: stop
        gives: ""
        because:
          ko: 티켓은 클러스터 전체의 것이므로 어느 노드도 넘겨받지 못합니다.
          en: A ticket belongs to the whole cluster, so no other node may take over.
      - value: freeze
        gives: node1
        because:
          ko: 관리만 멈추고 계속 실행됩니다. 다른 사이트도 시작한다면 위험합니다.
          en: It runs on, unmanaged. That is dangerous if the other site starts it too.
      - value: fence
        gives: ""
        because:
          ko: 정지를 기다리지 않고 node1을 펜싱합니다. 티켓이 없으니 다시 시작하지도 않습니다.
          en: node1 is fenced rather than waited for, and without the ticket nobody starts web again.
  - id: arbitrator
    title: {ko: 중재자, en: The arbitrator}
    after: booth
    story:
      ko: 사이트 A(node1, node2)가 120초짜리 티켓을 가지고 node1에서 app을 실행합니다. 사이트 B(node3, node4)는 티켓을 받으면 node3에서 실행합니다.
      en: Site A (node1, node2) holds a ticket good for 120 seconds, and runs app on node1. Site B (node3, node4) would run it
        on node3.
    knob: {ko: 나머지와 끊기는 머신, en: Machines cut off from the rest}
    play: |
      split# {{knob}}
      wait# 160
    question:
      ko: 마지막에 app 리소스는 어느 노드에서 실행됩니까?
      en: Where does app run at the end?
    gauge: {kind: runs, resource: app, nodes: 4}
    settings:
      - value: node1 node2
        gives: node3
        because:
          ko: A는 티켓을 갱신하지 못해 만료와 함께 내놓습니다. 그 뒤에 B가 중재자의 표로 티켓을 얻습니다.
          en: A can't renew the ticket and gives it up as it expires. Only then does B win it, with the arbitrator's vote.
      - value: node3 node4
        gives: node1
        because:
          ko: B에서는 A가 죽은 것처럼 보이지만, 혼자서는 셋 중 한 표입니다.
          en: To B it looks as if A had died, but alone it has one vote of three.
      - value: arbitrator
        gives: node1
        because:
          ko: 두 사이트만으로도 과반수입니다. 중재자는 단일 장애점이 아닙니다.
          en: The two sites are a majority by themselves. The arbitrator is no single point of failure.
