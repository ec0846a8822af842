after: rack
text:
  - ko: |
      하나뿐인 펜스 장치가 노드와 함께 멈출 수도 있습니다. 서버의 BMC는 그 서버의 전원 공급 장치에서 전원을 받습니다. 서버가 전원을 완전히 잃으면 BMC도 응답하지 않으므로 펜싱이 실패하고, 노드는 `UNCLEAN`으로 남으며, 그 노드의 리소스는 복구되지 않습니다.

      ### 펜싱 레벨

      **펜싱 레벨**(fencing level)은 노드마다 시도할 방법의 순서를 정합니다. 규칙은 두 가지입니다. 레벨은 하나가 성공할 때까지 낮은 번호부터 시도합니다. 한 레벨은 그 안의 장치가 모두 성공해야 성공입니다.
    en: |
      A node's only fence device can fail together with the node. A server's BMC draws its power from that server's supplies. When the server loses all power, the BMC doesn't answer either. Fencing fails, the node stays `UNCLEAN`, and its resources aren't recovered.

      ### Fencing levels

      **Fencing levels** give each node an ordered list of methods. There are two rules. Levels are tried in ascending order until one succeeds. A level succeeds only if all its devices do.
  - diagram:
      ko: BMC가 실패하면 두 PDU가 함께 전원을 차단합니다.
      en: If the BMC fails, both PDUs cut the power together.
    rows:
      - - {id: a, text: {ko: "레벨 1\nBMC", en: "Level 1\nBMC"}, tone: bad}
        - {id: b, text: {ko: "레벨 2\nPDU A와 PDU B", en: "Level 2\nPDU A and PDU B"}, tone: good}
        - {id: c, text: {ko: "복구\n리소스 시작", en: "Recovery\nresources start"}}
    links:
      - {from: a, to: b}
      - {from: b, to: c}
  - ko: |
      이 장의 두 서버는 전원 공급 장치가 두 개씩이고, 콘센트를 원격으로 끌 수 있는 전원 분배 장치(PDU) 두 대에 하나씩 꽂혀 있습니다. BMC의 펜스 장치는 이미 있습니다. PDU는 노드 이름 대신 콘센트 번호를 쓰므로 `pcmk_host_map`이 필요합니다.
    en: |
      The two servers of this chapter have two power supplies each, one on each of two switched power distribution units (PDUs). The BMCs already have fence devices. A PDU knows outlet numbers instead of node names, so it needs `pcmk_host_map`.
  - type: |
      node1# fence_apc --ip=10.0.0.21 --username=apc --password=apc --action=list
      node1# pcs stonith create pdu-a fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map='node1:1;node2:2'
      node1# pcs stonith create pdu-b fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map='node1:1;node2:2'
      node1# for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; pcs stonith level add 2 $n pdu-a pdu-b; done
  - show: node1# pcs stonith level
    notes:
      - at: Level 1
        ko: 레벨이 있는 노드는 레벨에 적힌 장치로만 펜싱됩니다.
        en: A node that has levels is fenced only with the devices that they name.
      - at: Level 2
        ko: 한 레벨에 장치가 여럿이면 모두 끈 다음에 모두 켭니다. 서버는 두 전원을 동시에 잃습니다.
        en: With several devices on a level, all are turned off before any is turned on. The server loses both supplies at once.
  - ko: |
      Pacemaker는 장치의 보고를 그대로 믿습니다. PDU 하나만 있는 레벨은 서버가 다른 쪽 전원으로 계속 동작해도 성공을 보고하며, 그 결과 스플릿 브레인이 생길 수 있습니다. 잘못 만든 레벨은 `pcs stonith level delete`나 `pcs stonith level clear`로 지웁니다.

      다음 레벨은 앞 레벨이 실패한 뒤에야 시작됩니다. 응답 없는 BMC를 기다리는 시간은 그 장치의 `pcmk_reboot_timeout`으로 줄일 수 있습니다.

      ### 우선순위에 따른 지연

      2노드 클러스터에서 `pcmk_delay_base`는 정해진 노드가 펜스 레이스에서 이기게 합니다. 중요한 서비스가 다른 노드로 옮겨져도 지연은 따라가지 않습니다.

      클러스터 속성 `priority-fencing-delay`는 서비스를 따라갑니다. 노드마다 실행 중인 리소스의 메타 속성 `priority`를 합산하고, 합이 더 큰 노드를 펜싱할 때만 기다립니다. 기본값은 모두 0이므로 두 가지를 다 설정해야 합니다.
    en: |
      Pacemaker believes what a device reports. A level with only one of the PDUs reports success while the server keeps running on its other supply, and the result can be split brain. Remove a wrong level with `pcs stonith level delete`, or all with `pcs stonith level clear`.

      A level begins only after the previous one has failed. A device's `pcmk_reboot_timeout` shortens the wait for a BMC that doesn't answer.

      ### A delay by priority

      In a two-node cluster, `pcmk_delay_base` lets one fixed node win the fence race. When the important service moves to the other node, the delay stays behind.

      The cluster property `priority-fencing-delay` follows the service. Pacemaker adds up the meta attribute `priority` of the resources on each node, and waits only before it fences the node with the larger sum. Both default to 0, so you need to set both.
  - type: |
      node1# pcs resource meta web priority=10
      node1# pcs property set priority-fencing-delay=15s
      node1# pcs stonith update bmc-node1 pcmk_delay_base=
  - ko: |
      장치 자체의 지연은 이와 별도로 적용됩니다. 제거하거나 훨씬 짧게 두어야 결과가 뒤집히지 않습니다. 또한 클러스터는 단절과 장애를 구별하지 못하므로 우선순위가 높은 노드가 정말 죽었을 때의 복구도 그만큼 늦어집니다.
    en: |
      A device's own delay still applies, so remove it or keep it much shorter, or it can reverse the result. And since the cluster can't tell a split from a crash, recovery is also that much later when the node with the higher priority really dies.
  - figure: priority-race
mistakes:
  ko: |
    - **PDU마다 레벨을 따로 만드는 것.** 첫 PDU가 성공을 보고해도 서버는 계속 동작합니다.
    - **BMC와 PDU를 한 레벨에 넣는 것.** BMC가 실패하면 그 레벨 전체가 실패합니다.
    - **모든 리소스에 같은 우선순위를 주는 것.** 중요한 리소스가 아니라 리소스가 많은 노드가 이깁니다.
  en: |
    - **Giving each PDU a level of its own.** The first reports success, and the server keeps running.
    - **Putting the BMC and the PDUs on one level.** When the BMC fails, the whole level fails.
    - **Giving every resource the same priority.** The node with more resources wins, not the one with the important resource.
summary:
  ko: |
    - 레벨 중 하나만 성공하면 되고, 레벨 안의 장치는 모두 성공해야 합니다.
    - BMC는 서버와 전원 공급 장치를 함께 쓰므로 두 번째 방법이 필요합니다.
    - `priority-fencing-delay`는 중요한 리소스가 있는 노드를 보호합니다.
  en: |
    - One level must succeed, and within it every device.
    - A BMC shares its server's power supplies, so it needs a second method behind it.
    - `priority-fencing-delay` protects the node that runs the important resources.
explainers:
  - id: priority-race
    title: {ko: 두 가지 지연, en: Two delays}
    after: rack
    story:
      ko: 우선순위가 10인 web이 node2에서 실행됩니다. node1을 펜싱하는 장치에는 고정된 지연 5초가 있습니다. 두 노드 사이의 링크가 끊어집니다.
      en: web has priority 10 and runs on node2. The device that fences node1 has a fixed delay of 5 seconds. The link between the nodes is cut.
    knob: {ko: 우선순위 지연, en: Priority delay}
    control: slider
    stops:
      - {value: "0s", label: {ko: 0초, en: 0 s}}
      - {value: "1s", label: {ko: 1초, en: 1 s}}
      - {value: "3s", label: {ko: 3초, en: 3 s}}
      - {value: "4s", label: {ko: 4초, en: 4 s}}
      - {value: "8s", label: {ko: 8초, en: 8 s}}
      - {value: "10s", label: {ko: 10초, en: 10 s}}
      - {value: "15s", label: {ko: 15초, en: 15 s}}
    draws: [race, priority, lanes]
    prepare: |
      node1# pcs resource meta web priority=10; pcs resource move web node2; pcs property set stonith-action=off
      node1# pcs property set priority-fencing-delay={{knob}}
    play: |
      split# node1
      wait# 14
    question:
      ko: 어느 노드가 펜싱됩니까?
      en: Which node is fenced?
    gauge: {kind: fenced, nodes: 2}
    settings:
      - value: 0s
        gives: node2
        because:
          ko: 우선순위만으로는 달라지는 것이 없습니다. 고정된 지연이 node1을 보호합니다.
          en: A priority alone changes nothing. The fixed delay protects node1.
      - value: 15s
        gives: node1
        because:
          ko: node1은 15초를, node2는 5초만 기다리므로 node2가 먼저 펜싱합니다.
          en: node1 waits for 15 seconds and node2 for only 5, so node2 fences first.
      - value: 1s
        gives: node2
        because:
          ko: 우선순위에 따른 지연이 node1의 고정된 지연보다 짧습니다.
          en: The delay by priority is shorter than node1's fixed delay.
questions:
  - id: fence-levels-second
    prepare: |
      node1# for pdu in a:21 b:22; do pcs stonith create pdu-${pdu%:*} fence_apc ip=10.0.0.${pdu#*:} username=apc password=apc pcmk_host_map='node1:1;node2:2'; done
      node1# pcs stonith level add 1 node2 bmc-node2
    task:
      ko: node2의 레벨 1은 BMC입니다. BMC가 실패하면 `pdu-a`와 `pdu-b`로 node2의 두 전원을 차단하게 하십시오.
      en: Level 1 of node2 is its BMC. If that fails, `pdu-a` and `pdu-b` are to cut both of its power supplies. Configure this.
    machine: node1
    solution: pcs stonith level add 2 node2 pdu-a pdu-b
    wrong: pcs stonith level add 2 node2 pdu-a; pcs stonith level add 3 node2 pdu-b
    check: |
      node1# pcs stonith update bmc-node2 password=wrong; pcs stonith fence node2
      node1# ! ping -c1 -W1 node2
    because:
      ko: BMC에 로그인하지 못하자 두 콘센트가 함께 꺼졌고 node2가 실제로 전원을 잃었습니다.
      en: When the login to the BMC failed, both outlets were turned off together, and node2 really lost its power.
  - id: fence-levels-survived
    prepare: |
      node1# pcs stonith create pdu-a fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map='node1:1;node2:2'
      node1# pcs stonith create pdu-b fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map='node1:1;node2:2'
      node1# pcs stonith level add 1 node2 pdu-a; pcs stonith level add 2 node2 pdu-b
    show: node1# pcs stonith level; pcs stonith fence node2 2>&1; ping -c1 node2 | grep transmitted
    ask:
      ko: 펜싱은 성공했다는데 node2가 여전히 응답합니다. 이유는 무엇입니까?
      en: Fencing is reported as successful, yet node2 still answers. Why?
    choices:
      - ko: 레벨 1이 전원 두 개 중 하나만 끄고 성공했으므로 레벨 2는 시도되지 않았습니다.
        en: Level 1 succeeded after cutting one of two power supplies, so level 2 was never tried.
      - ko: 레벨은 높은 번호부터 시도되므로 순서가 뒤바뀌었습니다.
        en: Levels are tried from the highest number down, so they are in the wrong order.
      - ko: node2가 그사이 재부팅을 마쳤습니다.
        en: node2 has already finished rebooting.
    evidence:
      at: Level 2
      ko: 두 PDU가 서로 다른 레벨에 있습니다. 같은 레벨에 있어야 두 콘센트가 함께 꺼집니다.
      en: The PDUs are on different levels. Only on one level are both outlets off at the same time.
