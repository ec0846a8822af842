- when: cib('node1', "//rsc_location/rule[@score='-INFINITY'][.//expression[@attribute='pingd']]")
  ko: >-
    게이트웨이에 닿지 않는 노드를 금지하는 것이 가장 확실해 보입니다.
    그러나 게이트웨이 자체가 응답하지 않으면 두 노드가 모두 금지되어 멀쩡한 웹사이트가 멈춥니다.
    금지하지 말고 연결된 노드를 선호하게 하십시오.
  en: >-
    Banning a node that doesn't reach the gateway seems the surest rule.
    But when the gateway itself stops answering, both nodes are banned, and a working website stops.
    Prefer the connected node instead.
  explains: [gateway]
  attempts:
    - from: wrong/ban.sh

- when: >-
    size(resources('ocf:pacemaker:ping')) > 0
    && resources('ocf:pacemaker:ping').all(r, same(parameter(r.id, 'host_list'), '192.168.122.1'))
  ko: >-
    응답하는 주소라면 무엇이든 연결을 확인해 줄 것 같습니다.
    그러나 이 주소는 클라이언트가 쓰지 않는 `eth0`으로 연결됩니다.
    클라이언트 쪽 네트워크의 게이트웨이에 ping을 보내십시오.
  en: >-
    Any address that answers seems to prove that a node is connected.
    But this one is reached over `eth0`, which the clients don't use.
    Ping the gateway on the clients' network.
  explains: [measure, follow, upstream, cable]
  attempts:
    - from: wrong/other-network.sh

- when: >-
    cib('node1', '//rule[@score-attribute]') && size(resources('ocf:pacemaker:ping')) > 0
    && resources('ocf:pacemaker:ping').all(r, !has(r.parameters.multiplier) || score(r.parameters.multiplier) <= 200)
  ko: >-
    연결된 노드의 점수가 조금이라도 높으면 웹사이트가 이동할 것 같습니다.
    그러나 그 차이가 그룹의 stickiness보다 크지 않으면 제자리에 머뭅니다.
    `multiplier`를 높이십시오.
  en: >-
    Any lead for the connected node seems enough to move the website.
    But the lead must outweigh the group's stickiness, or it stays where it is.
    Raise `multiplier`.
  explains: [upstream, cable]
  attempts:
    - from: wrong/small-multiplier.sh

- when: "!cib('node1', '//rsc_location/rule')"
  review: ping-unused
  ko: >-
    ping 리소스만 있으면 서비스가 저절로 이동할 것 같습니다.
    그러나 ping 리소스는 노드 속성을 기록할 뿐이고, 그 속성을 읽는 곳이 아직 없습니다.
    위치 규칙으로 그 값을 점수에 반영해야 합니다.
  en: >-
    A ping resource looks as if it moved the service by itself.
    But it only writes a node attribute, which nothing reads yet.
    A location rule must turn that into a score.
  explains: [follow, upstream, cable]
  attempts:
    - without: constraint location

- when: >-
    size(resources('ocf:pacemaker:ping')) == 1 && !cib('node1', "//clone//primitive[@type='ping']")
  ko: >-
    웹 사이트가 있는 노드의 연결만 중요하므로 ping 리소스는 하나면 될 것 같습니다.
    그러나 ping은 자신이 실행되는 노드만 측정하므로, 다른 노드에는 비교할 값이 없습니다.
    그룹 밖에 두고 클론으로 만드십시오.
  en: >-
    Only the website's own connection seems to matter, so one ping resource looks enough.
    But it measures only the node on which it runs, and the other node has no value to compare.
    Make it a clone, outside any group.
  explains: [measure]
  attempts:
    - replace:
        interval=10s clone: interval=10s --group web
