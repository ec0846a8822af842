after: replicated-db
text:
  - ko: |
      공유 디스크에 둔 데이터베이스는 사본이 하나입니다. 복제하면 노드마다 사본이 생기는 대신 두 사본이 서로 달라질 수 있습니다. 그래서 페일오버할 때는 어느 노드가 살아 있는지뿐 아니라 어느 노드에 최신 데이터가 있는지도 따져야 합니다.

      ### 스트리밍 복제

      PostgreSQL은 일반 테이블의 변경을 먼저 **WAL**(write-ahead log)에 기록합니다. **주 서버**(primary)가 이 로그를 보내면 **대기 서버**(standby)가 재생합니다. 대기 서버는 읽기 전용이며 Pacemaker의 스탠바이 노드와는 관계가 없습니다.

      두 노드의 방화벽에서 `postgresql` 서비스를 엽니다. PostgreSQL은 기본적으로 localhost에서만 접속을 받으므로 `postgresql.conf`에 `listen_addresses = '*'`를 넣고 재시작합니다. 이어서 주 서버의 `pg_hba.conf`에 `host replication postgres 192.168.90.0/24 trust` 같은 줄을 넣고 `systemctl reload postgresql`을 실행한 뒤, `su - postgres`로 계정을 바꿔 `pg_basebackup`으로 복사합니다. 데이터 디렉터리에 `standby.signal`이 있으면 대기 서버로 시작합니다. 이 장의 클러스터는 이미 복제 중입니다. `trust`는 그 네트워크의 누구나 데이터베이스 전체를 복사할 수 있게 하므로, 운영 환경에서는 `scram-sha-256`과 복제 전용 계정을 씁니다.
    en: |
      A database on a shared disk has one copy. With replication, each node has its own, and the two can differ. A failover must then ask not only which node is alive, but which has the newest data.

      ### Streaming replication

      PostgreSQL first records changes to ordinary tables in its **WAL** (write-ahead log). The **primary** sends that log to a **standby server**, which replays it. Such a server is read-only, and has nothing to do with a Pacemaker node on standby.

      To make one, open the service `postgresql` in both nodes' firewalls. By default the server listens only on localhost, so add `listen_addresses = '*'` to `postgresql.conf` and restart it. Add a line such as `host replication postgres 192.168.90.0/24 trust` to the primary's `pg_hba.conf`, and run `systemctl reload postgresql`. Then, after `su - postgres`, copy the data with `pg_basebackup`. A server starts as a standby if its data directory has the file `standby.signal`. This chapter's cluster already replicates. `trust` lets anyone on that network copy the whole database, so in production use `scram-sha-256` and an account for replication alone.
  - diagram:
      ko: 동기 복제에서는 대기 서버가 로그를 받은 뒤에야 커밋이 확정됩니다.
      en: A synchronous commit is confirmed only when the standby has its log.
    rows:
      - - {id: a, text: {ko: 클라이언트, en: Client}}
      - - {id: b, text: {ko: "node1\n주 서버", en: "node1\nprimary"}, tone: accent}
      - - {id: c, text: {ko: "node2\n대기 서버", en: "node2\nstandby"}, tone: good}
    links:
      - {from: a, to: b, style: both, text: COMMIT}
      - {from: b, to: c, style: both, text: WAL}
  - show: node1# psql -h node1 -U postgres -xc 'SELECT application_name, sent_lsn, flush_lsn, sync_state FROM pg_stat_replication'
    notes:
      - at: flush_lsn
        ko: 대기 서버가 디스크에 기록한 로그 위치입니다. 이 뒤의 변경은 페일오버하면 사라질 수 있습니다.
        en: The log position that the standby has on disk. A failover can lose whatever comes after it.
      - at: sync_state
        ko: "`synchronous_commit`이 `local`이나 `off`가 아니면 커밋이 이 서버를 기다립니다."
        en: Commits wait for this server, unless `synchronous_commit` is `local` or `off`.
  - ko: |
      ### Pacemaker가 맡는 일

      `ocf:heartbeat:pgsql`은 `notify=true`인 승격 가능 클론으로 실행합니다. `node_list`에는 노드를, `master_ip`에는 승격된 인스턴스를 따라가는 가상 IP를 적습니다. 서버는 에이전트만 시작해야 하므로 `systemctl disable --now postgresql`을 실행해 둡니다. 리소스와 제약 조건은 `pcs -f db.xml`로 파일에 준비한 뒤 한꺼번에 적용합니다.

      실제 노드에서는 호스트 이름을 클러스터의 노드 이름과 같게 합니다. 일부 버전의 에이전트는 호스트 이름을 노드 이름으로 여기므로, 둘이 다르면 시작하지 못합니다. Debian 12의 Pacemaker 2.1.5에서는 `crm_attribute`가 에이전트의 `-v -INFINITY`를 옵션으로 읽기 때문에 이름이 같아도 시작하지 못합니다.

      | `rep_mode` | 주 서버가 죽으면 | 대기 서버가 죽으면 |
      |---|---|---|
      | `async` | 확정된 트랜잭션이 사라질 수 있습니다 | 영향이 없습니다 |
      | `sync` | 대기 서버가 동기 상태였다면 확정된 트랜잭션은 남습니다 | 에이전트가 그 서버를 포기할 때까지 커밋이 기다립니다 |
    en: |
      ### What Pacemaker adds

      `ocf:heartbeat:pgsql` runs as a promotable clone with `notify=true`. `node_list` names the nodes, and `master_ip` a virtual IP that follows the promoted instance. Only the agent may start the servers, so run `systemctl disable --now postgresql`. Prepare the resources and constraints in a file, with `pcs -f db.xml`, and push them together.

      On real nodes, give each host the same name as its cluster node, because some versions of the agent take one for the other and never start. With Debian 12's Pacemaker 2.1.5 it fails even then, because `crm_attribute` reads the agent's `-v -INFINITY` as options.

      | `rep_mode` | If the primary dies | If the standby dies |
      |---|---|---|
      | `async` | confirmed transactions may be lost | clients notice nothing |
      | `sync` | confirmed transactions survive, if the standby was in sync | commits wait until the agent gives up on it |
  - ko: |
      예를 들어 `pcs cluster cib db.xml`로 설정을 복사한 뒤 다음을 입력하고 `pcs cluster cib-push db.xml --config`로 적용합니다. 주 서버와 함께 다닐 리소스는 그룹 shop에 넣습니다.

      ```
      pcs -f db.xml resource create db pgsql rep_mode=sync node_list='node1 node2' master_ip=192.168.90.201 op monitor interval=4s monitor interval=3s role=Promoted promotable notify=true
      pcs -f db.xml resource create source IPaddr2 ip=192.168.90.201 cidr_netmask=24 --group shop
      pcs -f db.xml constraint colocation add shop with Promoted db-clone
      pcs -f db.xml constraint order promote db-clone then start shop
      ```

      응답 없는 대기 서버는 `wal_sender_timeout`(기본값 60초)이 지나야 포기하므로, 커밋이 기다리는 시간을 줄이려면 `postgresql.conf`에서 이 값을 낮춥니다.

      `rep_mode` 같은 파라미터를 바꾸면 서버가 재시작되며, 그 사이에 페일오버가 일어나 이전 주 서버가 합류하지 못할 수 있습니다. 대기 서버의 노드를 먼저 스탠바이로 전환하고, 클론을 비활성화한 채로 바꾸십시오.
    en: |
      For example, copy the configuration with `pcs cluster cib db.xml`, type these lines, and apply them with `pcs cluster cib-push db.xml --config`. The group shop holds whatever must follow the primary.

      ```
      pcs -f db.xml resource create db pgsql rep_mode=sync node_list='node1 node2' master_ip=192.168.90.201 op monitor interval=4s monitor interval=3s role=Promoted promotable notify=true
      pcs -f db.xml resource create source IPaddr2 ip=192.168.90.201 cidr_netmask=24 --group shop
      pcs -f db.xml constraint colocation add shop with Promoted db-clone
      pcs -f db.xml constraint order promote db-clone then start shop
      ```

      A silent standby server is given up only after `wal_sender_timeout`, 60 seconds by default. To shorten the commits' wait, lower it in `postgresql.conf`.

      Changing a parameter such as `rep_mode` restarts the servers, which can cause a failover and lock the old primary out. Put the standby server's node in standby first, and make the change while the clone is disabled.
  - figure: two-primaries
  - show: node1# crm_mon -1A | sed -n '/Node Attributes/,$p'
    notes:
      - at: LATEST
        ko: 최신 데이터가 있는 노드입니다. 이 속성은 재부팅해도 남습니다.
        en: This node has the newest data. The attribute survives a reboot.
      - at: STREAMING
        ko: 승격할 수 있는 대기 서버입니다. `DISCONNECT`이면 혼자 남아도 승격되지 않습니다.
        en: This standby may be promoted. With `DISCONNECT` it is not, even as the last node.
  - ko: |
      ### 예전 주 서버

      승격된 서버는 새 **타임라인**(timeline)을 시작합니다. 예전 주 서버에 그 뒤의 변경이 있으면 두 사본은 갈라진 것이고 합칠 수 없습니다. node1을 펜싱해 봅니다.
    en: |
      ### The old primary

      A promoted server begins a new **timeline**. If the old primary has changes beyond that point, the copies have diverged, and can't be merged. Fence node1.
  - type: |
      node2# pcs stonith fence node1; sleep 60
  - show: node2# pcs status | grep -E 'Promoted|Stopped|lock'
    notes:
      - at: PGSQL.lock
        ko: 승격할 때 만든 잠금 파일 때문에 node1의 서버는 관리자가 확인하기 전까지 시작되지 않습니다.
        en: The lock file from its promotion keeps node1 out until someone has looked at its data.
  - ko: |
      필요한 행이 있으면 `pg_ctl`로 서버를 클러스터 밖에서 시작해 먼저 꺼냅니다. 그다음 데이터를 새로 복사하거나 `pg_rewind`로 갈라진 지점까지 되감습니다. 되감으려면 `wal_log_hints`나 데이터 체크섬이 미리 켜져 있어야 합니다. 아래 명령은 `pg_ctl status`의 종료 코드가 3일 때, 즉 서버가 중지되어 있을 때만 진행합니다. `pg_isready`는 실행 중인 서버가 복구하는 동안에도 실패하므로 안전장치가 되지 못합니다. `pg_rewind`가 도중에 실패하면 데이터 디렉터리를 대개 복구할 수 없으므로 먼저 복사해 두십시오.
    en: |
      If it has rows that you need, start it outside the cluster with `pg_ctl` and save them first. Then copy the data afresh, or take it back to the fork with `pg_rewind`, which needs `wal_log_hints` or data checksums to have been on. The command below goes on only if `pg_ctl status` exits with 3, which means that the server is stopped. `pg_isready` would be no guard: it also fails while a running server is recovering. If `pg_rewind` fails midway, the data directory is usually beyond repair, so copy it first.
  - type: |
      node1# su - postgres -c 'pg_ctl status -D data; test $? = 3 && pg_basebackup -h node2 -D fresh && rm -rf data && mv fresh data && rm -f tmp/PGSQL.lock'
      node1# pcs resource cleanup db; sleep 20
mistakes:
  ko: |
    - **잠금 파일만 지우기.** 갈라진 사본은 시작되더라도 주 서버를 따라가지 못합니다. 잠금 파일만 지워도 되는 것은 다른 노드가 승격된 적이 없어 그 노드가 여전히 `LATEST`일 때뿐입니다.
    - **동기 복제로 펜싱을 대신하기.** 펜싱 없이 링크가 끊어지면 양쪽 모두 기다리기를 그만두고 주문을 받습니다.
    - **복제를 백업으로 여기기.** 실수로 실행한 `DELETE`도 복제됩니다.
  en: |
    - **Deleting only the lock file.** A diverged copy may start, but it can't follow the primary. That is safe only if no other node was promoted, so that this one is still `LATEST`.
    - **Taking synchronous replication for fencing.** Without fencing, a failed link makes both sides stop waiting and take orders.
    - **Taking replication for a backup.** A mistaken `DELETE` is replicated too.
summary:
  ko: |
    - 비동기 복제는 확정된 트랜잭션을 잃을 수 있고 동기 복제는 커밋을 기다리게 합니다.
    - 페일오버는 예전 주 서버가 대기 서버로 돌아와야 끝납니다.
    - 주 서버가 둘이 되는 것은 펜싱으로 막습니다.
  en: |
    - Asynchronous replication can lose confirmed transactions. Synchronous replication makes commits wait.
    - A failover is finished only when the old primary is back as a standby.
    - Fencing is what prevents two primaries.
explainers:
  - id: two-primaries
    title: {ko: 동기 복제면 충분할까, en: Is synchronous replication enough?}
    after: replicated-db
    customers: true
    story:
      ko: node1이 node2로 동기 복제하는 중에 두 노드 사이가 끊어집니다.
      en: node1 replicates synchronously to node2, and the nodes lose each other.
    knob: {ko: 안전장치, en: Safeguard}
    stops:
      - {value: "stonith-enabled=false", label: {ko: "없음", en: "none"}}
      - {value: "stonith-enabled=true", label: {ko: "펜싱", en: "fencing"}}
      - {value: "stonith-enabled=false no-quorum-policy=demote", label: {ko: "쿼럼 정책", en: "quorum policy"}}
    draws: [votes, promoted]
    prepare: |
      node1# pcs property set {{knob}}
    play: |
      split# node2
      wait# 60
    question:
      ko: 어느 노드가 승격되어 있습니까?
      en: Which nodes are promoted?
    gauge: {kind: promoted, resource: db, nodes: 2}
    settings:
      - value: stonith-enabled=false
        gives: node1 node2
        because:
          ko: 양쪽 모두 상대가 죽었다고 보고 혼자 주문을 받습니다. 어느 쪽을 버려도 그쪽의 주문이 사라집니다.
          en: Each side takes the other for dead, and takes orders alone. Whichever you discard, its orders go with it.
      - value: stonith-enabled=true
        gives: node1
        because:
          ko: node2는 승격되기 전에 펜싱되었습니다.
          en: node2 was fenced before it could be promoted.
      - value: stonith-enabled=false no-quorum-policy=demote
        gives: node1 node2
        because:
          ko: 여기서는 `two_node` 때문에 양쪽 모두 쿼럼을 유지하므로 이 정책은 적용되지 않습니다.
          en: With `two_node`, both sides keep quorum, so the policy never applies.
questions:
  - id: replication-stale
    prepare: |
      node1# pcs node standby node2; sleep 20; pcs node standby node1; sleep 10; pcs node unstandby node2; sleep 30
    show: node2# crm_mon -1A | sed -n '/Node List/,$p'
    ask:
      ko: node2의 서버는 실행 중인데 승격되지 않습니다. 왜 그렇습니까?
      en: The server of node2 runs, but is not promoted. Why?
    choices:
      - ko: node1이 혼자 확정한 트랜잭션이 node2에 없을 수 있습니다.
        en: It may lack transactions that node1 confirmed alone.
      - ko: node1이 스탠바이여서 클러스터에 쿼럼이 없습니다.
        en: The cluster has no quorum while node1 is on standby.
      - ko: 승격하려면 가상 IP가 먼저 시작되어야 합니다.
        en: The virtual IP must be started before any promotion.
    evidence:
      at: DISCONNECT
      ko: node1이 주 서버일 때 복제가 끊겼습니다. 에이전트는 데이터 손실 대신 서비스 중단을 택합니다.
      en: It stopped following while node1 was the primary. The agent prefers an outage to losing data.
