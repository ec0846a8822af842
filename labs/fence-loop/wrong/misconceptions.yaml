- when: same(option('stonith-enabled'), 'false')
  ko: >-
    재부팅을 일으키는 것이 펜싱이므로 펜싱을 끄면 해결될 것 같습니다.
    하지만 그렇게 하면 서로 통신하지 못하는 두 노드가 모두 사이트를 실행하는 스플릿 브레인이 됩니다.
    펜싱은 유지하고, 노드가 혼자 클러스터를 시작하지 못하게 하십시오.
  en: >-
    Fencing causes the reboots, so turning it off seems to end the trouble.
    But nodes that can't reach each other then both run the site, which is a split brain.
    Keep fencing, and keep one node from starting the cluster alone.
  explains: [contain, rejoin, prevent, once, split, power]
  attempts:
    - from: wrong/unfenced.sh
    - from: wrong/unfenced-later.sh

- common: startup-fencing-off
  explains: [contain, prevent, once, split, weaknesses]
  attempts:
    - from: wrong/no-startup-fencing.sh

- when: >-
    size(fenceDevices('node1')) > 0 && (fenceDevices('node1') + fenceDevices('node2')).exists(d, d.maxDelay > 15)
    && file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*wait_for_all:\s*0')
  ko: >-
    지연이 펜스 레이스를 해결하므로 더 늘리면 루프도 멈출 것 같습니다.
    그러나 여기서는 두 노드가 번갈아 부팅하여 혼자 쿼럼을 얻고 상대를 펜싱합니다.
    방금 시작한 노드가 상대를 기다리게 해야 합니다.
  en: >-
    A delay decides a fence race, so a longer one seems to stop the loop too.
    But here the nodes take turns: each boots, has quorum alone, and fences the other.
    A node that has just started must wait for its peer.
  explains: [contain, prevent, split]
  attempts:
    - from: wrong/longer-delay.sh

- common: tie-breaker-for-two
  explains: [power, weaknesses]
  attempts:
    - from: wrong/tie-breaker.sh

- common: runtime-firewall
  explains: [rejoin]
  attempts:
    - from: wrong/runtime-only.sh

- when: >-
    file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*wait_for_all:\s*0')
    && size(machines.node1.cluster.online) == 2 && same(option('stonith-action'), 'reboot')
    && !same(option('startup-fencing'), 'false')
    && !same(option('stonith-enabled'), 'false')
  ko: >-
    네트워크를 고쳤으니 루프도 끝난 것 같습니다.
    그러나 다음에 통신이 끊기면, 펜싱된 노드는 또 시작하자마자 쿼럼을 얻어 살아남은 노드를 펜싱합니다.
    상대를 볼 때까지 기다리게 하십시오.
  en: >-
    With the network repaired, the loop seems gone for good.
    But after the next split, the fenced node will again have quorum as soon as it starts, and fence the survivor.
    Make it wait until it has seen its peer.
  explains: [prevent, split]
  attempts:
    - without: wait_for_all
