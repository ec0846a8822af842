after: quartet
text:
  - ko: |
      노드 수가 짝수인 클러스터는 정확히 반으로 나뉠 수 있고, 그러면 어느 쪽도 과반수가 되지 못합니다. 드문 일이 아닙니다. 전산실 두 곳에 노드를 두 대씩 두었다면 케이블 하나나 정전 한 번으로 그렇게 됩니다. 노드를 한 대 더 두면 해결되지만 한 표를 위해 서버 한 대를 쓰기는 아깝습니다.

      ### 클러스터 밖의 한 표

      **쿼럼 장치**(quorum device)가 그 한 표를 제공합니다. 클러스터 밖의 작은 머신에서 corosync-qnetd 데몬을 실행하고, 각 노드의 corosync-qdevice가 TCP 5403 포트로 여기에 접속합니다. 클러스터가 나뉘면 qnetd는 한 파티션에만 표를 줍니다. 리소스는 실행하지 않으며 한 대로 여러 클러스터를 지원할 수 있습니다.
    en: |
      A cluster with an even number of nodes can split into equal halves, and then neither has a majority. This isn't far-fetched: put two nodes in each of two server rooms, and one cable or one power cut does it. A fifth node would break the tie, but a whole server is a high price for one vote.

      ### A vote from outside

      A **quorum device** provides that vote. A small machine outside the cluster runs the daemon corosync-qnetd, and each node runs corosync-qdevice, which connects to it on TCP port 5403. When the cluster splits, qnetd gives its vote to only one partition. It runs no resources, and can serve several clusters.
  - figure: device
  - ko: |
      ### 구성

      먼저 qdevice 머신에서 서버를 시작합니다. 이 머신에도 노드처럼 pcsd, hacluster 암호, 방화벽 서비스 high-availability가 필요한데 여기서는 이미 준비되어 있습니다. 다음으로 모든 노드에 클라이언트를 설치하고 그중 한 노드에서 장치를 추가합니다. 인증서 교환은 pcs가 처리합니다. 서버가 부팅할 때 시작하게 하려면 `--enable`을 붙이거나 나중에 `pcs qdevice enable net`을 실행합니다.
    en: |
      ### Set it up

      First start the server on the machine named qdevice. Like a node, it needs pcsd, a password for hacluster and the firewall service high-availability, all of which it already has here. Then install the client on every node, and add the device from one of them. pcs exchanges the certificates for you. `--enable`, or `pcs qdevice enable net` later, makes the server start at boot.
  - type: |
      qdevice# dnf -y --enablerepo=highavailability install corosync-qnetd; pcs qdevice setup model net --enable --start
      node1-4# dnf -y --enablerepo=highavailability install corosync-qdevice
      node1# pcs host auth -u hacluster -p centos qdevice
      node1# pcs quorum device add model net host=qdevice algorithm=ffsplit; sleep 10
  - show: node1# pcs quorum status | sed -n '/Expected/,$p'
    notes:
      - at: Expected votes
        ko: 노드 네 대와 쿼럼 장치의 표입니다.
        en: Four nodes plus the device.
      - at: "^Quorum:"
        ko: 여전히 3표이지만 이제 노드 두 대와 장치로 채울 수 있습니다.
        en: Still three, but two nodes and the device now reach it.
      - at: node1
        ko: "`A`는 이 노드의 qdevice 데몬이 살아 있다는 뜻이고 `V`는 장치의 표를 받고 있다는 뜻입니다. 받지 못하면 `NV`가 됩니다."
        en: "`A` means that this node's qdevice daemon is alive, and `V` that the device is voting for it. `NV` would mean no vote."
  - ko: |
      `ffsplit`(fifty-fifty split) 알고리즘의 표는 한 표입니다. 양쪽 모두 장치와 통신할 수 있으면 이미 쿼럼을 가진 쪽이 표를 유지하므로, 펜싱되었다가 돌아온 노드는 표를 빼앗지 못합니다. 방금 갈라진 경우처럼 그것으로 정할 수 없을 때는 노드 ID가 가장 낮은 노드가 있는 쪽이 받고, 알고리즘 뒤에 `tie_breaker=highest`를 적으면 가장 높은 쪽이 받습니다. `lms`(last man standing)는 노드 수보다 하나 적은 표를 가지므로 노드가 한 대만 남아도 장치와 통신이 되는 한 계속 동작합니다.

      2노드 클러스터에서는 쿼럼 장치가 `two_node`를 대신합니다. 링크가 끊겨도 한 노드만 쿼럼을 가지므로 펜스 레이스가 생기지 않습니다.
    en: |
      The algorithm `ffsplit` (fifty-fifty split) has one vote. If both halves can reach the device, the one that already has quorum keeps the vote, so a fenced node that comes back can't take it. Otherwise, as right after a split, the half with the lowest node ID gets it, or with `tie_breaker=highest` after the algorithm, the one with the highest. `lms` (last man standing) has one vote fewer than there are nodes, so even a single node can continue, but only while it reaches the device.

      In a two-node cluster, a quorum device replaces `two_node`. Only one node then has quorum after a split, so there is no fence race.
  - figure: third-vote
  - type: |
      node1# pcs quorum device status
      qdevice# pcs qdevice status net --full
  - ko: |
      ### 장치에 장애가 나면

      노드만으로 과반수가 되는 동안에는 장치를 잃어도 아무것도 멈추지 않습니다. 그러나 여유는 줄어듭니다. `ffsplit`을 쓰는 4노드는 여전히 한 대의 장애를 견디지만, 2노드는 `two_node`가 없으므로 한 대만 더 잃어도 쿼럼을 잃습니다. `lms`에서는 노드 수와 관계없이 모든 노드가 필요해집니다. 당장은 증상이 없어 놓치기 쉬우므로 따로 감시해야 합니다. 모든 노드가 온라인인데 `Total votes`가 `Expected votes`보다 적으면 장치의 표가 빠진 것입니다.
    en: |
      ### If the device fails

      Losing the device stops nothing as long as the nodes have a majority by themselves. But it costs the cluster its margin. Four nodes with `ffsplit` still tolerate one failure. Two nodes no longer have `two_node`, so one more failure costs them quorum, and with `lms` every node is needed in a cluster of any size. The failure is easy to overlook, so monitor it: `Total votes` is then lower than `Expected votes`, although all nodes are online.
mistakes:
  ko: |
    - **장치를 노드 절반과 같은 곳에 두는 것.** 그 전산실에 장애가 나면 나머지 절반은 5표 중 2표뿐입니다. 제3의 장소에 두십시오.
    - **명령을 혼동하는 것.** `pcs qdevice`는 서버에서, `pcs quorum device`는 클러스터에서 씁니다.
  en: |
    - **Placing the device with half of the nodes.** If that room fails, the other half has two of five votes. Use a third location.
    - **Confusing the commands.** `pcs qdevice` is for the server, and `pcs quorum device` for the cluster.
summary:
  ko: |
    - 쿼럼 장치는 한 파티션에만 표를 주어 동수를 깹니다.
    - 노드와 함께 고장 나지 않는 곳에 두어야 하며 펜싱을 대신하지는 못합니다.
  en: |
    - A quorum device breaks ties by voting for one partition.
    - It must fail independently of the nodes, and doesn't replace fencing.
explainers:
  - id: device
    title: {ko: 다섯 번째 표, en: The fifth vote}
    after: qnetd
    story:
      ko: 4노드 클러스터에 ffsplit 알고리즘의 쿼럼 장치가 있습니다.
      en: A four-node cluster has a quorum device with the algorithm ffsplit.
    knob: {ko: 전원 꺼짐, en: Off}
    stops:
      - {value: "node3 node4", label: {ko: "절반", en: "half"}}
      - {value: "node3 node4 qdevice", label: {ko: "절반과 장치", en: "half, device"}}
      - {value: "node4 qdevice", label: {ko: "node4와 장치", en: "node4, device"}}
    draws: [witness]
    prepare: |
      node1# pcs quorum device add model net host=qdevice algorithm=ffsplit
    play: |
      host# for n in {{knob}}; do virsh destroy $n; done
      wait# 45
    question:
      ko: 어느 노드가 쿼럼을 유지합니까?
      en: Which nodes keep quorum?
    gauge: {kind: quorate, nodes: 4}
    settings:
      - value: node3 node4
        gives: node1 node2
        because:
          ko: 노드 두 대와 장치를 합해 5표 중 3표입니다.
          en: Two nodes and the device have three of five votes.
      - value: node3 node4 qdevice
        gives: ""
        because:
          ko: 5표 중 2표만 남습니다. 노드 절반과 함께 꺼지는 장치는 도움이 되지 않습니다.
          en: Two of five votes remain. A device that fails together with half of the nodes doesn't help.
      - value: node4 qdevice
        gives: node1 node2 node3
        because:
          ko: 노드 세 대는 장치 없이도 과반수입니다.
          en: Three nodes are a majority even without the device.
  - id: third-vote
    title: {ko: 세 번째 표, en: The third vote}
    after: witnessed-pair
    story:
      ko: 노드 두 대와 쿼럼 장치가 한 표씩 가지므로 쿼럼에는 두 표가 필요합니다. 표만 보려고 펜싱은 꺼 두었습니다. node1의 연결을 끊고 장치의 표가 어디로 가는지 보십시오.
      en: Two nodes and a quorum device have one vote each, so quorum takes two. Fencing is off, so that you see the votes alone. Cut a connection of node1, and watch where the device's vote goes.
    knob: {ko: node1과 끊기는 상대, en: node1 loses}
    stops:
      - {value: "node2", label: "node2"}
      - {value: "qdevice", label: "qdevice"}
      - {value: "node2,qdevice", label: {ko: "둘 다", en: "both"}}
    draws: [witness, lanes]
    play: |
      wait# 2
      node1# iptables -A INPUT -s {{knob}} -j DROP
      wait# 24
    question:
      ko: 어느 노드가 쿼럼을 유지합니까?
      en: Which nodes keep quorum?
    gauge: {kind: quorate, nodes: 2}
    settings:
      - value: qdevice
        gives: node1 node2
        because:
          ko: 두 노드가 서로 통신하는 동안에는 장치 없이도 세 표 중 두 표가 있습니다.
          en: As long as the nodes reach each other, they have two of three votes without the device.
      - value: node2,qdevice
        gives: node2
        because:
          ko: 장치와 통신할 수 있는 노드는 node2뿐이므로 노드 ID와 관계없이 node2가 표를 받습니다. node1은 장치의 응답이 끊긴 것을 알아챌 때까지 예전 표를 계속 세므로 몇 초 동안은 양쪽 모두 쿼럼이 있다고 보고합니다.
          en: Only node2 can still reach the device, so it gets the vote despite its higher node ID. node1 counts its stale vote until it notices that the device is silent, so both report quorum for a few seconds.
      - value: node2
        gives: node1
        because:
          ko: 양쪽 모두 장치에 표를 요청하지만 장치는 한쪽에만 줍니다. 기본적으로 노드 ID가 낮은 node1이 받습니다.
          en: Both sides ask for the vote, and the device gives it to only one. By default that is node1, which has the lower node ID.
questions:
  - id: qdevice-lost
    after: qnetd
    prepare: |
      node1# pcs quorum device add model net host=qdevice algorithm=ffsplit
      host# virsh destroy qdevice
      wait# 30
    show: node1# pcs quorum status | sed -n '/Expected/,$p'
    ask:
      ko: 이 출력에서 무엇을 알 수 있습니까?
      en: What does this output tell you?
    choices:
      - ko: 장치가 투표하지 않고 있어 2:2로 나뉘면 클러스터가 멈춥니다.
        en: The device isn't voting, so a 2:2 split would stop the cluster.
      - ko: 네 노드 중 한 대가 다운되어 장치가 그 표를 대신하고 있습니다.
        en: One of the four nodes is down, and the device is making up for its vote.
      - ko: 클러스터가 쿼럼을 잃었습니다.
        en: The cluster has lost quorum.
    evidence:
      at: Total votes
      ko: 아래에 네 노드가 모두 있으므로 빠진 한 표는 장치의 것입니다.
      en: All four nodes are listed below, so the missing fifth vote is the device's.
  - id: qdevice-other-half
    after: qnetd
    prepare: |
      node1# pcs quorum device add model net host=qdevice algorithm=ffsplit; sleep 10
      split# node3 node4
      wait# 60
    show: node3# corosync-quorumtool | sed -n '/Expected/,$p'
    ask:
      ko: 네트워크가 2:2로 나뉘었습니다. 이쪽에 쿼럼이 없는 이유는 무엇입니까?
      en: The network has split two against two. Why does this side have no quorum?
    choices:
      - ko: 쿼럼 장치의 표를 받지 못했습니다.
        en: It does not have the vote of the quorum device.
      - ko: 이 노드의 qdevice 데몬이 죽었습니다.
        en: The qdevice daemons of its nodes have died.
      - ko: 쿼럼 장치가 있어도 2:2에서는 양쪽 다 멈춥니다.
        en: Even with a device, an even split stops both sides.
    evidence:
      at: NV
      ko: "`A`는 데몬이 살아 있다는 뜻이고, `NV`는 장치가 이쪽에 투표하지 않는다는 뜻입니다."
      en: "`A` says that the daemon is alive, and `NV` that the device is not voting for this side."
  - id: qdevice-pair
    after: qnetd
    prepare: |
      node1# pcs cluster node remove node3; pcs cluster node remove node4
      node1# pcs quorum device add model net host=qdevice algorithm=ffsplit; sleep 10
      host# virsh destroy qdevice; sleep 40
    show: node1# corosync-quorumtool | sed -n '/Expected/,/Flags/p'
    ask:
      ko: 2노드 클러스터의 쿼럼 장치가 꺼져 있습니다. 이제 node2도 꺼지면 어떻게 됩니까?
      en: The quorum device of this two-node cluster is down. What happens if node2 fails too?
    choices:
      - ko: node1이 쿼럼을 잃고 리소스를 중지합니다.
        en: node1 loses quorum and stops its resources.
      - ko: "`two_node` 덕분에 node1이 계속 동작합니다."
        en: node1 continues, thanks to `two_node`.
      - ko: node1이 node2를 펜싱한 뒤 넘겨받습니다.
        en: node1 fences node2, and then takes over.
    evidence:
      at: Flags
      ko: "`2Node` 플래그가 없습니다. 두 표가 필요한데 한 표만 남습니다."
      en: There is no `2Node` flag. Two votes are needed, and one would remain.
