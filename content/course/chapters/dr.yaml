after: hosts-ssh
text:
  - ko: |
      클러스터는 노드 하나를 잃어도 견디지만 화재나 침수로 사이트 전체를 잃으면 소용이 없습니다. **재해 복구**(disaster recovery, DR)는 같은 재해의 영향을 받지 않을 만큼 떨어진 곳에 두 번째 사이트를 준비하는 것입니다.

      클러스터 하나를 두 사이트에 걸쳐 늘이는 것으로는 해결되지 않습니다. Corosync에는 빠르고 안정적인 네트워크가 필요하고, 사이트 사이의 회선이 끊기면 상대편 펜스 장치에도 접근할 수 없습니다. 그래서 두 사이트는 쿼럼, 펜싱, 설정을 각자 가진 독립된 클러스터로 만듭니다.
    en: |
      A cluster survives the loss of a node, but not a fire or a flood that takes the whole site. **Disaster recovery** (DR) prepares a second site, far enough away not to be affected.

      You can't simply stretch one cluster over both. Corosync needs a fast, reliable network, and when the link between the sites fails, neither can reach the other's fence devices. The sites are therefore two independent clusters, each with its own quorum, fencing and configuration.
  - figure: disaster
  - ko: |
      계획은 두 숫자로 결정됩니다. 복구 시간 목표(RTO)는 서비스가 멈춰 있어도 되는 시간이고, 복구 시점 목표(RPO)는 잃어도 되는 최근 데이터의 범위입니다. 매일 밤 데이터를 복사하고 수동으로 전환한다면 RPO는 최대 하루, RTO는 몇 시간이 됩니다. 상시 복제는 RPO를, 자동 전환은 RTO를 줄입니다. 줄일수록 비용이 커지므로 구축하기 전에 목표부터 합의해야 합니다.
    en: |
      Two numbers shape the plan. The recovery time objective (RTO) is how long the service may be down, and the recovery point objective (RPO) is how much recent data may be lost. If you copy the data every night and switch by hand, the RPO is up to a day and the RTO probably hours. Continuous replication reduces the RPO, and automatic switching the RTO. Each step costs more, so agree on the numbers before you build anything.
  - ko: |
      ### 복구 사이트 등록

      노드는 클러스터 하나에만 속할 수 있으므로 머신 네 대를 둘씩 나눕니다. 두 사이트를 연결하는 명령을 실행할 노드는 네 대 모두와 인증되어 있어야 합니다.
    en: |
      ### Register a recovery site

      A node can belong to only one cluster, so divide the four machines into pairs. The node from which you link the sites must be authenticated with all four.
  - type: |
      node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
      node1# pcs cluster setup DRsite node{3,4}.example.com --start --wait
      node1# pcs cluster setup PRsite node{1,2}.example.com --start --wait
  - ko: |
      주 사이트에서 복구 사이트의 노드 중 하나를 지정합니다.
    en: |
      On the primary site, name any one node of the recovery site.
  - type: |
      node1# pcs dr set-recovery-site node3.example.com
  - show: node1# pcs dr config
    notes:
      - at: Primary
        ko: 명령을 실행한 쪽 클러스터입니다.
        en: The cluster on which you ran the command.
      - at: Recovery
        ko: pcs가 node3을 통해 상대 클러스터의 노드를 알아냈습니다.
        en: pcs has found the other cluster's nodes through node3.
  - ko: |
      ### 관리자가 해야 할 일

      `pcs dr`은 어느 쪽에서든 두 사이트를 조회할 수 있도록 관계를 기록할 뿐입니다. 설정이나 데이터를 복사하지 않고 전환도 하지 않습니다. 실제로 쓸 수 있는 계획에는 다음이 더 필요합니다.

      1. 복구 사이트에 같은 리소스를 비활성 상태로 구성해 둡니다.
      2. 데이터를 복제합니다. 거리가 멀면 보통 비동기로 복제하므로 마지막 쓰기는 잃을 수 있습니다.
      3. 절차를 정해 둡니다. 주 사이트가 멈춘 것을 확인하고, 리소스를 활성화하고, 클라이언트를 새 사이트로 돌립니다.

      다음 장에서는 Booth로 이 판단을 자동화합니다.
    en: |
      ### What remains for you to do

      `pcs dr` only records the relationship, so that both sites can be viewed from either. It copies no configuration and no data, and never switches over. A working plan also needs:

      1. The same resources configured at the recovery site, but disabled.
      2. Data replication. Over a long distance it is usually asynchronous, so the latest writes can be lost.
      3. A procedure: confirm that the primary site is down, enable the resources, and redirect the clients.

      The next chapter automates the decision with Booth.
  - type: |
      node3# pcs status
  - slides:
      ko: pcs 0.11.5의 `pcs dr status`는 버그 때문에 실패합니다. 각 사이트에서 `pcs status`를 실행하십시오. pcs 0.12에서는 수정되었습니다.
      en: "`pcs dr status` fails in pcs 0.11.5 because of a bug. Run `pcs status` at each site instead. pcs 0.12 has fixed it."
mistakes:
  ko: |
    - **주 사이트가 응답하지 않는다는 이유만으로 복구 사이트를 켜는 것.** 회선만 끊긴 것이었다면 두 사이트가 함께 서비스를 실행하게 됩니다.
    - **주 사이트의 설정만 바꾸는 것.** 두 사이트가 점점 달라집니다. 전환 훈련을 정기적으로 하십시오.
  en: |
    - **Activating the recovery site because the primary doesn't answer.** If only the link is down, both sites now run the service.
    - **Changing only the primary's configuration.** The sites drift apart. Rehearse the switch regularly.
summary:
  ko: |
    - 멀리 떨어진 사이트에는 각각 독립된 클러스터를 둡니다.
    - `pcs dr`은 두 클러스터의 역할을 기록할 뿐입니다.
  en: |
    - Distant sites run independent clusters.
    - `pcs dr` records their roles, and nothing more.
explainers:
  - id: disaster
    title: {ko: 사이트를 잃었을 때, en: Losing a site}
    after: recovery
    story:
      ko: 주 사이트(node1, node2)는 node1에서 web을 실행합니다. 복구 사이트(node3, node4)에도 node3을 선호하는 web이 있지만 비활성 상태입니다. 두 클러스터가 각 상황에 어떻게 반응하는지 살펴보십시오.
      en: The primary site (node1, node2) runs web on node1. The recovery site (node3, node4) has its own web, which prefers node3 and is disabled. See how the two clusters react to each event.
    knob: {ko: 상황, en: Event}
    stops:
      - {value: host# virsh destroy node1, label: {ko: 노드 장애, en: Node fails}}
      - {value: host# virsh destroy node1; virsh destroy node2, label: {ko: 사이트 장애, en: Site fails}}
      - {value: node3# pcs resource enable web, label: {ko: 수동 활성화, en: Manual start}}
    draws: [sites]
    play: |
      {{knob}}
      wait# 40
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 4}
    settings:
      - value: host# virsh destroy node1
        gives: node2
        because:
          ko: 한 사이트 안의 장애는 보통의 페일오버로 처리됩니다.
          en: A failure within one site is an ordinary failover.
      - value: host# virsh destroy node1; virsh destroy node2
        gives: ""
        because:
          ko: 복구 사이트는 주 사이트를 감시하지 않으므로 아무 일도 일어나지 않습니다.
          en: The recovery site doesn't monitor the primary, so nothing happens.
      - value: node3# pcs resource enable web
        gives: node1 node3
        because:
          ko: 어느 클러스터도 상대를 막지 않습니다. 전환하기 전에 주 사이트가 멈추었는지 직접 확인해야 합니다.
          en: Neither cluster stops the other. Before you switch, make sure that the primary site is down.
questions:
  - id: dr-switch
    after: recovery
    prepare: |
      host# virsh destroy node1; virsh destroy node2
    task:
      ko: 주 사이트가 멈춘 것을 확인했습니다. 복구 사이트에서 `web` 서비스를 시작하십시오.
      en: You have confirmed that the primary site is down. Start the service `web` at the recovery site.
    machine: node3
    solution: pcs resource enable web
    wrong: pcs resource cleanup web
    check: |
      node3# pcs resource status | grep 'web.*Started'
    because:
      ko: 비활성 상태로 준비해 둔 리소스를 활성화하는 것이 곧 전환입니다.
      en: The resource was prepared but disabled. Enabling it is the switch.
