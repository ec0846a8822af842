- common: quorum-ignored
  explains: [follow, last, running, safe, at-once]
  attempts:
    - without: 'pcs '
      append: node1# pcs property set no-quorum-policy=ignore

- when: >-
    file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*last_man_standing:\s*1')
    && !file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker:\s*1')
  ko: >-
    `last_man_standing`은 이름만 보면 마지막 한 노드까지 버틸 것 같습니다.
    그러나 두 표 중 한 표로는 쿼럼을 얻지 못하므로 두 노드에서 멈춥니다.
    마지막 단계에는 동률을 깨는 옵션도 필요합니다.
  en: >-
    `last_man_standing` sounds as if it went down to the last node by itself.
    But it stops at two, because one vote of two is a tie and no majority.
    That step needs a tie breaker too.
  explains: [last, running, one-by-one]
  attempts:
    - from: wrong/no-tie-breaker.sh

- when: >-
    file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker:\s*1')
    && !file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*last_man_standing:\s*1')
  ko: >-
    동률을 깨는 옵션이 있으면 네 노드 중 둘로도 계속하므로 거의 다 된 것 같습니다.
    그러나 기대 표 수가 4로 남아 있어 노드 하나로는 쿼럼을 얻지 못합니다.
    노드가 줄어들 때 기대 표 수도 줄어야 합니다.
  en: >-
    A tie breaker lets two of four nodes go on, which seems to be most of the way.
    But the expected votes stay at four, so one node alone never has quorum.
    They must fall as the nodes fail.
  explains: [follow, running, one-by-one]
  attempts:
    - replace:
        'last_man_standing=1 ': ''

- when: >-
    file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker:\s*1')
    && file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*last_man_standing:\s*1')
    && !file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*wait_for_all:\s*1')
  ko: >-
    `wait_for_all` 없이도 클러스터가 줄어들므로 이 옵션은 필요 없어 보입니다.
    그러나 장애가 났던 노드들이 끊어진 네트워크 너머에서 부팅하면 따로 과반을 이루어 `web`을 한 번 더 실행할 수 있습니다.
    시작하는 노드가 모든 노드를 기다리게 하십시오.
  en: >-
    The cluster shrinks without `wait_for_all`, so that option looks needless.
    But the failed nodes could boot behind a broken network, form a majority of their own, and run `web` a second time.
    Make starting nodes wait for all the others.
  explains: [weaknesses]
  attempts:
    - replace:
        ' wait_for_all=1': ''
