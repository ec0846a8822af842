after: web
text:
  - ko: |
      응답하지 않는 노드가 여전히 공유 데이터에 쓰고 있을 수 있습니다. 그래서 Pacemaker는 그 노드를 펜싱한 다음에야 리소스를 다른 곳에서 시작합니다. 리소스 중지에 실패했을 때도 확실히 멈출 다른 방법이 없으므로 기본적으로 펜싱합니다. 펜싱이 성공하기 전에는 그 노드의 리소스가 복구되지 않으므로 펜싱이 고장 나면 페일오버도 되지 않습니다. 명령과 설정에서는 펜싱을 STONITH(shoot the other node in the head)라고 부릅니다.
    en: |
      A node that has stopped answering may still be writing to shared data. Pacemaker therefore fences it before it starts the node's resources elsewhere. By default, the same happens when a resource fails to stop, because nothing else can guarantee that it is no longer running. Until fencing succeeds, that node's resources aren't recovered, so broken fencing means no failover. Commands and settings call fencing STONITH ("shoot the other node in the head").
  - figure: reasons
  - ko: |
      ### 펜스 장치

      **펜스 장치**(fence device)는 노드의 협조 없이 그 노드를 끄거나 공유 스토리지 접근을 차단하는 장치입니다. 전원을 끄는 장치로는 서버의 관리 컨트롤러(`fence_ipmilan`), 원격 제어 전원 장치, 하이퍼바이저(`fence_virsh`) 등이 있습니다. Pacemaker는 펜스 에이전트로 장치를 제어하며, 에이전트는 모든 노드에 설치되어 있어야 합니다. 에이전트 목록은 `pcs stonith list`로, 파라미터는 `pcs stonith describe`로 봅니다.
    en: |
      ### Fence devices

      A **fence device** can turn a node off, or cut it off from shared storage, without its cooperation. Power devices include a server's management controller (`fence_ipmilan`), a switched outlet and the hypervisor (`fence_virsh`). Pacemaker operates a device through a fence agent, which must be installed on every node. `pcs stonith list` shows the agents, and `pcs stonith describe` their parameters.
  - diagram:
      ko: 요청은 사라진 노드가 아니라 펜스 장치로 갑니다. 장치가 완료를 확인해 주면 복구가 시작됩니다.
      en: The request goes to the device, not to the lost node. Recovery starts after the device confirms.
    rows:
      - - {id: a, text: {ko: "node2\n쿼럼 있음", en: "node2\nhas quorum"}, tone: good}
        - {id: b, text: "node1\nUNCLEAN", tone: bad}
      - - {id: d, text: {ko: "펜스 장치\nBMC 또는 하이퍼바이저", en: "Fence device\nBMC or hypervisor"}, tone: accent}
    links:
      - {from: a, to: b, style: cut, text: {ko: 응답 없음, en: no answer}}
      - {from: a, to: d, text: {ko: 1. node1 펜싱 요청, en: 1. fence node1}}
      - {from: d, to: b, text: {ko: 2. 전원 차단, en: 2. power off}}
  - ko: |
      전원 장치에는 주소와 인증 정보, 그리고 펜싱할 수 있는 노드를 알려 주어야 합니다. 장치가 아는 이름이 노드 이름과 같으면 `pcmk_host_list`를 씁니다. 다르면 `pcmk_host_map`으로 `"node1.example.com:node1;node2.example.com:node2"`처럼 노드 이름과 장치 쪽 이름을 짝지어 줍니다.

      이 클러스터에는 `kvm` 장치가 이미 있습니다. 삭제한 뒤 직접 다시 만들어 봅니다. 클러스터 설정을 읽을 수 있는 사람은 이 암호도 볼 수 있으므로, 운영 환경에서는 이 머신들의 전원만 제어하는 계정을 씁니다.
    en: |
      A power device needs its address and credentials, and must know which nodes it can fence. Use `pcmk_host_list` if the device knows them by their node names. Otherwise use `pcmk_host_map`, which maps each node name to the device's name for it, as in `"node1.example.com:node1;node2.example.com:node2"`.

      This cluster already has a device, `kvm`. Delete it, so that you can create it yourself. Whoever can read the cluster's configuration sees this password, so in production use an account that can only switch these machines.
  - type: |
      node1# pcs stonith delete kvm; pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node1,node2,node3 --wait
  - ko: |
      실제 서버에는 BMC마다 장치를 하나씩 만듭니다. 예를 들면 `pcs stonith create bmc1 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list=node1`입니다. `lanplus=1`은 요즘의 BMC가 대부분 요구하는 IPMI 2.0을 선택합니다. 펜싱을 꺼 두었다면 모든 노드의 장치를 만든 뒤 `pcs property set stonith-enabled=true`로 켭니다.
    en: |
      Physical servers get one device for each BMC, as in `pcs stonith create bmc1 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list=node1`. `lanplus=1` selects IPMI 2.0, which most current BMCs require. If you had turned fencing off, run `pcs property set stonith-enabled=true` once every node has a device.
  - ko: |
      ### 펜싱 시험

      `pcs status`의 `Started`는 장치가 마지막 검사를 통과했다는 뜻일 뿐입니다. 에이전트를 수동으로 실행해 인증 정보와 머신 이름을 점검하고, 틀린 값은 `pcs stonith update`로 고칩니다. 에이전트의 `--ip`, `--username`, `--password`, `--action`은 `-a`, `-l`, `-p`, `-o`로 줄여 쓸 수 있고, `stonith_admin --list node2`는 node2를 펜싱할 수 있는 장치를 보여 줍니다. 그런 다음 노드마다 한 번씩 실제로 펜싱해 봅니다. 펜싱은 종료 절차 없이 전원을 끊으므로, 운영 환경에서는 먼저 그 노드를 스탠바이로 전환합니다.
    en: |
      ### Test it

      `Started` in `pcs status` proves only that the device passed its last check. Run the agent by hand to check the credentials and the machine's name, and correct mistakes with `pcs stonith update`. The agent's `--ip`, `--username`, `--password` and `--action` have the short forms `-a`, `-l`, `-p` and `-o`, and `stonith_admin --list node2` names the devices that can fence node2. Then really fence each node once. That cuts its power without a shutdown, so in production put the node in standby first.
  - type: |
      node1# fence_virsh --ip=192.168.122.1 --username=root --password=centos --plug=node2 --action=status
      node1# pcs stonith update kvm password=centos; pcs stonith fence node2
  - show: node1# pcs stonith history
    notes:
      - at: reboot of node2
        ko: 기본 동작은 재부팅입니다. `delegate`는 장치를 제어한 노드이고 `origin`은 펜싱을 요청한 노드입니다.
        en: The default action is a reboot. `delegate` is the node that operated the device, and `origin` the node that asked for it.
  - ko: |
      이 클러스터는 부팅할 때 자동으로 시작하지 않으므로 node2를 직접 합류시킵니다.
    en: |
      This cluster isn't enabled at boot, so bring node2 back yourself.
  - type: |
      node1# sleep 40; pcs cluster start node2 --wait
  - ko: |
      펜싱이 계속 실패할 때는 `pcs stonith confirm 노드`로 그 노드가 꺼졌다고 알려 줄 수 있습니다. 클러스터는 확인 없이 그대로 믿으므로 반드시 직접 전원을 끊은 뒤에만 사용합니다.

      ### 펜스 레이스

      `two_node`를 켠 클러스터의 링크가 끊기면 두 노드 모두 쿼럼을 가진 채 서로를 펜싱하려 합니다. 이를 **펜스 레이스**(fence race)라고 하며 둘 다 꺼질 수도 있습니다. 노드마다 장치를 하나씩 만들고, 살아남아야 할 노드를 대상으로 하는 장치에 `pcmk_delay_base=5s`를 설정합니다.
    en: |
      If fencing keeps failing, `pcs stonith confirm NODE` tells the cluster that a node is off. The cluster believes you without checking, so use it only after you have cut the power yourself.

      ### The fence race

      When the link of a cluster with `two_node` fails, both nodes have quorum and try to fence each other. In this **fence race**, both may lose power. Create one device per node, and set `pcmk_delay_base=5s` on the device that targets the node that should survive.
  - figure: race
  - question: stonith-delay
  - ko: |
      ### SBD를 이용한 자체 펜싱

      전원 장치가 없으면 노드가 스스로를 펜싱하게 할 수 있습니다. **워치독**(watchdog)은 소프트웨어가 계속 갱신하지 않으면 머신을 리셋하는 타이머입니다. 공유 디스크를 쓰지 않는 SBD 데몬은 노드가 쿼럼을 잃거나 멈추면 갱신을 중단합니다. 다른 노드는 `stonith-watchdog-timeout`이 지나면 그 노드가 리셋되었다고 간주합니다. 이 값은 보통 SBD 자체 타임아웃(5초)의 두 배로 잡습니다. 쿼럼에 의존하는 방식이므로 2노드에서는 타이브레이커나 쿼럼 장치, 또는 SBD용 공유 디스크가 더 필요합니다. SBD를 켜려면 클러스터를 재시작해야 합니다. 클러스터는 리셋되었는지 확인하지 않으므로, 실제 노드에서는 SBD를 켜기 전에 그 노드의 클러스터를 중지하고 `pcs stonith sbd watchdog test`로 리셋되는지 시험하십시오.
    en: |
      ### Self-fencing with SBD

      Without a power device, a node can fence itself. A **watchdog** is a timer that resets the machine unless software keeps restarting it. Without a shared disk, the SBD daemon stops doing so when its node loses quorum or hangs. After `stonith-watchdog-timeout`, typically twice SBD's own timeout of five seconds, the other nodes assume that the node has reset. This relies on quorum, so two nodes also need a tie-breaker, a quorum device or a shared SBD disk. Enabling SBD requires a cluster restart. The cluster never checks that the reset happened, so before you enable SBD on a real node, stop the cluster there and let `pcs stonith sbd watchdog test` reset it.
  - type: |
      node1-3# dnf -y --enablerepo=highavailability install sbd
      node1# pcs cluster stop --all; pcs stonith sbd enable; pcs cluster start --all --wait
      node1# pcs property set stonith-watchdog-timeout=10; pcs stonith sbd status
  - slides:
      ko: 슬라이드는 서버마다 `fence_ipmilan` 장치를 하나씩 설정합니다. 이 머신들에는 기본적으로 BMC가 없어 여기서는 `fence_virsh`를 씁니다. BMC를 추가하는 방법은 IPMI 장에 있습니다.
      en: The slides configure `fence_ipmilan`, with one device per server. These machines have no BMC by default, so this chapter uses `fence_virsh`. The chapter on IPMI shows how to add one.
mistakes:
  ko: |
    - **장치의 암호만 바꾸고 클러스터 설정에는 반영하지 않는 것.** 다음 페일오버가 `UNCLEAN` 상태에서 멈춥니다.
    - **엉뚱한 장치에 지연을 주는 것.** 지연은 그 장치가 끄는 대상 노드를 보호합니다.
    - **고치지 않고 confirm부터 하는 것.** 그 노드가 리소스를 계속 실행하고 있었다면 스플릿 브레인을 직접 일으킨 것입니다.
  en: |
    - **Changing the device's password but not the cluster's copy.** The next failover hangs with the node `UNCLEAN`.
    - **Delaying the wrong device.** A delay protects the node that the device turns off.
    - **Confirming instead of repairing.** If the node was still running its resources, you have just caused split brain.
summary:
  ko: |
    - 모든 노드에는 실제로 시험해 본 펜스 장치가 있어야 합니다.
    - 2노드 클러스터에서는 지연으로 펜스 레이스의 승자를 정합니다.
    - SBD는 전원 장치 대신 워치독으로 펜싱합니다.
  en: |
    - Every node must be covered by a fence device that you have tested.
    - In a two-node cluster, a delay decides the fence race.
    - SBD fences with a watchdog instead of a power device.
explainers:
  - id: reasons
    title: {ko: 어떤 경우에 펜싱될까, en: What gets a node fenced?}
    after: web
    story:
      ko: 3노드 클러스터의 node1에서 web이 실행 중입니다.
      en: node1 runs web in a three-node cluster.
    knob: {ko: node1의 변화, en: node1}
    stops:
      - {value: "pcs cluster stop", label: {ko: "정상 종료", en: "leaves"}}
      - {value: "pkill -9 corosync", label: {ko: "Corosync 죽음", en: "loses Corosync"}}
      - {value: "ip link set eth1 down", label: {ko: "연결 끊김", en: "is cut off"}}
    draws: [lanes]
    play: |
      node1# {{knob}}
      wait# 30
    question:
      ko: 어느 노드가 펜싱됩니까?
      en: Which nodes are fenced?
    gauge: {kind: fenced, nodes: 3}
    settings:
      - value: pcs cluster stop
        gives: ""
        because:
          ko: node1이 리소스를 중지하고 떠난다고 알렸습니다. 상태가 확실하므로 펜싱할 필요가 없습니다.
          en: node1 stopped its resources and announced that it was leaving. Its state is known, so no fencing is needed.
      - value: pkill -9 corosync
        gives: node1
        because:
          ko: node1이 예고 없이 사라졌고 web이 그곳에서 계속 실행 중일 수 있습니다.
          en: node1 disappeared without notice, and web may still be running there.
      - value: ip link set eth1 down
        gives: node1
        because:
          ko: 양쪽 모두 상대를 잃지만 쿼럼이 있는 파티션만 상대를 펜싱합니다.
          en: Each side loses contact with the other, but only the partition with quorum fences the other.
  - id: race
    title: {ko: 누가 먼저 펜싱할까, en: Who fences first?}
    after: pair
    story:
      ko: 링크가 끊기면 node1과 node2가 서로를 끄려 합니다. node2가 쓰는 장치인 kill-node1에 지연을 주고 누가 살아남는지 보십시오.
      en: After the cut, node1 and node2 each try to turn the other off. Add a delay to kill-node1, the device that node2 uses, and watch who survives.
    knob: {ko: node2의 대기, en: node2 waits}
    control: slider
    stops:
      - {value: "0s", label: {ko: 0초, en: 0 s}}
      - {value: "1s", label: {ko: 1초, en: 1 s}}
      - {value: "2s", label: {ko: 2초, en: 2 s}}
      - {value: "3s", label: {ko: 3초, en: 3 s}}
      - {value: "5s", label: {ko: 5초, en: 5 s}}
      - {value: "10s", label: {ko: 10초, en: 10 s}}
    draws: [race, lanes]
    prepare: |
      node1# pcs property set stonith-action=off; pcs cluster config update totem token=1000
      node1# pcs stonith update kill-node1 pcmk_delay_base={{knob}}
    play: |
      wait# 0.5
      split# node1
      wait# 6
    question:
      ko: 어느 노드가 살아남습니까?
      en: Which nodes survive?
    gauge: {kind: quorate, nodes: 2}
    settings:
      - value: 0s
        gives: node2
        because:
          ko: 지연이 없으면 빠른 쪽이 이깁니다. 여기서는 이미 DC인 node2가 DC부터 선출해야 하는 node1보다 앞섭니다.
          en: Without a delay, the faster node wins. Here node2 is already the DC, while node1 must first elect itself.
      - value: 1s
        gives: ""
        because:
          ko: 어느 쪽도 꺼지기 전에 두 요청이 모두 하이퍼바이저에 도착해 둘 다 꺼집니다. 지연은 펜싱이 끝나고도 남을 만큼 길어야 합니다.
          en: Both requests reach the hypervisor before either node is off, so both go down. A delay must be long enough for the other node to finish.
      - value: 10s
        gives: node1
        because:
          ko: 더 기다려도 승자는 같습니다. 다만 node1이 정말 죽었을 때도 node2는 10초를 기다린 뒤에야 펜싱하고 넘겨받습니다.
          en: The winner is the same. But when node1 really dies, node2 also waits ten seconds before it fences and takes over.
      - value: 5s
        gives: node1
        because:
          ko: node2는 기다리는 도중에 꺼집니다. 지연은 그 장치의 대상인 node1을 보호합니다.
          en: node2 is turned off while it is still waiting. A delay protects its device's target, here node1.
questions:
  - id: stonith-delay
    after: pair
    task:
      ko: 이 2노드 클러스터에서 `kill-node1`은 node1을, `kill-node2`는 node2를 펜싱합니다. 펜스 레이스에서 node2가 이기게 하십시오.
      en: In this two-node cluster, `kill-node1` fences node1 and `kill-node2` fences node2. Make sure that node2 wins a fence race.
    machine: node1
    solution: pcs stonith update kill-node2 pcmk_delay_base=5s
    wrong: pcs stonith update kill-node1 pcmk_delay_base=5s
    check: |
      node2# pcs stonith config kill-node2 | grep -E '(pcmk_delay_base|delay)=(.*:)?[1-9]'
      split# node1
      wait# 15
      node2# pcs stonith history | grep 'node1 successful'
    because:
      ko: 링크가 끊기자 node2를 끄는 장치가 기다리는 사이에 node2가 먼저 node1을 펜싱했습니다.
      en: When the link was cut, the device that targets node2 waited, and node2 fenced node1 first.
  - id: stonith-uncovered
    prepare: |
      node1# pcs stonith update kvm pcmk_host_list=node2,node3; sleep 5
      host# virsh destroy node1
      wait# 40
    show: node2# pcs status | grep -E 'Node node1|kvm'; pcs stonith config kvm | grep =
    ask:
      ko: node1의 펜싱이 실패하는 이유는 무엇입니까?
      en: Why does fencing node1 fail?
    choices:
      - ko: node1을 대상으로 하는 펜스 장치가 없습니다.
        en: No fence device covers node1.
      - ko: 펜스 장치의 암호가 틀렸습니다.
        en: The fence device's password is wrong.
      - ko: 이미 꺼진 노드는 펜싱할 수 없습니다.
        en: A node that is already off cannot be fenced.
    evidence:
      at: pcmk_host_list
      ko: 장치는 `Started`이므로 로그인은 됩니다. 그러나 목록에 node1이 없습니다.
      en: The device is `Started`, so its login works. But node1 is not in its list.
  - id: stonith-winner
    after: pair
    prepare: |
      node1# pcs stonith update kill-node2 pcmk_delay_base=10s
    show: node1# pcs stonith config | grep -E 'Resource|pcmk'
    ask:
      ko: 두 노드 사이의 링크가 끊기면 어느 노드가 살아남습니까?
      en: The link between the two nodes fails. Which node survives?
    choices:
      - ko: node2
        en: node2
      - ko: node1
        en: node1
      - ko: 둘 다 꺼집니다.
        en: "Neither: both are turned off."
    evidence:
      at: pcmk_delay_base
      ko: node2를 끄는 장치가 10초를 기다리는 동안 node2가 node1을 먼저 펜싱합니다.
      en: While the device that turns node2 off waits ten seconds, node2 fences node1.
