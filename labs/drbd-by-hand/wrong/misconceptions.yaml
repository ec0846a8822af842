- when: >-
    [['node1', '192.168.90.120'], ['node2', '192.168.90.110']].all(pair, [machines[pair[0]]].all(m,
    size(m.drbd.options) > 0 && size(m.drbd.replicating) == 0
    && size(m.firewall.runtimePorts + m.firewall.permanentPorts) == 0)
    && files(pair[0], '/etc/drbd.d').contains(':7789') && !allows(pair[0], pair[1], 7789))
  ko: >-
    `drbdadm up`이 오류 없이 끝나면 두 노드가 연결된 것 같습니다.
    그러나 이 명령은 연결을 기다리지 않으며, 어느 노드의 방화벽에도 DRBD의 포트가 열려 있지 않습니다.
    두 노드에서 7789/tcp를 여십시오.
  en: >-
    When `drbdadm up` reports no error, the nodes seem to be connected.
    But it doesn't wait for a connection, and neither node's firewall has DRBD's port open.
    Open 7789/tcp on both.
  explains: [mirror]
  attempts:
    - without: [firewall-cmd, wait-sync, drbdadm down, rm -f]

- when: >-
    ['node1', 'node2'].exists_one(n, size(machines[n].drbd.options) > 0)
  ko: >-
    미러는 하나이므로 `drbdadm down`도 한 번이면 된다고 생각하기 쉽습니다.
    그러나 이 명령은 실행한 노드에만 적용되고, 한 노드에는 DRBD 장치가 아직 남아 있습니다.
    그 노드에서도 미러를 내리십시오.
  en: >-
    There is one mirror, so one `drbdadm down` seems to end it.
    But the command acts only on the node where it runs, and one node still has its DRBD device.
    Take the mirror down there too.
  command: drbdadm down
  explains: [removed]
  attempts:
    - from: wrong/one-side.sh
