- common: quorum-ignored
  explains: [option, running, safe, wrong-half, splits]
  attempts:
    - from: wrong/ignore-quorum.sh

- common: quorum-frozen
  explains: [safe, splits]
  attempts:
    - append: node1# pcs property set no-quorum-policy=freeze

- when: >-
    file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*last_man_standing:\s*1')
    && !file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker:\s*1')
  ko: >-
    `last_man_standing`을 쓰면 노드의 절반으로도 계속할 수 있을 것 같습니다.
    그러나 이 옵션은 쿼럼이 남아 있는 파티션에서만 기대 표 수를 낮추는데, 반으로 나뉘면 어느 쪽에도 쿼럼이 없습니다.
    동률에는 한쪽을 고르는 옵션이 필요합니다.
  en: >-
    `last_man_standing` sounds like a way to go on with half of the nodes.
    But it lowers the expected votes only in a partition that still has quorum, and after an even split neither has.
    A tie needs an option that picks a side.
  explains: [option, running, splits]
  attempts:
    - from: wrong/votes.sh

- common: extra-votes
  explains: [option, running]
  attempts:
    - without: 'pcs '
      append: |
        node1# sed -i 's/nodeid: 1/&\n        quorum_votes: 2/' /etc/corosync/corosync.conf
        node1# pcs cluster sync

- when: >-
    file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker:\s*1')
    && ['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].cluster.running
    && !('auto_tie_breaker' in machines[n].cluster.quorumOptions))
  ko: >-
    `corosync.conf`에 적은 옵션은 이미 적용된 것처럼 보입니다.
    그러나 그 전부터 실행 중인 corosync는 여전히 이 옵션 없이 표를 셉니다.
    모든 노드에서 클러스터를 중지했다가 다시 시작하십시오.
  en: >-
    An option in `corosync.conf` looks as if it were in force.
    But a corosync that was already running still counts votes without it.
    Stop the cluster on all nodes, and start it again.
  explains: [running]
  attempts:
    - without: 'pcs '
      append: |
        node1# sed -i 's/provider: corosync_votequorum/&\n    auto_tie_breaker: 1/' /etc/corosync/corosync.conf
        node1# pcs cluster sync
