after: iscsi-client
text:
  - ko: 공유 디스크가 생겼으니 방화벽을 확인하고 네 노드로 클러스터를 다시 만듭니다.
    en: Now that there are shared disks, check the firewall and build the cluster again, with four nodes.
  - type: |
      node1-4# firewall-cmd --permanent --query-service=high-availability
      node4# pcs host auth -u hacluster -p centos node{1..4}.example.com
      node4# pcs cluster setup ha_cluster_lab node{1..4}.example.com --enable --start --wait
  - ko: Corosync는 암호화한 유니캐스트(knet)로 노드 사이에 **토큰**을 돌립니다. `token` 시간 동안 토큰이 오지 않으면 누가 남았는지 묻고, `consensus` 시간(토큰의 1.2배)까지 답이
      없는 노드를 빼고 새 멤버십을 만듭니다. 셋째 노드부터는 한 대마다 토큰 시간이 650 ms 늘어납니다.
    en: Corosync passes a **token** from node to node, by encrypted unicast (knet). When it stays away for the time `token`,
      the nodes ask who is left; whoever hasn't answered after `consensus` (1.2 times as long) is left out of the new
      membership. From the third node on, each adds 650 ms to the token's time.
  - type: |
      node4# corosync-cfgtool -s
      node4# corosync-cmapctl | grep -E 'totem.(token|consensus) |members'
explainers:
  - id: token
    title: {ko: 토큰과 합의, en: Token and consensus}
    after: trio
    story:
      ko: 세 노드 중 하나가 소리 없이 꺼집니다.
      en: One of three nodes goes dark without a word.
    knob: {ko: 토큰 시간(ms), en: Token timeout in ms}
    prepare: |
      node1# pcs cluster config update totem token={{knob}}
    play: |
      host# virsh destroy node2
      wait# 30
    question:
      ko: 몇 초 뒤에 새 멤버십이 생깁니까?
      en: After how many seconds is there a new membership?
    gauge: {kind: seconds, event: membership.formed}
    settings:
      - value: "3000"
        gives: "8"
        because:
          ko: 기본값입니다. 토큰 3.65초에 합의 4.38초를 더한 만큼 걸립니다.
          en: "The default: 3.65 s for the token, and 4.38 s for consensus."
      - value: "1000"
        gives: "3.6"
        because:
          ko: 1.65초와 1.98초입니다. 빠르지만 잠깐 멈칫한 노드도 죽은 것으로 봅니다.
          en: 1.65 s and 1.98 s. Quick, but a node that only stumbles is taken for dead.
      - value: "10000"
        gives: "23.4"
        because:
          ko: 10.65초의 2.2배입니다. 그동안 복구는 시작되지 않습니다.
          en: 2.2 times 10.65 s, and no recovery begins meanwhile.
  - id: pause
    title: {ko: 잠깐 멈춘 노드, en: A node that stumbles}
    after: trio
    story:
      ko: 바쁜 호스트가 node2를 잠시 세웁니다. 토큰 시간은 기본값입니다.
      en: A busy host holds node2 still for a while. The token's time is the default.
    knob: {ko: 멈춰 있는 시간(초), en: Seconds of standstill}
    play: |
      host# virsh suspend node2; sleep {{knob}}; virsh resume node2
      wait# 20
    question:
      ko: 어느 노드가 펜싱됩니까?
      en: Which nodes are fenced?
    gauge: {kind: fenced, nodes: 3}
    settings:
      - value: "1"
        gives: ""
        because:
          ko: 토큰이 조금 늦었을 뿐입니다.
          en: The token was only a little late.
      - value: "20"
        gives: node2
        because:
          ko: 밖에서는 멈춘 노드와 죽은 노드를 구별할 수 없습니다.
          en: From outside, a node that stands still looks just like a dead one.
      - value: "3"
        gives: ""
        because:
          ko: 토큰과 합의 시간이 지나기 전에 돌아왔습니다.
          en: It is back before token and consensus have run out.
