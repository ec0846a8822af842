after: practice-pair
text:
  - ko: |
      펜싱의 기본 동작은 재부팅입니다. 노드가 펜싱된 원인이 재부팅으로 사라지지 않았다면, 돌아온 노드는 같은 상황을 다시 만납니다.

      ### 루프가 생기는 과정

      2노드 클러스터의 링크가 끊겨 node1이 node2를 펜싱했다고 합시다. node2는 부팅하면서 클러스터를 시작하지만 여전히 node1을 보지 못합니다. 보이지 않는 노드가 리소스를 실행하고 있을 수 있으므로, node2는 쿼럼만 있으면 node1부터 펜싱합니다. 그다음에는 node1이 똑같이 합니다. 이를 **펜스 루프**(fence loop)라고 합니다.

      이 루프에는 세 가지 조건이 모두 필요하므로 그중 하나만 없애면 됩니다.

      | 조건 | 없애는 방법 | 대가 |
      |---|---|---|
      | 펜싱된 노드가 다시 켜집니다 | `pcs property set stonith-action=off` | 누군가 전원을 켜야 합니다 |
      | 부팅할 때 클러스터가 시작됩니다 | `pcs cluster disable --all` | 재부팅할 때마다 클러스터를 직접 시작해야 합니다 |
      | 혼자서 쿼럼을 얻습니다 | `wait_for_all` 또는 쿼럼 장치 | 한 노드만으로는 시작하지 못하거나, 머신이 하나 더 필요합니다 |
    en: |
      Fencing reboots a node by default. If the reboot doesn't remove the reason for which the node was fenced, it comes back to the same situation.

      ### How a loop forms

      Suppose that the link of a two-node cluster fails, and node1 fences node2. node2 boots and starts the cluster, but still can't see node1. A node that it can't see may be running resources, so once node2 has quorum, it fences node1. Then node1 does the same. This is a **fence loop**.

      This loop needs all three of these conditions, so removing one is enough.

      | condition | remove it with | the price |
      |---|---|---|
      | A fenced node is switched on again | `pcs property set stonith-action=off` | Somebody must switch it on |
      | The cluster starts at boot | `pcs cluster disable --all` | Somebody must start it after every reboot |
      | The node gains quorum alone | `wait_for_all`, or a quorum device | One node can't start alone, or you need a third machine |
  - figure: loop
  - ko: |
      ### 기본 보호 장치

      `two_node`는 `wait_for_all`을 함께 켜므로 pcs가 만든 클러스터에는 보통 이 루프가 생기지 않습니다. 루프는 정전 뒤에 한 노드만으로 시작하려고 이 옵션을 껐을 때 생깁니다.
    en: |
      ### The default protection

      `two_node` turns on `wait_for_all`, so a cluster that pcs has set up doesn't normally loop like this. It begins to when somebody turns that option off, so that one node can start alone after a power cut.
  - show: node1# corosync-quorumtool
    notes:
      - at: "^Quorum: "
        ko: 한 표로 충분하므로 갈라진 양쪽이 모두 펜싱할 수 있습니다.
        en: One vote is enough, so both sides of a split may fence.
      - at: WaitForAll
        ko: 방금 시작한 노드는 상대를 한 번 본 뒤에야 쿼럼을 얻습니다. 이 플래그가 없으면 루프가 생길 수 있습니다.
        en: A node that has just started gains quorum only after it has seen its peer. Without this flag, a loop is possible.
  - ko: |
      ### 루프에서 빠져나오기

      노드가 켜져 있는 틈에 그 노드에서 `pcs cluster disable`을 실행하거나, 하이퍼바이저나 BMC로 한 노드의 전원을 꺼 둡니다. 서비스가 안정되면 네트워크를 고치고, 그 뒤에야 노드를 다시 합류시킵니다.
    en: |
      ### Getting out of a loop

      Run `pcs cluster disable` on one node while it is up, or keep it powered off through its hypervisor or BMC. Once the service is stable, repair the network. Only then let the node join again.
mistakes:
  ko: |
    - **펜싱을 꺼서 루프를 멈추기.** 재부팅은 멈추지만 두 노드가 모두 서비스를 실행합니다.
    - **펜싱 지연을 늘리기.** 지연은 동시에 펜싱할 때의 승자를 정할 뿐입니다. 루프에서는 한 번에 한 노드만 펜싱합니다.
  en: |
    - **Disabling fencing to stop the loop.** The reboots end, and both nodes run the service.
    - **Raising the fencing delay.** A delay picks the winner when both nodes fence at once. In a loop they take turns.
summary:
  ko: |
    - 펜싱된 노드가 혼자 부팅해 쿼럼을 얻으면 살아남은 노드를 펜싱합니다.
    - 한 노드를 클러스터 밖에 두어 루프를 끊고, `wait_for_all`로 재발을 막습니다.
  en: |
    - A fenced node that boots and gains quorum alone fences the survivor.
    - Break a loop by keeping one node out, and prevent it with `wait_for_all`.
explainers:
  - id: loop
    title: {ko: 무엇이 루프를 막을까, en: What prevents a loop?}
    after: practice-pair
    story:
      ko: 이 2노드 클러스터는 세 조건을 모두 갖추었고, 펜싱 지연이 node1을 보호합니다. 링크가 끊기기 전에 대책을 하나 골라 보십시오.
      en: This two-node cluster meets all three conditions, and a fencing delay protects node1. Choose a remedy before the link fails.
    knob: {ko: 대책, en: Remedy}
    stops:
      - {value: "", label: {ko: 없음, en: None}}
      - {value: pcs property set stonith-action=off, label: {ko: 꺼 두기, en: Stay off}}
      - {value: pcs cluster disable --all, label: {ko: 수동 시작, en: Manual start}}
      - {value: pcs stonith update fence pcmk_delay_base=node1:15s, label: {ko: 긴 지연, en: Longer delay}}
    draws: [fencing, lanes]
    prepare: |
      node1# pcs cluster stop --all; pcs quorum update wait_for_all=0; pcs cluster enable --all; pcs cluster start --all --wait=120
    play: |
      node1# {{knob}}
      split# node2
      wait# 70
    question:
      ko: 어느 노드가 펜싱됩니까?
      en: Which nodes are fenced?
    gauge: {kind: fenced, nodes: 2}
    settings:
      - value: ""
        gives: node1 node2
        because:
          ko: node1이 펜스 레이스에서 이겼지만, 부팅한 node2가 혼자 쿼럼을 얻어 node1을 펜싱했습니다.
          en: node1 won the fence race, but node2 booted, gained quorum alone and fenced it.
      - value: pcs cluster disable --all
        gives: node2
        because:
          ko: node2는 부팅했지만 클러스터를 시작하지 않았습니다.
          en: node2 booted, but didn't start the cluster.
      - value: pcs property set stonith-action=off
        gives: node2
        because:
          ko: node2가 꺼진 채로 남았습니다.
          en: node2 stayed off.
      - value: pcs stonith update fence pcmk_delay_base=node1:15s
        gives: node1 node2
        because:
          ko: node1은 이미 node2를 펜싱했으므로 다시 펜싱하지 않습니다. node2는 지연이 끝나기를 기다렸다가 node1을 펜싱했습니다.
          en: node1 had already fenced node2, and didn't do so again. node2 just waited for the delay to pass.
questions:
  - id: fence-loop-waiting
    prepare: |
      node1# pcs cluster enable --all
      split# node2
      wait# 45
    show: node2# corosync-quorumtool | cat
    ask:
      ko: node2가 펜싱된 뒤 부팅했고 node1에는 접속할 수 없습니다. 어떻게 해야 합니까?
      en: node2 was fenced and has booted. It can't reach node1. What should you do?
    choices:
      - ko: node2는 그대로 두고 네트워크를 고칩니다.
        en: Leave node2 as it is, and repair the network.
      - ko: node2가 쿼럼을 얻도록 wait_for_all을 끕니다.
        en: Turn wait_for_all off, so that node2 gains quorum.
      - ko: node2를 한 번 더 재부팅합니다.
        en: Reboot node2 once more.
    evidence:
      at: WaitForAll
      ko: node2는 의도대로 상대를 기다리고 있습니다. 쿼럼을 얻으면 서비스를 실행 중인 node1을 펜싱할 것입니다.
      en: node2 is waiting for its peer, as intended. With quorum, it would fence node1, which runs the service.
  - id: fence-loop-stay-off
    task:
      ko: 펜싱된 노드가 다시 부팅하지 않고 꺼진 채로 남게 하십시오.
      en: Make a fenced node stay powered off instead of booting again.
    machine: node1
    solution: pcs property set stonith-action=off
    wrong: pcs cluster disable --all
    check: |
      split# node2
      wait# 25
      host# virsh domstate node2 | grep 'shut off'
    because:
      ko: 링크가 끊기자 node1이 node2의 전원을 껐고, 다시 켜지 않았습니다.
      en: When the link was cut, node1 switched node2 off, and not on again.
