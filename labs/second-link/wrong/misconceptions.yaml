- when: same(option('stonith-enabled'), 'false')
  ko: >-
    링크가 둘이면 통신이 끊길 일이 드물어 펜싱이 필요 없어 보입니다.
    그러나 멈춘 노드는 두 링크 모두에서 응답하지 않고, 두 링크가 함께 끊길 수도 있습니다.
    펜싱은 켜 두십시오.
  en: >-
    With two links a split is unlikely, so fencing seems needless.
    But a node that hangs is silent on both, and both can fail together.
    Keep fencing enabled.
  explains: [both, weaknesses]
  attempts:
    - from: wrong/no-fencing.sh

- when: "['node1', 'node2'].exists(n, machines[n].addresses.eth1.exists(a, a.startsWith('192.168.110.')))"
  ko: >-
    주소가 하나 더 있으면 링크도 둘인 것 같습니다.
    그러나 둘 다 `eth1`의 케이블을 쓰므로 함께 끊깁니다.
    새 주소는 다른 인터페이스에 설정하십시오.
  en: >-
    A second address looks like a second link.
    But both then use the cable of `eth1`, and fail together.
    Put the new address on the other interface.
  explains: [addresses, links, first]
  attempts:
    - from: wrong/same-cable.sh

- when: size(machines.node1.cluster.links) == 1 && machines.node1.cluster.links[0].startsWith('192.168.110.')
  ko: >-
    전용 케이블이 공용 네트워크보다 나으니 그쪽으로 옮기면 된다고 생각하기 쉽습니다.
    그러나 링크가 하나이면 여전히 단일 장애점입니다.
    두 링크를 모두 유지하십시오.
  en: >-
    A dedicated cable looks better than the shared network, so moving there seems enough.
    But one link is still one point of failure.
    Keep both.
  explains: [links, first]
  attempts:
    - from: wrong/replaced.sh

- when: file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*token:\s*([3-9]\d{4}|\d{6})')
  ko: >-
    토큰 타임아웃이 길면 링크 장애를 넘길 수 있어 이중화처럼 보입니다.
    그러나 정말 장애가 난 노드도 그만큼 늦게 알아챕니다.
    타임아웃은 짧게 두고 두 번째 링크에 맡기십시오.
  en: >-
    A long token timeout rides out a failed link, so it looks like redundancy.
    But a node that has really failed goes unnoticed just as long.
    Keep the timeout short, and rely on a second link.
  explains: [links, first, both, weaknesses]
  attempts:
    - from: wrong/long-token.sh
