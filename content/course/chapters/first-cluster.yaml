after: hosts-ssh
text:
  - ko: "`host auth`는 암호를 토큰으로 바꿔 `/var/lib/pcsd/known-hosts`에 둡니다. `cluster setup`은 그 토큰으로 각 노드에 corosync.conf와 키를 씁니다."
    en: "`host auth` trades the password for tokens, kept in `/var/lib/pcsd/known-hosts`. With them, `cluster setup` writes
      corosync.conf and the keys on each node."
  - type: |
      node1# pcs host auth -u hacluster -p centos node{1..3}.example.com
      node1# pcs cluster setup ha_cluster_lab node{1..3}.example.com
  - ko: "`start`는 지금 시작하고 `enable`은 부팅할 때 시작합니다. 이 명령들은 구성원에서 입력합니다. node4는 아직 구성원이 아닙니다. 처음부터 다시 하려면 `pcs cluster destroy
      --all`로 모두 지웁니다."
    en: "`start` is for now, `enable` for every boot. Type these on a member: node4 isn't one yet. To begin again, `pcs
      cluster destroy --all` wipes everything."
  - type: |
      node1# pcs cluster start --all --wait; pcs cluster enable --all
      node1# pcs cluster status; pcs status corosync
      node1# ss -npltu | grep corosync
explainers:
  - id: forming
    title: {ko: 클러스터가 생기는 순간, en: A cluster comes together}
    after: auth
    story:
      ko: 세 노드로 설정한 클러스터에서 일부만 시작해 봅니다.
      en: A cluster is set up with three nodes. Not all of them need be started.
    knob: {ko: 시작하는 노드, en: Nodes that are started}
    prepare: |
      node1# pcs cluster setup trio node1 node2 node3
    play: |
      node1# pcs cluster start {{knob}}
      wait# 30
    question:
      ko: 마지막에 정족수를 가진 노드는 어느 것입니까?
      en: Which nodes have quorum at the end?
    gauge: {kind: quorate, nodes: 3}
    settings:
      - value: --all
        gives: node1 node2 node3
        because:
          ko: 먼저 멤버십이 생기고, 정족수를 얻고, 마지막에 DC를 뽑습니다.
          en: First comes the membership, then quorum, and last the election of a DC.
      - value: node1
        gives: ""
        because:
          ko: 세 표 중 한 표입니다. 데몬은 돌지만 아무것도 시작할 수 없습니다.
          en: One vote of three. The daemons run, but may start nothing.
      - value: node2 node3
        gives: node2 node3
        because:
          ko: 어느 둘이든 과반수입니다. 설정을 입력한 노드라고 특별하지 않습니다.
          en: Any two are a majority. The node on which you typed the setup is nothing special.
