- when: >-
    reached('twice') && size(machines.node1.cluster.online) == 2 &&
    ['node1', 'node2'].exists_one(n, 'shop' in machines[n].guests) &&
    ['node1', 'node2'].exists(n, 'shop' in machines[n].guests && machines[n].guests['shop'] == 'failed')
  ko: >-
    게스트가 다시 한 곳에서만 실행되면 문제가 끝난 것처럼 보입니다.
    그러나 두 게스트가 덮어쓴 블록은 그대로이고, 재시작이나 복구 도구로는 되살릴 수 없습니다.
    모든 노드에서 게스트를 중지하고 백업으로 디스크를 덮어쓰십시오.
  en: >-
    Once only one copy runs, the trouble seems to be over.
    But the blocks that the two copies overwrote stay as they are, and no restart or repair brings them back.
    Stop the guest on every node, and write the backup over its disk.
  explains: [restored]
  attempts:
    - without: qemu-img

- review: fencing-not-required
  when: same(option('stonith-enabled'), 'true')
  ko: >-
    펜싱을 켜면 게스트가 두 번 실행될 일은 없어 보입니다.
    그러나 `requires` 설정 때문에 게스트는 펜싱이 끝나기 전에 시작되고, 2노드 클러스터에서는 양쪽 모두 쿼럼을 유지합니다.
    게스트가 펜싱을 기다리게 하십시오.
  en: >-
    With fencing enabled, a second copy seems impossible.
    But `requires` lets this guest start before the fencing has finished, and in a cluster of two, both sides keep quorum.
    Make the guest wait for fencing.
  explains: [prevented]
  attempts:
    - from: wrong/no-wait.sh

- common: startup-fencing-off
  explains: [prevented]
  attempts:
    - from: wrong/no-startup-fencing.sh

- when: "['node1', 'node2'].exists(n, preference(n, 'VirtualDomain') <= -1000000)"
  ko: >-
    한 노드에서만 실행할 수 있는 게스트는 두 번 실행될 수 없으므로 안전해 보입니다.
    그러나 그 노드에 장애가 나면 게스트를 넘겨받을 노드가 없습니다.
    제약 조건을 지우고, 두 번째 실행은 펜싱으로 막으십시오.
  en: >-
    A guest that may run on only one node can't run twice, so that seems safe.
    But when its node fails, no other takes it over.
    Remove the constraint, and let fencing prevent the second copy.
  explains: [prevented]
  attempts:
    - from: wrong/pinned.sh
