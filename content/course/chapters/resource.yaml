after: trio
text:
  - ko: 에이전트의 이름은 `클래스:제공자:종류`입니다. **ocf** 에이전트는 매개변수를 받고 서비스를 제대로 검사하므로 먼저 고릅니다. **systemd**와 **lsb**는 기존 유닛과 init 스크립트를
      쓰고, 펜스 에이전트는 **stonith**라는 별도 클래스입니다. 클러스터에 맡긴 유닛은 `systemctl enable`하지 않습니다.
    en: An agent is named `class:provider:type`. Prefer **ocf** agents, which take parameters and really test their service.
      **systemd** and **lsb** use existing units and init scripts, and fence agents are a class apart, **stonith**.
      Never `systemctl enable` a unit that the cluster runs.
  - type: |
      node1# pcs resource standards; ls /usr/lib/ocf/resource.d/heartbeat; pcs stonith list
      node1# pcs resource describe IPaddr2
  - ko: "**그룹**의 구성원은 한 노드에서 적힌 순서대로 시작하고 거꾸로 멈춥니다. `pcs status`는 위에서부터 정족수, 노드, 리소스, 실패한 동작 순으로 읽습니다."
    en: "The members of a **group** start on one node in the order listed, and stop in reverse. Read `pcs status` from the
      top: quorum, nodes, resources, failed actions."
  - type: |
      node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group shop
      node1# pcs resource create web ocf:pacemaker:Dummy --group shop --wait
      node1# pcs status
explainers:
  - id: group
    title: {ko: 그룹은 사슬입니다, en: A group is a chain}
    after: trio
    story:
      ko: 그룹에 disk, db, web이 이 순서로 있습니다.
      en: A group holds disk, db and web, in this order.
    knob: {ko: 끄는 구성원, en: Member that is switched off}
    prepare: |
      node1# for r in disk db web; do pcs resource create $r ocf:pacemaker:Dummy --group shop; done
    play: |
      node1# pcs resource disable {{knob}}
      wait# 5
    question:
      ko: 무엇이 어떤 순서로 멈춥니까?
      en: What stops, and in which order?
    gauge: {kind: order, event: resource.stopped}
    settings:
      - value: disk
        gives: web → db → disk
        because:
          ko: 모두가 첫 구성원에 기대고 있어 뒤에서부터 멈춥니다.
          en: All rest on the first, and stop from the far end.
      - value: web
        gives: web
        because:
          ko: 마지막 구성원에 기대는 것은 없습니다.
          en: Nothing rests on the last.
      - value: db
        gives: web → db
        because:
          ko: 뒤에 있는 것은 멈추고 앞에 있는 것은 남습니다.
          en: What comes after it stops; what comes before stays.
