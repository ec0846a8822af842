after: hosts-ssh
text:
  - ko: 재해 복구에는 독립된 클러스터 두 개가 필요합니다. 노드는 한 클러스터에만 속하므로 넷을 둘씩 나눕니다.
    en: Disaster recovery takes two independent clusters. A node belongs to only one, so the four are divided in pairs.
  - type: |
      node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
      node1# pcs cluster setup DRsite node{3,4}.example.com --start --wait
      node1# pcs cluster setup PRsite node{1,2}.example.com --start --wait
  - ko: "`pcs dr`은 어느 쪽이 예비인지 적어 둘 뿐입니다. 설정이나 데이터를 복사하지 않고 전환도 하지 않습니다. 전환은 사람이나 Booth의 일입니다. pcs 0.11.5의 `pcs dr status`에는
      버그가 있으니 사이트마다 `pcs status`로 봅니다."
    en: "`pcs dr` merely notes which is the spare. It copies neither configuration nor data and switches nothing over: that
      is for you, or for booth. `pcs dr status` has a bug in pcs 0.11.5, so ask each site with `pcs status`."
  - type: |
      node1# pcs dr set-recovery-site node3.example.com; pcs dr config
      node3# pcs status
explainers:
  - id: disaster
    title: {ko: 사이트를 잃으면, en: When a site is lost}
    after: recovery
    story:
      ko: 주 사이트(node1, node2)는 node1에서 web을 실행합니다. 복구 사이트(node3, node4)에는 node3을 선호하는 web이 꺼진 채 준비되어 있습니다.
      en: The primary site (node1, node2) runs web on node1. The recovery site (node3, node4) has a web of its own, disabled,
        which prefers node3.
    knob: {ko: 일어나는 일, en: What happens}
    play: |
      {{knob}}
      wait# 40
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 4}
    settings:
      - value: host# virsh destroy node1
        gives: node2
        because:
          ko: 사이트 안의 장애는 HA가 처리합니다.
          en: A failure within the site is handled by HA.
      - value: host# virsh destroy node1; virsh destroy node2
        gives: ""
        because:
          ko: 복구 사이트는 아무것도 눈치채지 못합니다.
          en: The recovery site doesn't even notice.
      - value: node3# pcs resource enable web
        gives: node1 node3
        because:
          ko: 두 클러스터는 서로를 막지 않습니다. 전환하기 전에 주 사이트가 멈췄는지 직접 확인해야 합니다.
          en: Neither cluster holds the other back. Before you switch over, make sure yourself that the primary has stopped.
