- common: not-enabled-at-boot
  explains: [four-nodes, node4-reboot]
  attempts:
    - from: wrong/not-enabled.sh

- when: >-
    machines.node3.cluster.configured && !machines.node3.cluster.running && machines.node3.running
    && !reached('node3-removed') && machines.node1.cluster.nodes.exists(name, name.startsWith('node3'))
  ko: >-
    중지한 노드는 클러스터에서 빠진 것처럼 보입니다.
    그러나 그 노드의 표는 여전히 기대 표 수에 들어가므로, 장애를 견딜 여유가 줄어듭니다.
    설정에서 노드를 제거하십시오.
  en: >-
    A stopped node is out of the way, so it looks removed.
    But its vote is still expected, which leaves the cluster less to spare for a failure.
    Take it out of the configuration.
  explains: [node3-removed]
  attempts:
    - without: node3.example.com
      append: node1# pcs cluster stop node3.example.com

- when: machines.node1.cluster.standby.exists(name, name.startsWith('node3')) && !reached('node3-removed')
  ko: >-
    스탠바이는 노드에서 리소스를 비울 뿐입니다.
    그 노드는 여전히 멤버이고, 표도 그대로 가지고 있습니다.
    설정에서 노드를 제거하십시오.
  en: >-
    Standby only empties a node.
    It is still a member, and it still votes.
    Take it out of the configuration.
  explains: [node3-removed]
  attempts:
    - without: node3.example.com
      append: node1# pcs node standby node3.example.com --wait

- common: runtime-firewall
  when: >-
    'high-availability' in machines.node4.firewall.runtime
    && !('high-availability' in machines.node4.firewall.permanent)
  explains: [node4-ready, node4-reboot]
  attempts:
    - append: node4# firewall-cmd --permanent --remove-service=high-availability

- when: >-
    !machines.node3.cluster.configured && !reached('node3-removed')
    && machines.node1.cluster.nodes.exists(name, name.startsWith('node3'))
  ko: >-
    node3에서 클러스터를 삭제하면 그 노드가 제거된 것 같습니다.
    그러나 다른 노드의 구성에는 남아 있어 여전히 그 표를 기대합니다.
    남은 멤버에서 노드를 제거하십시오.
  en: >-
    Destroying the cluster on node3 seems to remove that node.
    But the others still list it, and expect its vote.
    Remove it on one of them.
  explains: [node3-removed]
  attempts:
    - without: node3.example.com
      append: node3# pcs cluster destroy --force
