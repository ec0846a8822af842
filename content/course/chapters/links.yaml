after: rack
text:
  - ko: |
      노드에는 두 종류의 연결이 필요합니다. 하나는 다른 노드와의 연결이고 하나는 클라이언트와의 연결입니다. 클러스터가 기본으로 감시하는 것은 앞의 것뿐입니다.

      ### 두 번째 링크

      Corosync의 링크가 하나뿐이면 케이블 하나의 장애로 멀쩡한 노드가 펜싱될 수 있습니다. 링크는 여덟 개까지 둘 수 있고, 하나라도 동작하면 노드는 멤버로 남습니다. 함께 끊어지지 않도록 링크마다 다른 인터페이스와 스위치를 씁니다.
    en: |
      A node needs two kinds of connection: to the other nodes, and to its clients. By default, the cluster watches only the first.

      ### A second link

      With one Corosync link, one broken cable can get a healthy node fenced. Corosync can have up to eight links, and a node remains a member while any of them works. Give each its own interface and its own switch, so that they don't fail together.
  - diagram:
      ko: 링크 0이 끊어져도 링크 1이 멤버십을 유지합니다.
      en: Link 0 is cut, and link 1 keeps the membership.
    rows:
      - - {id: a, text: "node1 eth1\n192.168.90.110", tone: warn}
        - {id: b, text: "node2 eth1\n192.168.90.120", tone: warn}
      - - {id: c, text: "node1 eth2\n10.0.0.110", tone: good}
        - {id: d, text: "node2 eth2\n10.0.0.120", tone: good}
    links:
      - {from: a, to: b, style: cut}
      - {from: c, to: d, style: both}
  - ko: |
      먼저 노드마다 고정 주소가 있어야 합니다. 새 인터페이스라면 `nmcli con add type ethernet ifname eth2 ipv4.method manual ipv4.addresses ADDRESS/24`로 연결 프로필을 만듭니다. 이 장의 노드는 `eth2`에 이미 주소가 있습니다. 링크는 클러스터가 실행 중일 때도 추가할 수 있습니다.

      여기서는 편의상 펜스 장치가 있는 네트워크를 씁니다. 실제 환경에서는 피하는 것이 좋습니다. 두 링크가 모두 끊어졌을 때 펜스 장치에도 닿지 못할 수 있기 때문입니다.
    en: |
      Each node first needs a static address. For a new interface, create a profile with `nmcli con add type ethernet ifname eth2 ipv4.method manual ipv4.addresses ADDRESS/24`. The nodes of this chapter already have an address on `eth2`. A link can be added while the cluster runs.

      For brevity, this uses the network of the fence devices. Avoid that in production: when both links are down, the devices may be unreachable too.
  - type: |
      node1# pcs cluster link add node1=10.0.0.110 node2=10.0.0.120; sleep 5
  - show: node1# corosync-cfgtool -s
    notes:
      - at: LINK ID 1
        ko: 링크의 상태는 여기에 나타납니다. `pcs status`는 링크 하나가 끊어져도 알려 주지 않습니다.
        en: This is where a link's state shows. `pcs status` says nothing when one link fails.
  - ko: |
      두 번째 링크는 펜싱을 대신하지 못합니다. 멈춘 노드는 모든 링크에서 응답하지 않습니다. 오히려 새로운 문제도 생깁니다. 클라이언트 쪽 케이블이 뽑힌 노드가 이제는 멤버로 남아, 아무도 접속할 수 없는 서비스를 계속 실행합니다.

      ### 업링크 감시

      `ocf:pacemaker:ping`은 `host_list` 중 응답한 호스트의 수에 `multiplier`를 곱해 노드 속성 `pingd`에 기록합니다. 클론으로 만들어 모든 노드에서 실행합니다. 대상은 게이트웨이처럼 클라이언트와 같은 경로에 있는 주소로 정합니다. `dampen`을 모니터 주기보다 길게 두면 클러스터가 반응하기 전에 모든 노드가 새 값을 보고할 시간이 생깁니다.
    en: |
      A second link doesn't replace fencing: a node that hangs is silent on all links. It even adds a problem. A node whose cable to the clients is pulled now remains a member, and keeps running a service that nobody can reach.

      ### Watch the uplink

      `ocf:pacemaker:ping` writes the number of hosts in `host_list` that answer, times `multiplier`, into the node attribute `pingd`. Clone it, so that every node runs it. Ping an address on the clients' path, such as the gateway. With `dampen` longer than the monitor's interval, every node has time to report a change before the cluster acts on it.
  - type: |
      node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 multiplier=1000 dampen=15s op monitor interval=10s clone; sleep 20
  - show: node1# crm_mon -1A | sed -n '/Node Attributes/,$p'
    notes:
      - at: pingd
        ko: 호스트 하나가 응답하여 1000입니다. 응답이 없으면 0이 됩니다.
        en: One host answers, which makes 1000. Without an answer it is 0.
  - ko: |
      속성만으로는 아무것도 옮겨지지 않습니다. **규칙**(rule)을 가진 위치 제약 조건이 조건에 맞는 노드에 점수를 줍니다. 방법은 두 가지입니다.

      | 규칙 | 한 노드만 끊어지면 | 모든 노드가 끊어지면 |
      |---|---|---|
      | `score=-INFINITY not_defined pingd or pingd lt 1` | 옮겨집니다 | 중지됩니다 |
      | `score-attribute=pingd defined pingd` | `pingd`가 스티키니스보다 크면 옮겨집니다 | 제자리에서 계속 실행됩니다 |

      첫 번째 규칙에서는 게이트웨이가 ping에 응답하지 않는 것만으로 서비스가 중단됩니다. 두 번째 규칙은 속성값을 노드의 점수에 더합니다. 그룹의 스티키니스는 멤버들의 합이므로 `multiplier`를 그보다 크게 잡습니다.
    en: |
      The attribute moves nothing by itself. A location constraint with a **rule** gives a score to the nodes that meet a condition. There are two ways to write it.

      | Rule | If one node is cut off | If all are |
      |---|---|---|
      | `score=-INFINITY not_defined pingd or pingd lt 1` | it moves | it stops |
      | `score-attribute=pingd defined pingd` | it moves if `pingd` exceeds its stickiness | it keeps running where it is |

      With the first rule, a gateway that merely ignores pings stops your service. The second adds the attribute's value to each node's score. A group's stickiness is the sum of its members', so choose a larger `multiplier`.
  - figure: uplink
  - ko: |
      이 장의 클러스터에도 두 번째 규칙을 추가합니다.
    en: |
      Add the second rule to this chapter's cluster.
  - type: |
      node1# pcs constraint location web rule score-attribute=pingd defined pingd
  - ko: |
      ### 인터페이스 본딩

      **본드**(bond)는 같은 네트워크의 인터페이스 여러 개를 주소 하나로 묶습니다. 케이블이 끊어지면 커널이 포트를 바꾸므로 Corosync와 클라이언트가 모두 보호됩니다. `active-backup` 모드는 어떤 스위치에서도 동작하지만 `802.3ad`와 기본값인 `balance-rr`은 스위치 설정이 필요합니다. node2에 케이블을 하나 더 연결하고 주소를 본드로 옮깁니다. 프로필을 지우면 그 주소로 접속한 SSH 세션도 끊어지므로, 실제 노드에서는 콘솔에서 작업하십시오.
    en: |
      ### Bond two interfaces

      A **bond** puts several interfaces on one network behind one address. When a cable fails, the kernel changes ports, which protects both Corosync and the clients. The mode `active-backup` works with any switch; `802.3ad` and the default, `balance-rr`, need switches that are configured for them. Give node2 another cable, and move its address to a bond. On a real node, work at its console, because deleting the profile also cuts an SSH session to that address.
  - type: |
      host# virsh attach-interface node2 network internal --model virtio --live --config
      node2# pcs cluster stop; nmcli con delete eth1
      node2# nmcli con add type bond ifname bond0 bond.options mode=active-backup,miimon=100 ipv4.method manual ipv4.addresses 192.168.90.120/24
      node2# for port in eth1 eth3; do nmcli con add type ethernet ifname $port master bond0; done; pcs cluster start --wait
  - show: node2# grep -E 'Active|Polling|Interface' /proc/net/bonding/bond0
    notes:
      - at: Active
        ko: 지금 트래픽을 나르는 포트입니다.
        en: This port carries the traffic now.
      - at: Polling
        ko: "`miimon`의 값입니다. 0이고 ARP 감시도 없으면 케이블이 뽑혀도 알아채지 못합니다."
        en: This is `miimon`. With 0 and no ARP monitoring, a pulled cable goes unnoticed.
mistakes:
  ko: |
    - **두 링크를 같은 인터페이스나 스위치에 두는 것.** 장애 하나로 두 링크가 함께 끊어질 수 있습니다.
    - **ping 리소스만 만들고 규칙을 빠뜨리는 것.** 속성이 기록될 뿐 아무것도 옮겨지지 않습니다.
    - **`multiplier`를 기본값 1로 두는 것.** 두 번째 규칙에서 점수 1은 스티키니스를 이기지 못합니다.
  en: |
    - **Running both links through one interface or switch.** One failure can cut both.
    - **Creating the ping resource without a rule.** The attribute is recorded, and nothing moves.
    - **Leaving `multiplier` at its default of 1.** With the second rule, a score of 1 doesn't outweigh stickiness.
summary:
  ko: |
    - 두 번째 링크는 멤버십을 보호합니다. 링크는 `corosync-cfgtool -s`로 따로 감시합니다.
    - 클라이언트와의 연결은 ping 클론과 규칙으로 보호합니다.
    - 어느 쪽도 펜싱을 대신하지 못합니다.
  en: |
    - A second link protects membership. Monitor the links yourself, with `corosync-cfgtool -s`.
    - A ping clone and a rule protect the connection to the clients.
    - Neither replaces fencing.
explainers:
  - id: uplink
    title: {ko: 연결 상태와 스티키니스, en: Connectivity against stickiness}
    after: rack
    story:
      ko: 두 번째 규칙을 쓰는 web이 스티키니스 100으로 node1에서 실행 중인데 node1이 게이트웨이와 끊어집니다. `multiplier`가 얼마나 커야 하는지 찾아보십시오.
      en: Here web has the second rule, and runs on node1 with a stickiness of 100. node1 loses the gateway. Find out how large the `multiplier` has to be.
    knob: {ko: multiplier, en: multiplier}
    control: slider
    stops:
      - {value: "1", label: "1"}
      - {value: "50", label: "50"}
      - {value: "90", label: "90"}
      - {value: "100", label: "100"}
      - {value: "101", label: "101"}
      - {value: "500", label: "500"}
      - {value: "1000", label: "1000"}
    draws: [scores, uplink]
    prepare: |
      node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 op monitor interval=10s clone
      node1# pcs resource update gateway multiplier={{knob}}
      wait# 25
      node1# pcs constraint location web rule score-attribute=pingd defined pingd
    play: |
      node1# firewall-cmd --direct --add-rule ipv4 filter OUTPUT 0 -d 192.168.90.1 -j DROP
      wait# 40
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 2}
    settings:
      - value: "1"
        gives: node1
        because:
          ko: node2의 1점은 node1의 스티키니스 100보다 작습니다.
          en: node2's score of 1 is less than the stickiness of 100 on node1.
      - value: "1000"
        gives: node2
        because:
          ko: node2는 1000점이고 node1에는 스티키니스 100만 남습니다.
          en: node2 scores 1000, and node1 has only the stickiness of 100 left.
      - value: "101"
        gives: node2
        because:
          ko: 동점이면 머물러 있으므로 스티키니스보다 1점 많은 101이 가장 작은 값입니다.
          en: In a tie, web stays. The smallest value is therefore 101, one more than the stickiness.
      - value: "50"
        gives: node1
        because:
          ko: node2만 연결되어 있지만 50점으로는 스티키니스 100을 넘지 못합니다.
          en: Only node2 is connected, but 50 is less than the stickiness of 100.
questions:
  - id: links-add
    task:
      ko: "`eth2`의 주소는 node1이 10.0.0.110, node2가 10.0.0.120입니다. `eth1`에서 두 노드 사이가 끊어져도 둘 다 멤버로 남게 하십시오."
      en: On `eth2`, node1 has 10.0.0.110 and node2 has 10.0.0.120. Make sure that both remain members if they lose each other on `eth1`.
    machine: node1
    solution: pcs cluster link add node1=10.0.0.110 node2=10.0.0.120
    wrong: pcs cluster config update totem token=10000
    check: |
      split# node1
      wait# 30
      node1# corosync-quorumtool | grep -E '^Nodes: +2'
    because:
      ko: 링크 0이 끊어지자 Corosync가 새 링크로 전환했습니다.
      en: When link 0 was cut, Corosync switched to the new link.
  - id: links-silent
    prepare: |
      node1# pcs cluster link add node1=10.0.0.110 node2=10.0.0.120; sleep 5
      split# node1
      wait# 10
    show: node1# pcs status | grep Online; corosync-cfgtool -s
    ask:
      ko: 이 클러스터는 어떤 상태입니까?
      en: What state is this cluster in?
    choices:
      - ko: 링크 하나로만 동작하고 있으며, 그것마저 끊어지면 한 노드가 펜싱됩니다.
        en: It runs on one link, and a node will be fenced if that fails too.
      - ko: 스플릿 브레인 상태이며 Pacemaker가 아직 알아채지 못했습니다.
        en: It has a split brain that Pacemaker hasn't noticed yet.
      - ko: 정상입니다. 쓰지 않는 예비 링크는 원래 이렇게 표시됩니다.
        en: It is healthy. A spare link is always shown like this while it is unused.
    evidence:
      at: disconnected
      ko: 링크 0으로는 node2에 닿지 않습니다. 정상인 링크는 쓰지 않을 때도 connected로 표시됩니다.
      en: Link 0 doesn't reach node2. A working link is shown as connected even while it is unused.
