after: iscsi-client
text:
  - ko: |
      갑자기 다운된 노드는 그 사실을 다른 노드에 알리지 못합니다. 장애의 유일한 징후는 너무 오래 응답이 없다는 것이므로 얼마를 기다릴지 정해 두어야 합니다. 너무 짧으면 잠깐 느려진 정상 노드가 펜싱되고, 너무 길면 노드가 다운되었을 때 복구가 늦어집니다.

      ### 토큰

      Corosync는 토큰이라는 작은 메시지를 고리 모양으로 노드에서 노드로 돌립니다. 토큰이 계속 돌아오는 동안은 고리 안의 모든 노드가 살아 있는 것입니다. 이 고리에 있는 노드의 목록을 **멤버십**(membership), 각 노드를 멤버라고 하며 쿼럼은 멤버십으로 계산합니다.

      **토큰 타임아웃**(token timeout) 안에 토큰을 받지 못한 노드는 누가 남아 있는지 묻습니다. 그로부터 consensus 타임아웃이 지나도록 답하지 않은 노드는 새 멤버십에서 빠집니다. Pacemaker는 그제야 장애를 알게 됩니다.
    en: |
      A node that crashes can't tell the others. The only sign of its failure is that it stays silent for too long, so someone must decide how long is too long. If the limit is short, a brief hiccup gets a healthy node fenced. If it is long, recovery from a node's crash is slow.

      ### The token

      Corosync passes a small message, the token, from node to node in a ring. As long as the token keeps coming around, every node in the ring is alive. The list of nodes in the ring is the **membership**, and those nodes are its members. Quorum is calculated from it.

      If a node doesn't receive the token within the **token timeout**, it asks who is still there. Nodes that haven't answered after a second period, the consensus timeout, are left out of the new membership. Only then does Pacemaker learn of the failure.
  - ko: |
      토큰 타임아웃의 기본값은 3000ms이고 세 번째 노드부터 한 대에 650ms씩 더해집니다. consensus 타임아웃은 그 값의 1.2배입니다.
    en: |
      The default token timeout is 3000 ms, plus 650 ms for each node beyond the second. The consensus timeout is 1.2 times the result.
  - figure: token
  - ko: |
      기다리는 쪽은 상대가 죽었는지 잠시 느려졌을 뿐인지 알 수 없습니다. 두 타임아웃이 끝나기 전에 다시 응답하는 노드는 멤버로 남고, 그보다 늦은 노드는 멀쩡해도 펜싱됩니다. 깨어난 노드의 링크가 다시 연결되는 데도 시간이 걸리므로 견딜 수 있는 멈춤은 두 타임아웃의 합보다 짧습니다.
    en: |
      The nodes that wait can't tell a dead peer from a slow one. A node that answers again before both timeouts have expired stays a member. One that is later is fenced, however healthy it is. Its links also need time to come back, so the pause that it survives is shorter than the sum of the timeouts.
  - figure: pause
  - ko: |
      ### 실제 적용된 값 확인

      4노드 클러스터를 구성합니다. Corosync의 전송 계층인 knet은 모든 노드를 암호화된 UDP로 서로 연결하므로 방화벽부터 확인합니다.
    en: |
      ### See the values in use

      Build a four-node cluster. Corosync's transport, knet, connects every node to every other with encrypted UDP, so check the firewall first.
  - type: |
      node1-4# firewall-cmd --permanent --query-service=high-availability
      node4# pcs host auth -u hacluster -p centos node{1..4}.example.com
      node4# pcs cluster setup ha_cluster_lab node{1..4}.example.com --enable --start --wait
  - show: node4# corosync-cfgtool -s
    notes:
      - at: LINK ID
        ko: 링크, 즉 네트워크가 하나입니다. 운영 환경에서는 스위치 하나 때문에 클러스터가 나뉘지 않도록 두 번째 링크를 두는 경우가 많습니다. 다만 Red Hat은 링크가 둘인 클러스터에서 DLM과 GFS2를 지원하지 않으므로 그때는 본딩을 씁니다.
        en: One link, that is, one network. Production clusters often add a second, so that one switch can't split them. Red Hat doesn't support the DLM or GFS2 with two links, so such clusters bond two interfaces instead.
      - at: connected
        ko: 이 노드와는 통신이 됩니다. 노드가 합류하지 않으면 여기부터 확인합니다.
        en: This peer is reachable. Look here first when a node doesn't join.
  - show: node4# corosync-cmapctl | grep -E 'runtime.config.totem.(token|consensus) '
    notes:
      - at: consensus
        ko: 4300ms의 1.2배입니다.
        en: 1.2 × 4300 ms.
      - at: totem.token
        ko: 4노드이므로 3000 + 2 × 650ms입니다.
        en: 3000 + 2 × 650 ms, for four nodes.
  - ko: |
      가상 머신은 라이브 마이그레이션이나 스냅샷 중에 몇 초씩 멈출 수 있어 타임아웃을 늘려야 하는 경우가 많습니다. 다음 명령은 모든 노드의 corosync.conf를 고치고 실행 중에 바로 적용합니다.
    en: |
      Virtual machines can pause for seconds during a live migration or a snapshot, and often need a longer timeout. This command changes corosync.conf on all nodes and applies it while they run.
  - type: |
      node4# pcs cluster config update totem token=5000
  - figure: false-alarm
  - ko: |
      ### 타임아웃이 너무 짧다는 신호

      Corosync는 포기하기 전에 경고를 남깁니다. 타임아웃의 4분의 3이 지나면 "Token has not been received in … ms"가 기록됩니다. 장애가 없는데도 이 줄이 자주 보인다면 정상 노드가 펜싱되기 직전인 것입니다. 하이퍼바이저의 과부하나 네트워크 혼잡 같은 원인을 찾고, 해결될 때까지 타임아웃을 늘리십시오. "A processor failed, forming new configuration"은 타임아웃이 실제로 만료되었다는 뜻입니다.
    en: |
      ### Recognize a timeout that is too short

      Corosync warns before it gives up. "Token has not been received in … ms" is logged when three quarters of the timeout have passed. If you see that line regularly while no node has failed, the cluster is close to fencing a healthy node. Look for the cause, such as an overloaded hypervisor or a congested network, and raise the timeout until it is fixed. "A processor failed, forming new configuration" means that the timeout has actually expired.
mistakes:
  ko: |
    - **페일오버를 빠르게 하려고 타임아웃을 줄이는 것.** 몇 초를 얻는 대신 노드가 바쁠 때마다 펜싱될 위험을 안게 됩니다.
    - **한 노드에서만 corosync.conf를 고치는 것.** 이 파일은 모든 노드에서 같아야 하므로 pcs로 배포하십시오.
  en: |
    - **Lowering the timeout for a faster failover.** You gain a few seconds, and risk fencing a node whenever it is busy.
    - **Editing corosync.conf on one node.** The file must be identical everywhere. Let pcs distribute it.
summary:
  ko: |
    - Corosync는 토큰이 오지 않는 것으로 노드 장애를 감지합니다.
    - 감지에는 토큰 타임아웃과 consensus 타임아웃을 합한 시간이 걸립니다.
    - 그보다 오래 멈춘 노드는 죽은 것으로 취급됩니다.
  en: |
    - Corosync detects a failed node when the token stops arriving.
    - Detection takes the token timeout plus the consensus timeout.
    - A node that pauses for longer than that is treated as dead.
explainers:
  - id: token
    title: {ko: 토큰과 consensus 타임아웃, en: Token and consensus timeouts}
    after: trio
    story:
      ko: 세 노드 중 node2의 전원이 나가 토큰이 더 돌지 못합니다. 남은 노드는 두 타임아웃을 차례로 기다립니다.
      en: node2 of three nodes loses power, and the token gets no further. The others wait for the two timeouts in turn.
    knob: {ko: 토큰 타임아웃, en: Token timeout}
    control: slider
    stops:
      - {value: "1000", label: {ko: 1초, en: 1 s}}
      - {value: "2000", label: {ko: 2초, en: 2 s}}
      - {value: "3000", label: {ko: 3초, en: 3 s}}
      - {value: "5000", label: {ko: 5초, en: 5 s}}
      - {value: "7000", label: {ko: 7초, en: 7 s}}
      - {value: "10000", label: {ko: 10초, en: 10 s}}
    draws: [token, lanes]
    prepare: |
      node1# pcs property set stonith-action=off
      node1# pcs cluster config update totem token={{knob}}
    play: |
      host# virsh destroy node2
      wait# 30
    question:
      ko: 새 멤버십까지 몇 초가 걸립니까?
      en: How many seconds until a new membership?
    gauge: {kind: seconds, event: membership.formed}
    settings:
      - value: "3000"
        gives: "8"
        because:
          ko: 기본값입니다. 토큰 타임아웃 3.65초와 consensus 4.38초를 더하면 약 8초입니다.
          en: "This is the default: 3.65 s for the token and 4.38 s for consensus, or about 8 s."
      - value: "1000"
        gives: "3.6"
        because:
          ko: 1.65초와 1.98초를 더하면 4초에 가깝습니다. 빠르지만 노드가 잠깐만 멈춰도 펜싱됩니다.
          en: 1.65 s plus 1.98 s is nearly 4 s. That is fast, but a short pause is enough to get a node fenced.
      - value: "10000"
        gives: "23.4"
        because:
          ko: 10.65초와 12.78초를 더한 값입니다. 그 전에는 복구가 시작되지 않습니다.
          en: 10.65 s plus 12.78 s. Recovery can't begin any earlier.
  - id: pause
    title: {ko: 잠시 멈춘 노드, en: A node that pauses}
    after: trio
    story:
      ko: 과부하에 걸린 하이퍼바이저가 node2를 잠시 멈춥니다. 토큰 타임아웃은 기본값입니다.
      en: An overloaded hypervisor pauses node2. The token timeout has its default value.
    knob: {ko: 멈추는 시간, en: Pause}
    control: slider
    stops:
      - {value: "1", label: {ko: 1초, en: 1 s}}
      - {value: "2", label: {ko: 2초, en: 2 s}}
      - {value: "3", label: {ko: 3초, en: 3 s}}
      - {value: "4", label: {ko: 4초, en: 4 s}}
      - {value: "6", label: {ko: 6초, en: 6 s}}
      - {value: "8", label: {ko: 8초, en: 8 s}}
      - {value: "12", label: {ko: 12초, en: 12 s}}
      - {value: "20", label: {ko: 20초, en: 20 s}}
    draws: [token, lanes]
    prepare: |
      node1# pcs property set stonith-action=off
    play: |
      wait# 2
      host# virsh suspend node2; sleep {{knob}}; virsh resume node2
      wait# 6
    question:
      ko: 어느 노드가 펜싱됩니까?
      en: Which nodes are fenced?
    gauge: {kind: fenced, nodes: 3}
    settings:
      - value: "1"
        gives: ""
        because:
          ko: 두 타임아웃이 끝나기 한참 전에 node2가 다시 응답하므로 멤버로 남습니다.
          en: node2 answers again well before the two timeouts are over, and stays a member.
      - value: "20"
        gives: node2
        because:
          ko: 다른 노드가 보기에 멈춘 노드는 죽은 노드와 똑같습니다.
          en: To the other nodes, a paused node looks exactly like a dead one.
      - value: "3"
        gives: ""
        because:
          ko: 타임아웃이 끝나기 전에 node2가 재개되어 멤버로 남습니다.
          en: node2 resumes before the timeouts expire, and stays a member.
  - id: false-alarm
    title: {ko: 타임아웃과 오탐, en: The timeout against false alarms}
    after: trio
    story:
      ko: 스냅샷을 찍는 동안 node2가 8초간 멈춥니다. node2가 살아남는 가장 짧은 타임아웃을 찾아보십시오.
      en: A snapshot pauses node2 for eight seconds. Find the shortest timeout that lets it survive.
    knob: {ko: 토큰 타임아웃, en: Token timeout}
    control: slider
    stops:
      - {value: "1000", label: {ko: 1초, en: 1 s}}
      - {value: "2000", label: {ko: 2초, en: 2 s}}
      - {value: "3000", label: {ko: 3초, en: 3 s}}
      - {value: "4250", label: {ko: 4.25초, en: 4.25 s}}
      - {value: "4750", label: {ko: 4.75초, en: 4.75 s}}
      - {value: "5000", label: {ko: 5초, en: 5 s}}
      - {value: "7000", label: {ko: 7초, en: 7 s}}
      - {value: "10000", label: {ko: 10초, en: 10 s}}
    draws: [token, lanes]
    prepare: |
      node1# pcs property set stonith-action=off
      node1# pcs cluster config update totem token={{knob}}
    play: |
      wait# 2
      host# virsh suspend node2; sleep 8; virsh resume node2
      wait# 5
    question:
      ko: 어느 노드가 펜싱됩니까?
      en: Which nodes are fenced?
    gauge: {kind: fenced, nodes: 3}
    settings:
      - value: "3000"
        gives: node2
        because:
          ko: 기본값으로는 약 8초만 기다립니다. 곧 돌아왔을 정상 노드가 펜싱됩니다.
          en: With the default, the others wait about eight seconds. A healthy node that was about to return is fenced.
      - value: "10000"
        gives: ""
        because:
          ko: 여유가 넉넉합니다. 그러나 진짜 장애가 나면 복구가 시작되기까지 23초를 기다려야 합니다.
          en: There is time to spare. But after a real failure, recovery would have to wait for 23 seconds.
      - value: "5000"
        gives: ""
        because:
          ko: 두 타임아웃의 합이 12.4초여서 node2가 제때 돌아옵니다. 대신 진짜 장애도 12.4초 뒤에야 감지됩니다.
          en: The two timeouts add up to 12.4 s, so node2 is back in time. In return, a real failure also takes 12.4 s to detect.
questions:
  - id: token-raise
    after: trio
    task:
      ko: 노드가 잠깐 멈출 때마다 펜싱됩니다. 클러스터의 토큰 타임아웃을 10초로 설정하십시오.
      en: Nodes are being fenced during short pauses. Set the cluster's token timeout to 10 seconds.
    machine: node1
    solution: pcs cluster config update totem token=10000
    wrong: pcs property set token=10000
    check: |
      node2# grep -E 'token: 10000$' /etc/corosync/corosync.conf
    because:
      ko: 토큰 타임아웃은 밀리초 단위의 Corosync 설정입니다. pcs가 모든 노드의 corosync.conf를 갱신했습니다.
      en: The token timeout is a Corosync setting, in milliseconds. pcs updated corosync.conf on every node.
  - id: token-link
    after: quartet
    prepare: |
      split# node3
      wait# 20
    show: node1# corosync-cfgtool -s
    ask:
      ko: node3의 전원은 켜져 있고 Corosync도 실행 중입니다. 무엇을 확인해야 합니까?
      en: node3 is on, and its Corosync is running. What should you check?
    choices:
      - ko: node3까지의 네트워크와 node3의 방화벽
        en: The network to node3, and its firewall
      - ko: node1의 네트워크 인터페이스가 켜져 있는지
        en: Whether node1's interface is up
      - ko: node3에서 pcsd가 실행 중인지
        en: Whether pcsd is running on node3
    evidence:
      at: disconnected
      ko: node1은 같은 링크로 다른 노드와는 통신합니다. pcsd는 Corosync의 통신과 관계가 없습니다.
      en: node1 reaches the other nodes over the same link, and pcsd plays no part in Corosync traffic.
  - id: token-detection
    after: quartet
    prepare: |
      node1# pcs cluster config update totem token=10000; sleep 5
    show: node1# corosync-cmapctl | grep -E 'runtime.config.totem.(token|consensus) '
    ask:
      ko: 노드 하나의 전원이 꺼지면 Pacemaker가 그것을 알기까지 대략 얼마나 걸립니까?
      en: A node loses power. About how long does it take until Pacemaker learns of it?
    choices:
      - ko: 25초
        en: 25 seconds
      - ko: 11초
        en: 11 seconds
      - ko: 14초
        en: 14 seconds
    evidence:
      at: consensus
      ko: 토큰 타임아웃이 지난 뒤 consensus 타임아웃만큼 더 기다리므로 두 값을 더합니다.
      en: The consensus timeout begins when the token timeout has expired, so the two add up.
