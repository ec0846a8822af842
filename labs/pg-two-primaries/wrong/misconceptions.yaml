- when: &rebuilt >-
    files('node2', '/var/lib/pgsql/data/base/16384').contains('kettle')
    && files('node1', '/var/lib/pgsql/data/base/16384').contains('toothbrush')
    && !files('node1', '/var/lib/pgsql/data/base/16384').contains('piano')
    && !files('node2', '/var/lib/pgsql/data/base/16384').contains('piano')
    && ['node1', 'node2', 'host'].all(n, ['/root', '/tmp', '/var/lib/pgsql'].all(d, !files(n, d).matches('(?s)piano.*camera')))
  command: pg_rewind
  ko: &rebuiltKo >-
    이전 프라이머리부터 다시 만드는 것이 복구의 첫 단계 같습니다.
    하지만 그렇게 하면 그 데이터가 node2의 것으로 바뀌는데, 일부 주문은 그곳에만 있었습니다.
    다시 만들기 전에 그 행들을 먼저 구하십시오.
  en: &rebuiltEn >-
    Rebuilding the old primary looks like the first step of a recovery.
    But that replaces its data with node2's, and it had the only copy of some orders.
    Rescue those rows before you rebuild it.
  explains: [rescue]
  attempts:
    - without:
        - pg_ctl
        - /tmp/rescued

- when: *rebuilt
  command: pg_basebackup
  ko: *rebuiltKo
  en: *rebuiltEn
  explains: [rescue]
  attempts:
    - from: solution-copy.sh
      without: INSERT

- when: >-
    files('node2', '/var/lib/pgsql/data/base/16384').contains('piano')
    && !files('node2', '/var/lib/pgsql/data/base/16384').contains('toothbrush')
  ko: >-
    번호가 같은 행은 한 주문의 두 버전처럼 보입니다.
    그러나 양쪽 모두 실제 주문을 받았고, node2가 받은 주문은 이제 테이블에 없습니다.
    둘 다 남기고, 구한 주문에는 새 번호를 주십시오.
  en: >-
    Rows with the same number look like two versions of one order.
    But both sides took real orders, and node2's are no longer in the table.
    Keep both, and give the rescued ones new numbers.
  explains: [rescue]
  attempts:
    - from: wrong/overwritten.sh

- when: files('node2', '/var/lib/pgsql/data/base/16384').matches('(?s)kettle.*kettle')
  ko: >-
    node1의 행을 모두 가져오면 아무것도 잃지 않을 것 같습니다.
    그러나 갈라지기 전의 주문은 두 서버에 모두 있었으므로 이제 중복되었습니다.
    node2에 없는 주문만 추가하십시오.
  en: >-
    Importing all of node1's rows seems the surest way to lose nothing.
    But the orders from before the split were on both servers, and now exist twice.
    Add only those that node2 lacks.
  explains: [rescue]
  attempts:
    - from: wrong/twice.sh

- when: >-
    same(option('stonith-enabled'), 'false') && machines.node1.cluster.running
    && size(resource('pgsql').running) == 2
  ko: >-
    동기 복제와 펜스 장치가 있으니 이제 안전해 보입니다.
    그러나 `stonith-enabled`가 false인 동안에는 통신만 끊긴 프라이머리를 아무도 멈추지 않고, 다른 노드도 승격됩니다.
    클러스터가 펜스 장치를 쓰게 하십시오.
  en: >-
    With synchronous replication and a fence device in place, the pair looks safe again.
    But while `stonith-enabled` is false, nothing stops a primary that is only cut off, and the other is promoted beside it.
    Let the cluster use its device.
  explains: [prevent]
  attempts:
    - without: stonith-enabled
