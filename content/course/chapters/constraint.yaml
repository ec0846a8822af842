after: web
text:
  - ko: 클러스터에는 절차가 아니라 조건을 알려 줍니다. **location**은 어느 노드에서, **colocation**은 무엇과 함께, **order**는 무엇 다음에 실행할지를 정합니다. colocation에는
      순서가 없고 order에는 장소가 없습니다. 둘 다 필요하면 둘 다 쓰거나 그룹을 만듭니다.
    en: "You give the cluster conditions, not procedures. **location** says on which node, **colocation** together with
      what, **order** after what. A colocation implies no order, and an order no place: if you need both, write both or
      make a group."
  - type: |
      node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24
      node1# pcs constraint colocation add web with vip; pcs constraint order vip then web
      node1# pcs constraint location vip prefers node2=500
  - ko: 제약 조건은 id로 지우며, id는 `--full`로 봅니다.
    en: A constraint is deleted by its id, which `--full` shows.
  - type: |
      node1# pcs constraint config --full
      node1# pcs constraint delete location-vip-node2-500
explainers:
  - id: colocation
    title: {ko: 코로케이션에는 방향이 있습니다, en: Colocation has a direction}
    after: web
    story:
      ko: node1을 선호하는 web을 db와 묶은 뒤 db를 끕니다.
      en: web, which prefers node1, is tied to db. Then db is switched off.
    knob: {ko: 제약 조건, en: The constraint}
    prepare: |
      node1# pcs resource create db ocf:pacemaker:Dummy
    play: |
      node1# pcs constraint colocation add {{knob}}
      wait# 3
      node1# pcs resource disable db
      wait# 5
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: web with db
        gives: ""
        because:
          ko: web은 db가 있는 곳에만 있을 수 있는데 그런 곳이 없습니다.
          en: web may only be where db is, and there is no such place.
      - value: db with web
        gives: node1
        because:
          ko: 따라가는 쪽은 db입니다. web은 db가 없어도 됩니다.
          en: It is db that follows. web can do without it.
      - value: web with db 500
        gives: node1
        because:
          ko: 유한한 점수는 희망일 뿐입니다. 의무가 되는 것은 기본값 INFINITY입니다.
          en: A finite score is a wish. Only INFINITY, the default, is a must.
  - id: order
    title: {ko: 순서와 대칭, en: Order and symmetry}
    after: web
    story:
      ko: db와 web이 실행 중이고 둘 사이에 순서가 있습니다. db를 끕니다.
      en: db and web are running, with an order between them. db is switched off.
    knob: {ko: 제약 조건, en: The constraint}
    prepare: |
      node1# pcs resource create db ocf:pacemaker:Dummy --wait
    play: |
      node1# pcs constraint order {{knob}}
      node1# pcs resource disable db
      wait# 5
    question:
      ko: 무엇이 어떤 순서로 멈춥니까?
      en: What stops, and in which order?
    gauge: {kind: order, event: resource.stopped}
    settings:
      - value: db then web
        gives: web → db
        because:
          ko: 순서는 대칭입니다. 나중에 시작하는 것이 먼저 멈춥니다.
          en: "An order is symmetrical: what starts last stops first."
      - value: db then web symmetrical=false
        gives: db
        because:
          ko: 이제 시작에만 적용됩니다. 이미 실행 중인 web은 그대로입니다.
          en: Now it is about starting only. web, which runs already, is left alone.
      - value: db then web kind=Optional
        gives: db
        because:
          ko: Optional은 어차피 둘 다 움직일 때만 순서를 정합니다.
          en: Optional only sorts actions that are both due anyway.
      - value: web then db
        gives: db
        because:
          ko: db 뒤에 오는 것이 없으므로 db만 멈춥니다.
          en: Nothing comes after db, so it stops alone.
