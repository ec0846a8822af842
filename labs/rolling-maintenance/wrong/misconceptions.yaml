- when: >-
    machines.exists(n, cib(n, "//nvpair[@name='maintenance' or @name='maintenance-mode'][@value='true' or @value='on']"))
    && wasBroken("!idle || ['node1', 'node2', 'node3'].exists(n, '192.168.90.200' in machines[n].addresses.eth1 && '*:80' in machines[n].listening)")
  ko: >-
    유지보수 모드는 이름만 보면 노드를 재부팅할 준비를 해 주는 것 같습니다.
    그러나 이 모드에서는 클러스터가 리소스를 관리하지 않으므로, 웹 사이트가 옮겨지지 않은 채 노드와 함께 중단됩니다.
    노드를 비우려면 스탠바이를 쓰십시오.
  en: >-
    By its name, maintenance mode seems to prepare a node for a reboot.
    But it tells the cluster to leave resources alone, so the website is not moved, and goes down with the node.
    To empty a node, put it into standby.
  explains: [node1, service]
  attempts:
    - without: [node1# pcs node standby, node1# pcs cluster start, node1# pcs node unstandby --wait]
      append: |
        node1# pcs node maintenance && reboot
        node1# pcs cluster start --wait=120
