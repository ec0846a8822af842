after: quartet
text:
  - ko: |
      단순한 과반수 투표는 안전하지만, 정확히 반으로 나뉘거나 노드가 하나씩 차례로 죽으면 멀쩡한 노드가 남아 있어도 클러스터를 멈춥니다. 쿼럼 장치로 쓸 머신이 없다면 Corosync의 옵션으로 규칙을 조정할 수 있습니다. 옵션마다 도움이 되는 상황과 대가가 다릅니다.

      ### auto_tie_breaker

      표가 정확히 같으면 지정한 노드(기본값은 ID가 가장 낮은 노드)가 있는 파티션이 쿼럼을 유지합니다. 양쪽이 통신하지 않고도 같은 결론을 낼 수 있습니다. 대신 승자가 고정됩니다. 그 노드가 있는 쪽이 정전되면 살아남은 절반은 쿼럼이 없어 펜싱도 인계도 하지 못합니다.
    en: |
      Simple majority voting is safe, but it can stop a cluster that still has healthy nodes: after an even split, or after nodes have failed one by one. If you have no machine for a quorum device, Corosync offers options that adjust the rule. Each helps in one situation, and has a cost.

      ### auto_tie_breaker

      In an exact tie, the partition that contains a chosen node, by default the one with the lowest ID, keeps quorum. Both sides can work this out without communicating. The cost is that the choice is fixed. If the half with that node is the one that loses power, the surviving half has no quorum, and can neither fence nor take over.
  - ko: |
      ### last_man_standing

      노드를 잃은 뒤 나머지가 일정 시간(기본값 10초) 쿼럼을 유지하면 Corosync가 기대 표 수를 남은 노드 수로 낮춥니다. 그래서 클러스터가 한 단계씩 줄어들 수 있습니다. 두 대에서 한 대로 줄어드는 마지막 단계에는 `auto_tie_breaker`도 필요하며, 남은 노드가 동수에서 이기는 쪽이어야 합니다.
    en: |
      ### last_man_standing

      After a node is lost, if the rest keep quorum for a while (ten seconds by default), Corosync lowers the expected votes to the number of remaining nodes. The cluster can then shrink step by step. The last step, from two nodes to one, also needs `auto_tie_breaker`, and works only if the survivor wins the tie.
  - figure: last-man
  - ko: |
      두 옵션은 서로 다른 장애에 대비합니다. `auto_tie_breaker`는 승자를 미리 정해 두고, `last_man_standing`은 장애가 난 뒤에 표를 다시 셉니다.
    en: |
      The two options prepare for different failures. `auto_tie_breaker` names a winner in advance, while `last_man_standing` recounts after the event.
  - figure: tie
  - ko: |
      ### wait_for_all

      시작하는 클러스터는 모든 노드가 한 번 다 모인 뒤에야 쿼럼을 얻습니다. 고립된 채 부팅한 노드들이 또 하나의 클러스터를 만드는 것을 막아 주므로 기대 표 수가 줄어들 수 있는 구성에서 중요합니다. 대신 전체를 껐다가 켤 때 노드 하나만 고장 나도 클러스터가 시작되지 않습니다.
    en: |
      ### wait_for_all

      A cluster that is starting gets quorum only after all nodes have been seen together once. This keeps nodes that boot in isolation from forming a second cluster, which matters once the expected votes can shrink. The cost is that after a full shutdown, one broken node keeps the cluster from starting.
  - ko: |
      이 옵션들은 펜싱과도 관련이 있습니다. `no-quorum-policy`가 `ignore`가 아닌 한 Pacemaker는 쿼럼이 있을 때만 사라진 노드를 스스로 펜싱하므로, 누가 계속 동작하는지뿐 아니라 누가 꺼지는지도 이 옵션이 결정합니다. 2노드 클러스터에 `auto_tie_breaker`를 켜면 node1이 죽었을 때 node2는 서비스를 자동으로 넘겨받지 못합니다.
    en: |
      These options interact with fencing in one important way: Pacemaker fences a missing node on its own initiative only if it has quorum, or if `no-quorum-policy` is `ignore`. So they decide not just who keeps running, but also who gets turned off. With `auto_tie_breaker` in a two-node cluster, node2 can't take over from a failed node1 automatically.
  - ko: |
      ### 옵션 변경

      이 옵션들은 corosync.conf에 있으며 pcs는 클러스터 전체가 중지되어 있을 때만 바꿔 줍니다. 서비스 중단을 계획해야 합니다. 새 클러스터라면 `pcs cluster setup`의 `quorum` 뒤에 적으면 됩니다.
    en: |
      ### Change the options

      These options are in corosync.conf, and pcs changes them only while the whole cluster is stopped. Plan for an outage. For a new cluster, add them to `pcs cluster setup` after the word `quorum`.
  - type: |
      node1# pcs cluster stop --all
      node1# pcs quorum update auto_tie_breaker=1 last_man_standing=1 wait_for_all=1
      node1# pcs cluster start --all --wait
  - show: node1# corosync-quorumtool | sed -n '/Expected/,/Flags/p'
    notes:
      - at: "^Quorum:"
        ko: 평상시에 필요한 표는 그대로입니다.
        en: The normal majority is unchanged.
      - at: Flags
        ko: 실행 중인 Corosync에 적용된 옵션입니다.
        en: The options that the running Corosync is using.
  - slides:
      ko: 옵션을 많이 켠다고 더 안전해지지는 않습니다. `auto_tie_breaker`는 `two_node`를 대체하며, 이 옵션과 `last_man_standing`은 쿼럼 장치와 함께 쓸 수 없습니다.
      en: More options aren't safer. `auto_tie_breaker` replaces `two_node`, and neither it nor `last_man_standing` can be combined with a quorum device.
mistakes:
  ko: |
    - **유리한 쪽의 분할만 시험하는 것.** node1이 있는 쪽도 꺼 보아야 합니다.
    - **`last_man_standing`으로 노드 절반의 동시 장애를 견딜 수 있다고 기대하는 것.** 기대 표 수를 낮추려면 먼저 쿼럼이 있어야 합니다.
  en: |
    - **Testing only the favorable split.** Also turn off the half that contains node1.
    - **Expecting `last_man_standing` to survive losing half the nodes at once.** Lowering the expected votes requires quorum.
summary:
  ko: |
    - `auto_tie_breaker`는 동수일 때 정해진 노드 쪽의 손을 들어 줍니다.
    - `last_man_standing`은 하나씩 차례로 일어나는 장애에 대응합니다.
    - 살아남은 쪽에 표를 줄 수 있는 쿼럼 장치가 대개 더 낫습니다.
  en: |
    - `auto_tie_breaker` settles ties in favor of a fixed node.
    - `last_man_standing` handles failures that come one at a time.
    - A quorum device is usually better, because it can vote for whichever half survives.
explainers:
  - id: tie
    title: {ko: 2 대 2, en: Two against two}
    after: auth
    story:
      ko: 네 노드를 반으로 나누어 두 옵션을 비교해 보십시오. node3과 node4가 node1, node2와 끊깁니다. 투표만 보기 위해 Corosync만 실행합니다.
      en: "Compare them in an even split of four nodes: node3 and node4 are cut off from node1 and node2. Only Corosync runs, since this is about votes alone."
    knob: {ko: 옵션, en: Option}
    stops:
      - {value: auto_tie_breaker=0, label: {ko: 없음, en: None}}
      - {value: auto_tie_breaker=1, label: auto_tie_breaker}
      - {value: last_man_standing=1, label: last_man_standing}
    draws: [majority]
    prepare: |
      node1# pcs cluster setup quartet node1 node2 node3 node4
      node1# pcs quorum update {{knob}}
      node1-4# systemctl start corosync
    play: |
      split# node3 node4
      wait# 30
    question:
      ko: 어느 노드에 쿼럼이 있습니까?
      en: Which nodes keep quorum?
    gauge: {kind: quorate, nodes: 4}
    settings:
      - value: auto_tie_breaker=0
        gives: ""
        because:
          ko: 어느 쪽도 과반수가 아닙니다.
          en: Neither half has a majority.
      - value: auto_tie_breaker=1
        gives: node1 node2
        because:
          ko: node1의 ID가 가장 낮으므로 그쪽이 쿼럼을 유지합니다.
          en: node1 has the lowest ID, so its half keeps quorum.
      - value: last_man_standing=1
        gives: ""
        because:
          ko: 기대 표 수는 쿼럼이 있는 파티션만 낮출 수 있는데 양쪽이 동시에 쿼럼을 잃었습니다.
          en: Only a quorate partition lowers the expected votes, and both halves lost quorum at once.
  - id: last-man
    title: {ko: 노드를 하나씩 잃을 때, en: Losing nodes one by one}
    after: auth
    story:
      ko: 이 옵션을 켠 4노드 클러스터에서 node4와 node3의 전원이 차례로 나갑니다. 장애를 감지하는 데는 각각 10초쯤 걸립니다. 두 장애의 간격을 바꾸어 보십시오.
      en: In a four-node cluster with this option, node4 and then node3 lose power. Each failure takes about ten seconds to detect. Change the time between the two.
    knob: {ko: 장애 간격, en: Time between failures}
    control: slider
    stops:
      - {value: "1", label: {ko: "1초", en: "1 s"}}
      - {value: "5", label: {ko: "5초", en: "5 s"}}
      - {value: "9", label: {ko: "9초", en: "9 s"}}
      - {value: "11", label: {ko: "11초", en: "11 s"}}
      - {value: "15", label: {ko: "15초", en: "15 s"}}
      - {value: "30", label: {ko: "30초", en: "30 s"}}
      - {value: "60", label: {ko: "60초", en: "60 s"}}
    draws: [majority, lanes]
    prepare: |
      node1# pcs cluster setup quartet node1 node2 node3 node4 quorum last_man_standing=1 wait_for_all=1
      node1-4# systemctl start corosync
      wait# 15
    play: |
      host# virsh destroy node4
      host# sleep {{knob}}
      host# virsh destroy node3
      wait# 30
    question:
      ko: 어느 노드에 쿼럼이 있습니까?
      en: Which nodes keep quorum?
    gauge: {kind: quorate, nodes: 4}
    settings:
      - value: "60"
        gives: node1 node2
        because:
          ko: 그사이 기대 표 수가 3으로 줄어 2표로 충분합니다.
          en: The expected votes fell to three in between, so two are enough.
      - value: "1"
        gives: ""
        because:
          ko: 기대 표 수를 낮출 시간이 없었습니다. 4표 중 2표는 과반수가 아닙니다.
          en: There was no time to lower the expected votes. Two of four are not a majority.
      - value: "30"
        gives: node1 node2
        because:
          ko: 감지에 드는 10초와 대기 시간 10초가 모두 지난 뒤였습니다.
          en: Ten seconds for detection and the ten-second window had both passed.
questions:
  - id: split-running
    show: node1# pcs quorum update auto_tie_breaker=1
    ask:
      ko: 이 변경을 적용하려면 어떻게 해야 합니까?
      en: How do you get this change applied?
    choices:
      - ko: 모든 노드에서 클러스터를 중지한 뒤 다시 실행합니다.
        en: Stop the cluster on all nodes, then repeat the command.
      - ko: 모든 노드를 스탠바이로 바꾼 뒤 다시 실행합니다.
        en: Put all nodes in standby, then repeat the command.
      - ko: 대신 `pcs property set`으로 설정합니다.
        en: Set it with `pcs property set` instead.
    evidence:
      at: running
      ko: 모든 노드에서 Corosync 자체가 중지되어야 합니다. 스탠바이에서는 Corosync가 계속 실행됩니다.
      en: Corosync itself must be stopped everywhere. Standby would leave it running.
  - id: split-wrong-half
    prepare: |
      node1# pcs cluster stop --all; pcs quorum update auto_tie_breaker=1; pcs cluster start --all --wait
      host# virsh destroy node1; virsh destroy node2; sleep 20
    show: node3# corosync-quorumtool | sed -n '/Expected/,$p'
    ask:
      ko: node1과 node2가 있는 전산실이 정전되었습니다. 남은 절반에 쿼럼이 없는 이유는 무엇입니까?
      en: The room with node1 and node2 has lost power. Why does the surviving half have no quorum?
    choices:
      - ko: 동수일 때는 ID가 가장 낮은 노드가 있는 쪽이 이깁니다.
        en: A tie goes to the half with the lowest node ID.
      - ko: 실행 중인 Corosync에 옵션이 적용되지 않았습니다.
        en: The running Corosync is not using the option.
      - ko: 꺼진 노드를 펜싱해야 쿼럼이 돌아옵니다.
        en: Quorum returns once the lost nodes are fenced.
    evidence:
      at: AutoTieBreaker
      ko: 옵션은 켜져 있지만, 어느 쪽이 살아 있는지와 관계없이 node1이 있는 쪽을 고릅니다.
      en: The option is on, but it chooses the half with node1, whether or not that half is alive.
  - id: split-cold-start
    prepare: |
      node1# pcs cluster stop --all; pcs quorum update wait_for_all=1; pcs cluster start node1 node2 node3; sleep 30
    show: node1# corosync-quorumtool | sed -n '/Expected/,/Flags/p'
    ask:
      ko: 전체 중지 뒤 네 노드 중 세 노드를 시작했습니다. 쿼럼이 없는 이유는 무엇입니까?
      en: After a full shutdown, three of four nodes were started. Why do they have no quorum?
    choices:
      - ko: 모든 노드가 한 번은 모여야 합니다.
        en: All nodes must have been present once.
      - ko: 4표 중 3표는 과반수가 아닙니다.
        en: Three of four votes are not a majority.
      - ko: 아직 DC가 선출되지 않았습니다.
        en: No DC has been elected yet.
    evidence:
      at: WaitForAll
      ko: 표는 충분하지만 `wait_for_all`이 node4를 기다립니다.
      en: There are enough votes, but `wait_for_all` is waiting for node4.
