- when: >-
    machines.node1.sbd.disks == ['/dev/vdb']
    || resources('fence_sbd').exists(d, parameter(d.id, 'devices') == '/dev/vdb')
  ko: >-
    두 노드에서 이름이 같은 디스크는 같은 디스크처럼 보입니다.
    그러나 `vdb`는 노드마다 따로 있어서, 거기에 쓴 메시지를 상대는 보지 못합니다.
    두 머신이 실제로 공유하는 디스크를 쓰십시오.
  en: >-
    A disk with the same name on both nodes looks like the same disk.
    But each node has a `vdb` of its own, so the other never sees a message written there.
    Use the disk that both machines really share.
  explains: [watching, disk]
  attempts:
    - from: wrong/local-disk.sh

- common: equal-delays
  explains: [disk]
  attempts:
    - without:
        - stonith delete
        - quorum device
        - SBD_WATCHDOG
        - stonith-watchdog
      replace:
        "'node1:5s;node2:0s'": 5s

- common: fencing-off
  explains: [trust, safe]
  attempts:
    - without: stonith-watchdog
      append: node1# pcs property set stonith-enabled=false

- common: watchdog-not-trusted
  explains: [trust]
  attempts:
    - without: stonith-watchdog

- when: >-
    file('node1', '/etc/corosync/corosync.conf').contains('ffsplit')
    && !file('node1', '/etc/corosync/corosync.conf').contains('sync_timeout')
    && file('node1', '/etc/sysconfig/sbd').matches(r'(?m)^SBD_WATCHDOG_TIMEOUT=\W?[12]?\d\b')
    && !file('node1', '/etc/sysconfig/sbd').matches(r'(?m)^SBD_DEVICE=\W?/')
  ko: >-
    쿼럼 장치의 타임아웃은 기본값이 안전해 보입니다.
    하지만 그렇게 하면 투표에 워치독 타임아웃보다 긴 30초가 걸릴 수 있어 sbd가 시작을 거부합니다.
    `sync_timeout`이 워치독 타임아웃보다 짧아야 합니다.
  en: >-
    The quorum device's default timeouts look like a safe choice.
    But its vote may then take 30 seconds, longer than the watchdog's timeout, and sbd refuses to start.
    `sync_timeout` must be the shorter of the two.
  explains: [diskless, trust]
  attempts:
    - from: wrong/default-sync-timeout.sh
