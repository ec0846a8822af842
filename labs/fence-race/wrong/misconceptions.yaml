- common: crossed-plugs
  explains: [enabled, head-start, race, network, roles, weaknesses]
  attempts:
    - from: wrong/crossed.sh

- common: devices-unused
  explains: [enabled, head-start]
  attempts:
    - without: stonith-enabled

- common: one-way-fencing
  explains: [enabled, head-start]
  attempts:
    - without: kill-node1

- common: device-banned
  explains: [enabled, head-start]
  attempts:
    - append: node1# pcs constraint location kill-node2 avoids node1.example.com

- common: equal-delays
  explains: [head-start]
  attempts:
    - from: wrong/same-delay.sh
    - append: node1# pcs stonith update kill-node2 delay=5

- common: delay-for-node2
  explains: [head-start, race]
  attempts:
    - from: wrong/no-delay.sh
      append: node1# pcs stonith update kill-node2 pcmk_delay_base=5s

- common: random-delay
  explains: [head-start]
  attempts:
    - replace:
        pcmk_delay_base: pcmk_delay_max

- common: no-delay
  explains: [head-start]
  attempts:
    - from: wrong/no-delay.sh

- common: long-delay
  explains: [head-start]
  attempts:
    - from: wrong/long-delay.sh

- common: two-delays
  explains: [head-start]
  attempts:
    - append: node1# pcs stonith update kill-node2 pcmk_delay_base=2s

- common: fencing-over-cluster-network
  explains: [network, roles, weaknesses]
  attempts:
    - from: wrong/cluster-network.sh

- when: same(option('stonith-action'), 'off')
  ko: >-
    펜싱된 노드가 꺼진 채로 있으면 가장 안전해 보입니다.
    그러나 그 노드는 스스로 돌아오지 못하는데, 이 실습에서는 node2가 다시 합류해야 합니다.
    펜싱이 노드를 재부팅하게 하십시오.
  en: >-
    A fenced node that stays off can do no more harm, so `off` looks safest.
    But it never rejoins by itself, and this lab needs node2 back.
    Let fencing reboot it.
  explains: [back, weaknesses]
  attempts:
    - append: node1# pcs property set stonith-action=off
