after: practice-pair
text:
  - ko: |
      펜싱을 켠 클러스터는 사라진 노드의 상태를 확인한 뒤에야 그 리소스를 넘겨받습니다. 사이트 하나가 펜스 장치와 함께 사라지면 남은 노드는 그 상태를 알아낼 방법이 없어 멈춥니다. 이때는 사람이 대신 확인해야 합니다.

      ### 펜싱할 수 없을 때

      응답이 없다고 꺼진 것은 아닙니다. 네트워크만 끊긴 노드는 공유 디스크에 계속 쓰고 있을 수 있습니다. 그래서 순서가 중요합니다. 먼저 콘솔이나 현장에서 전원을 차단하고, 그다음에 `pcs stonith confirm`으로 클러스터에 알립니다. 가상 머신이라면 호스트에서 `virsh destroy`로 끕니다.
    en: |
      With fencing on, a cluster takes over a lost node's resources only when it knows that node's state. If a site disappears together with its fence device, the remaining node has no way to find out, and waits. A person has to find out for it.

      ### When fencing is impossible

      Silent doesn't mean off. A node that has only lost its network may still be writing to the shared disk. So the order matters: first cut its power, at its console or on site, and then tell the cluster with `pcs stonith confirm`. For a virtual machine, use `virsh destroy` on its host.
  - diagram:
      ko: 클러스터는 확인 내용을 검증하지 않습니다. 첫 단계를 건너뛰면 스플릿 브레인이 될 수 있습니다.
      en: The cluster doesn't verify a confirmation. Skip the first step, and you risk split brain.
    rows:
      - - {id: a, text: {ko: "전원 차단\n사람이 직접", en: "Cut the power\nby hand"}, tone: warn}
        - {id: b, text: {ko: "확인\nconfirm, unblock", en: "Vouch for it\nconfirm, unblock"}}
        - {id: c, text: {ko: "복구\n남은 노드에서", en: "Recovery\non the survivor"}, tone: good}
    links:
      - {from: a, to: b}
      - {from: b, to: c}
  - ko: |
      ### 혼자 시작한 노드

      `two_node`는 `wait_for_all`도 켭니다. 남은 노드를 `reboot`하거나 클러스터를 다시 시작하면 상대를 한 번 만나기 전에는 쿼럼을 얻지 못합니다. 다음 명령으로 그 상황을 만듭니다.
    en: |
      ### A node that starts alone

      `two_node` also turns on `wait_for_all`. After a `reboot` of the survivor, or a restart of its cluster, it has no quorum until it has seen its peer once. These commands set up that situation.
  - type: |
      node2# pcs cluster stop --all
      host# virsh destroy node1
      node2# pcs cluster start; sleep 25
  - show: node2# corosync-quorumtool | sed -n '/Expected/,/Flags/p'
    notes:
      - at: "^Quorum:"
        ko: 한 표면 충분하고 그 한 표가 있는데도 차단되어 있습니다.
        en: One vote would be enough and is there, yet activity is blocked.
      - at: Flags
        ko: WaitForAll이 있고 Quorate가 없습니다.
        en: WaitForAll is set, and Quorate is missing.
  - ko: |
      `pcs quorum unblock`은 이번 한 번만 기다림을 취소하고, 보이지 않는 노드를 모두 펜싱된 것으로 처리합니다. 따라서 이 명령도 그 노드들이 꺼졌음을 확인한 뒤에만 씁니다. 두 명령 모두 확인 질문을 하며 `--force`(pcs 0.12에서는 `--yes`)로 생략할 수 있습니다.
    en: |
      `pcs quorum unblock` cancels the wait for this once, and confirms all missing nodes as fenced. So use it, too, only when you know that they are off. Both commands ask whether you are sure, unless you add `--force`, or `--yes` in pcs 0.12.
  - type: |
      node2# pcs quorum unblock --force
  - ko: |
      ### 전체 정전 뒤

      전원이 돌아오면 모든 머신이 동시에 부팅합니다. 사람이 없어도 서비스가 돌아오려면 다음을 확인합니다.

      - `pcs cluster enable --all`로 클러스터는 부팅할 때 시작되게 하고, 클러스터가 맡은 서비스는 systemd가 시작하지 않게 합니다.
      - 방화벽 규칙과 주소, iSCSI 로그인은 영구 설정이어야 합니다.
      - 스토리지가 노드보다 늦게 올라오면 리소스가 시작에 실패하고, 기본적으로 그 노드에서는 다시 시도하지 않습니다. `pcs resource defaults update failure-timeout=20s`처럼 실패 기록이 만료되게 하면 클러스터가 다시 시도합니다.
    en: |
      ### After a blackout

      When the power returns, all machines boot at once. For the service to come back unattended, check the following.

      - The cluster starts at boot, after `pcs cluster enable --all`, and systemd starts none of its services.
      - Firewall rules, addresses and iSCSI logins are permanent.
      - If the storage comes up later than a node, a resource fails to start there, and by default isn't tried on that node again. Let failures expire, as with `pcs resource defaults update failure-timeout=20s`, and the cluster retries.
  - ko: |
      ### 롤링 유지보수

      계획된 작업에서도 같은 계산이 필요합니다. 세 노드 중에서는 한 번에 하나만 뺄 수 있습니다. 노드마다 다음 순서를 따르고, 서비스를 실행하는 노드를 마지막에 작업하면 서비스를 한 번만 옮겨도 됩니다.

      | 단계 | 명령 |
      |---|---|
      | 다른 노드가 넘겨받을 수 있는지 확인 | `pcs status`, `pcs constraint`. 남아 있는 금지는 `pcs resource clear`로 제거 |
      | 노드 비우기 | `pcs node standby --wait` |
      | 업데이트와 재부팅 | `dnf update`, `reboot` |
      | 다시 합류 | 부팅할 때 시작되지 않는다면 `pcs cluster start --wait` |
      | 복귀 | `pcs node unstandby` |
    en: |
      ### Rolling maintenance

      Planned work needs the same arithmetic. Of three nodes, you can spare one at a time. Take each through these steps. If the active node comes last, the service needs to move only once.

      | Step | Command |
      |---|---|
      | Check that the others can take over | `pcs status`, `pcs constraint`. Remove a leftover ban with `pcs resource clear` |
      | Empty the node | `pcs node standby --wait` |
      | Update and reboot it | `dnf update`, `reboot` |
      | Have it rejoin | `pcs cluster start --wait`, unless it starts at boot |
      | Return it to service | `pcs node unstandby` |
  - figure: second-node
  - ko: |
      스탠바이 노드는 투표하지만 Corosync가 실행되지 않는 노드는 투표하지 않습니다. 앞 노드가 합류하기 전에 다음 노드를 재부팅하면 남은 노드가 쿼럼을 잃고 서비스를 중지합니다. `pcs cluster stop`은 이런 경우에 거부하지만 `reboot`는 검사하지 않습니다.

      클러스터 속성 `shutdown-lock`이 `true`이면 정상 종료한 노드의 리소스는 옮겨 가지 않고 그 노드가 돌아오기를 기다립니다. 기본값은 `false`입니다.
    en: |
      A node in standby votes, but one on which Corosync isn't running doesn't. If you reboot the next node before this one has rejoined, the remaining node loses quorum and stops the service. `pcs cluster stop` refuses in that situation. `reboot` doesn't check.

      If the cluster property `shutdown-lock` is `true`, the resources of a node that was shut down cleanly wait for its return instead of moving. The default is `false`.
mistakes:
  ko: |
    - **ping에 응답이 없다는 이유로 confirm하는 것.** 네트워크만 끊긴 노드도 응답하지 않습니다.
    - **`wait_for_all`을 영구히 끄는 것.** `two_node`에서는 고립된 채 부팅한 노드가 쿼럼을 얻어 정상인 노드를 펜싱하려 합니다.
    - **앞 노드가 합류하기 전에 다음 노드를 재부팅하는 것.** 3노드 클러스터는 쿼럼을 잃습니다.
  en: |
    - **Confirming a node because it doesn't answer pings.** Nor does one that has only lost its network.
    - **Turning `wait_for_all` off for good.** With `two_node`, a node that boots in isolation then has quorum, and tries to fence the healthy one.
    - **Rebooting the next node before the last has rejoined.** A three-node cluster loses quorum.
summary:
  ko: |
    - 먼저 전원을 차단하고 그다음에 confirm합니다.
    - `pcs quorum unblock`에는 confirm이 포함되어 있습니다.
    - 유지보수는 한 번에 한 노드씩 하고, 온라인이 된 것을 확인한 뒤에 넘어갑니다.
  en: |
    - Cut the power first, and confirm afterwards.
    - `pcs quorum unblock` includes a confirmation.
    - Maintain one node at a time, and go on only when it is online again.
explainers:
  - id: second-node
    title: {ko: 두 번째 노드를 뺄 때, en: Taking out a second node}
    after: web
    story:
      ko: 앞 노드의 작업이 끝나기 전에 다음 노드로 넘어가 보십시오. web은 node1에서 실행 중입니다. node3을 어떤 상태로 둘지 고르면 node2가 종료됩니다.
      en: Try going on to the next node before the last one is finished. web runs on node1. Choose the state in which you leave node3, and then node2 is shut down.
    knob: {ko: node3, en: node3}
    stops:
      - {value: pcs node standby, label: {ko: 스탠바이, en: Standby}}
      - {value: systemctl stop pacemaker, label: {ko: Pacemaker 중지, en: Pacemaker stopped}}
      - {value: pcs cluster stop, label: {ko: 클러스터 중지, en: Cluster stopped}}
    draws: [majority]
    play: |
      node3# {{knob}}
      host# virsh shutdown node2
      wait# 7
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: pcs node standby
        gives: node1
        because:
          ko: 스탠바이 노드도 투표하므로 세 표 중 두 표가 남습니다.
          en: A node in standby still votes, so two of three votes remain.
      - value: pcs cluster stop
        gives: ""
        because:
          ko: node3은 켜져 있지만 투표하지 않습니다. node1이 쿼럼을 잃고 web을 중지합니다.
          en: node3 is up, but doesn't vote. node1 loses quorum and stops web.
      - value: systemctl stop pacemaker
        gives: node1
        because:
          ko: 투표하는 것은 Corosync이고, node3의 Corosync는 계속 실행됩니다.
          en: The vote is Corosync's, and Corosync is still running on node3.
questions:
  - id: outages-unblock
    prepare: |
      node2# pcs cluster stop --all
      host# virsh destroy node1; systemctl stop sshd
      node2# pcs cluster start; sleep 25
    task:
      ko: node1이 꺼져 있음을 직접 확인했습니다. 펜스 장치는 쓸 수 없고 node2는 혼자 시작했습니다. 설정을 바꾸지 말고 node2에서 web을 시작하십시오. 확인 질문에는 답할 수 없습니다.
      en: You have seen for yourself that node1 is off. The fence device is out of reach, and node2 has started alone. Get web started on node2 without changing the configuration. You can't answer a prompt here.
    machine: node2
    solution: pcs quorum unblock --force
    wrong: pcs stonith confirm node1 --force
    check: |
      wait# 20
      node2# corosync-quorumtool | grep -E 'Flags:.*Quorate'
      node2# pcs resource status | grep 'website.*Started node2'
      node2# ! pcs property | grep -E 'stonith-enabled: false|startup-fencing: false|no-quorum-policy'
    because:
      ko: node2가 기다림을 멈추고 쿼럼을 얻었으며 node1은 펜싱된 것으로 처리되었습니다. confirm만으로는 쿼럼이 생기지 않습니다.
      en: node2 stopped waiting and gained quorum, and node1 counts as fenced. A confirmation alone gives no quorum.
  - id: outages-refused
    after: web
    prepare: |
      node3# pcs cluster stop
    show: node2# pcs status | grep -E 'Online|OFFLINE'; pcs cluster stop
    ask:
      ko: 롤링 유지보수 중에 node3을 재부팅했고 이제 node2 차례입니다. 어떻게 해야 합니까?
      en: During rolling maintenance you have rebooted node3, and node2 is next. What do you do?
    choices:
      - ko: node3에서 클러스터를 시작하고 온라인이 될 때까지 기다립니다.
        en: Start the cluster on node3, and wait until it is online.
      - ko: node2에는 리소스가 없으므로 `--force`를 붙입니다.
        en: Add `--force`, since node2 runs no resources.
      - ko: 먼저 node2를 스탠바이로 바꾼 다음 중지합니다.
        en: Put node2 in standby first, and then stop it.
    evidence:
      at: OFFLINE
      ko: node3이 아직 합류하지 않았습니다. node2까지 빠지면 node1은 한 표만 남아 서비스를 중지합니다.
      en: node3 hasn't rejoined. Without node2, node1 would have one vote, and would stop the service.
