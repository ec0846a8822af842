- common: fencing-off
  explains: [neutral, race, swapped, power]
  attempts:
    - from: wrong/no-fencing.sh

- when: >-
    size(fenceDevices('node1')) > 0
    && fenceDevices('node2').exists(b, fenceDevices('node1').all(a, b.minDelay > a.maxDelay && b.minDelay > 5))
  ko: >-
    데이터베이스가 node2에 있을 때는 고정 지연을 node2로 옮기면 보호될 것 같습니다.
    그러나 데이터베이스가 이동해도 그 지연은 node2에 남습니다.
    지연이 리소스의 우선순위를 따르게 하십시오.
  en: >-
    While the database runs on node2, moving the fixed delay there seems to protect it.
    But that delay stays with node2 when the database moves.
    Let the delay follow the resource's priority instead.
  explains: [priority, delay, neutral, swapped]
  attempts:
    - from: wrong/other-favourite.sh

- when: >-
    seconds(option('priority-fencing-delay')) > 0 && size(fenceDevices('node2')) > 0
    && fenceDevices('node1').exists(a, a.minDelay > 5 && fenceDevices('node2').all(b, a.minDelay > b.minDelay))
  ko: >-
    우선순위에 따른 지연이 장치의 지연을 대신할 것 같습니다.
    그러나 두 지연은 더해지므로, 데이터베이스가 어디에 있든 고정 지연은 여전히 node1에 유리하게 작용합니다.
    고정 지연을 없애거나 훨씬 짧게 하십시오.
  en: >-
    The delay by priority looks as if it replaced the device's own.
    But the two are added, so the fixed delay still favours node1, wherever the database runs.
    Remove it, or make it much shorter.
  explains: [neutral, race]
  attempts:
    - without: pcmk_delay_base

- when: seconds(option('priority-fencing-delay')) > 30
  ko: >-
    지연이 길수록 데이터베이스가 더 잘 보호될 것 같습니다.
    그러나 클러스터는 통신 단절과 노드 장애를 구별하지 못하므로, 그 노드가 정말 죽었을 때도 그만큼 기다립니다.
    지연은 짧게 두십시오.
  en: >-
    A longer delay seems to protect the database better.
    But the cluster can't tell a split from a crash, so it waits just as long when that node has really died.
    Keep the delay short.
  explains: [delay, power]
  attempts:
    - from: wrong/long-delay.sh

- when: >-
    score(meta('db', 'priority')) > 0 && resources('web').all(r, meta(r.id, 'priority') == meta('db', 'priority'))
  ko: >-
    모든 리소스에 우선순위를 주면 모두 보호될 것 같습니다.
    그러나 비교하는 것은 노드별 합계여서, 웹사이트가 데이터베이스만큼 중요해집니다.
    데이터베이스에 나머지의 합보다 큰 값을 주십시오.
  en: >-
    A priority for every resource seems to make them all count.
    But only the nodes' sums are compared, and the website then weighs as much as the database.
    Give the database more than the rest together.
  explains: [priority]
  attempts:
    - from: wrong/equal-priorities.sh

- when: >-
    score(meta('db', 'priority')) > 0 && seconds(option('priority-fencing-delay')) == 0
    && fenceDevices('node1').all(d, d.maxDelay <= 5)
  ko: >-
    우선순위가 높으면 그 리소스의 노드가 보호될 것 같습니다.
    그러나 우선순위만으로는 펜싱이 달라지지 않습니다.
    우선순위에 따라 펜싱을 지연하도록 클러스터에도 설정해야 합니다.
  en: >-
    A high priority sounds as if it protected the resource's node.
    But by itself it has no effect on fencing.
    The cluster must also be told to delay fencing by priority.
  explains: [delay]
  attempts:
    - without: priority-fencing-delay

- when: >-
    preference('node1', 'database') != preference('node2', 'database')
    && ['node1', 'node2'].exists(n, preference(n, 'database') >= 1000000 || preference(n, 'database') <= -1000000)
  ko: >-
    데이터베이스를 한 노드에 묶어 두면 이기는 쪽에 남을 것 같습니다.
    그러나 위치 제약 조건은 누가 펜싱될지 정하지 않으며, 데이터베이스만 자유롭게 이동하지 못하게 됩니다.
    제약 조건을 지우고 우선순위로 정하게 하십시오.
  en: >-
    Tying the database to one node seems to keep it on the winning side.
    But a location constraint doesn't decide who is fenced, and the database is no longer free to move.
    Remove the constraint, and let its priority decide.
  explains: [free, swapped, power]
  attempts:
    - from: wrong/pinned.sh
