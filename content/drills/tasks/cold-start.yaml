skill: quorum
minutes: 5
bases: [web]
title:
  ko: 정전 뒤의 시작 조건 정하기
  en: Decide how the cluster starts after a power cut
hint:
  ko: 처음 쿼럼을 얻는 조건은 votequorum의 옵션입니다. 바꾸려면 클러스터를 중지해야 합니다.
  en: An option of votequorum says when quorum is first gained. It can be changed only while the cluster is stopped.
source: votequorum(5), wait_for_all; pcs(8), quorum update
touches: [quorum]
mayChange: [quorum.wait_for_all]

request:
  ko: 정전 뒤에는 노드 하나가 다른 노드보다 훨씬 늦게 켜지곤 합니다. 이 작업을 위해 클러스터를 중지해도 되며, 변경은 다음 시작부터 적용되면 됩니다.
  en: After a power cut, one node often comes up much later than the others. You may stop the cluster for this change, which need only apply from its next start.
checks:
  - reviewed: [corosync-differs]
    otherwise:
      ko: "corosync.conf가 노드마다 다릅니다. 직접 고친 파일은 pcs cluster sync로 복사합니다."
      en: "corosync.conf differs between the nodes. After an edit, pcs cluster sync copies it."

requirements:
  - id: wait
    explanation:
      ko: wait_for_all을 켜면 모든 노드가 한 번 모인 뒤에야 쿼럼이 생기고, 그 뒤에는 과반수이면 됩니다.
      en: With wait_for_all there is no quorum until all nodes have been seen together. After that a majority is enough.
    request:
      ko: 먼저 켜진 두 노드는 세 번째 노드가 올 때까지 쿼럼을 얻지 않아야 합니다. 그 뒤에는 지금처럼 두 노드로 충분해야 합니다.
      en: The first two must not gain quorum until the third has joined. From then on, two nodes must be enough, as they are today.
    checks:
      - after: &two |
          host# for node in {{nodes}}; do virsh destroy $node; done; virsh start {{a}}; virsh start {{b}}
          wait# 100
        holds: size(machines.{{a}}.cluster.members) == 2 && !machines.{{a}}.cluster.quorate && !machines.{{b}}.cluster.quorate
        otherwise:
          ko: 두 노드만 켰을 때 세 번째 노드를 기다리지 않았습니다.
          en: When only two nodes were switched on, they didn't wait for the third.
    solutions:
      - |
        a# pcs cluster stop --all
        a# pcs quorum update wait_for_all=1
        a# pcs cluster start --all --wait=120
      - |
        a# sed -i '/provider:/a wait_for_all: 1' /etc/corosync/corosync.conf
        a# pcs cluster sync
    mistake: a# pcs property set startup-fencing=false

  - id: go-ahead
    explanation:
      ko: >-
        wait_for_all이 켜져 있으면 모든 노드가 한 번 모일 때까지 쿼럼이 생기지 않습니다. 끄면 과반수가 모이는 즉시 나머지 노드를 펜싱하고
        서비스를 시작합니다.
      en: >-
        wait_for_all withholds quorum until all nodes have been seen together. Without it, the first majority fences the missing node
        and starts the services.
    setup: a# pcs cluster stop --all; pcs quorum update wait_for_all=1; pcs cluster start --all --wait=120
    request:
      ko: 지난번에는 그동안 서비스가 내내 중단되었습니다. 두 노드가 켜지면 사람의 개입 없이 쿼럼을 얻게 하십시오.
      en: Last time the service was down all that while. Two nodes must gain quorum as soon as they are up, with nobody's help.
    checks:
      - after: *two
        holds: machines.{{a}}.cluster.quorate && machines.{{b}}.cluster.quorate
        otherwise:
          ko: 두 노드만 켰을 때 쿼럼을 얻지 못했습니다.
          en: When only two nodes were switched on, they didn't gain quorum.
    solutions:
      - |
        a# pcs cluster stop --all
        a# pcs quorum update wait_for_all=0
        a# pcs cluster start --all --wait=120
      - nodes# sed -i /wait_for_all/d /etc/corosync/corosync.conf
    mistake: a# pcs property set no-quorum-policy=ignore
