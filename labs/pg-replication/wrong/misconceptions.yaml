- when: >-
    parameter('pgsql', 'rep_mode') == 'async'
  ko: >-
    비동기 복제도 한가할 때는 곧바로 따라잡으므로 충분해 보입니다.
    그러나 Primary가 스탠바이를 기다리지 않고 커밋을 확정하므로, 페일오버 때 확정된 주문을 잃을 수 있습니다.
    `rep_mode=sync`를 사용하십시오.
  en: >-
    Asynchronous replication keeps up while there is little to do, so it looks sufficient.
    But the primary confirms a commit without waiting for the standby, and a failover can lose confirmed orders.
    Use `rep_mode=sync`.
  explains: [synchronous, power]
  attempts:
    - from: wrong/asynchronous.sh

- when: >-
    size(resource('pgsql').promoted) == 1 && ['node1', 'node2'].exists(n, !(n in resource('pgsql').promoted)
    && [file(n, '/var/lib/pgsql/data/postgresql.auto.conf')].exists(text,
    text.matches('(?m)^primary_conninfo') && !text.contains('application_name=' + n)))
  ko: >-
    `pg_basebackup -R`이 써 주는 것과 같은 접속 설정이 스탠바이에 따로 필요할 것 같습니다.
    그러나 `postgresql.auto.conf`의 `primary_conninfo`는 에이전트의 설정보다 우선하므로, 스탠바이가 자기 노드 이름으로 접속하지 않습니다.
    그 줄을 지우고 에이전트에 맡기십시오.
  en: >-
    A standby seems to need its own connection setting, such as `pg_basebackup -R` writes.
    But `primary_conninfo` in `postgresql.auto.conf` overrides the agent's, so the standby doesn't connect under its node's name.
    Remove that line, and leave the setting to the agent.
  explains: [back]
  attempts:
    - from: wrong/own-conninfo.sh

- when: >-
    resources('IPaddr2').exists(r, cib('node1', "//rsc_order[@first-action='promote'][@then='" + r.id + "']"))
    && !cib('node1', '//rsc_colocation')
  ko: >-
    승격 뒤에 주소를 시작하면 주소가 Primary에 생길 것 같습니다.
    그러나 순서 제약 조건은 시점만 정하고 위치는 정하지 않으므로, 쓰기를 받지 못하는 노드에 주소가 생길 수 있습니다.
    주소를 `Promoted` 역할과 코로케이션하십시오.
  en: >-
    Starting the address after the promotion seems to put it on the primary.
    But an order says only when, not where, so the address may be on a node that takes no writes.
    Colocate it with the `Promoted` role too.
  explains: [managed, failover, back, power]
  attempts:
    - from: wrong/no-colocation.sh
