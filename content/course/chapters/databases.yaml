after: volume
text:
  - ko: |
      데이터베이스는 데이터가 가장 중요하면서도 실수가 가장 눈에 띄지 않는 서비스입니다. 데이터 디렉터리를 엉뚱한 곳에 두어도 페일오버는 성공한 것처럼 보일 수 있습니다. 새 노드에서 서버가 빈 데이터베이스로 시작할 뿐입니다.

      ### 무엇을 어디에 둘까

      구성 방식은 Apache와 같습니다. 프로그램과 `/etc`의 설정 파일은 모든 노드에, 데이터 디렉터리는 공유 볼륨에 둡니다. 기본 설정에서는 커밋할 때마다 그 디스크에 기록하므로 커밋된 트랜잭션은 페일오버해도 남습니다. PostgreSQL의 `synchronous_commit=off`처럼 기록을 미루는 설정을 쓰면 마지막 커밋을 잃을 수 있습니다. 노드 장애 뒤에 새 노드는 데이터베이스 로그를 재생하고, 클라이언트는 가상 IP로 다시 접속합니다.
    en: |
      A database is the service whose data matters most, and the one where a mistake is hardest to see. If its data directory is in the wrong place, a failover can appear to succeed: the server starts on the new node, with an empty database.

      ### What goes where

      The pattern is the same as for Apache. The program and its files in `/etc` are on every node, and the data directory is on a shared volume. By default, every commit is written to that disk, so committed transactions survive a failover. A setting that defers the write, such as PostgreSQL's `synchronous_commit=off`, can lose the last ones. After a node failure, the new node replays the database's log, and clients reconnect to the virtual IP.
  - figure: datadir
  - ko: |
      ### MariaDB와 MySQL

      이 장의 클러스터에는 공유 볼륨을 node1의 `/srv`에 마운트하는 shop 그룹이 이미 있습니다. 설정은 모든 노드에 똑같이 하고, 데이터 디렉터리는 볼륨이 마운트된 노드에서 한 번만 만듭니다.
    en: |
      ### MariaDB and MySQL

      This chapter's cluster already mounts a shared volume on `/srv` of node1, in the group shop. Configure every node identically, but create the data directory only once, where the volume is mounted.
  - type: |
      node1-3# dnf -y install mariadb-server; printf '[mysqld]\ndatadir=/srv/mysql\nbind-address=192.168.90.210\n' > /etc/my.cnf.d/shop.cnf
      node1-3# firewall-cmd --permanent --add-service=mysql; firewall-cmd --reload
      node1# mkdir /srv/mysql; chown mysql:mysql /srv/mysql
  - ko: |
      SELinux는 서버가 `mysqld_db_t` 타입의 파일에만 데이터를 쓰게 하며, 정책은 이 타입을 기본 위치인 `/var/lib/mysql`에 지정합니다. 디렉터리를 옮겼다면 `semanage fcontext`로 규칙을 추가하고 `restorecon`으로 적용합니다. 레이블은 볼륨을 따라가지만 규칙은 노드마다 따로 있습니다. 규칙이 없는 노드에서 누군가 `restorecon`을 실행하면 레이블이 되돌아가므로 규칙은 모든 노드에 추가합니다. `chcon`으로 직접 붙인 레이블도 같은 이유로 오래가지 못합니다.
    en: |
      SELinux lets the server keep its data only in files of the type `mysqld_db_t`, which the policy prescribes for the default location, `/var/lib/mysql`. For another directory, add a rule with `semanage fcontext` and apply it with `restorecon`. The labels travel with the volume, but each node has its own rules. Add the rule everywhere, or a later `restorecon` on a node without it takes the labels away again. Labels that were set directly with `chcon` are lost in the same way.
  - type: |
      node1-3# dnf -y install policycoreutils-python-utils; semanage fcontext -a -t mysqld_db_t '/srv/mysql(/.*)?'
      node1# restorecon -Rv /srv
  - ko: |
      가상 IP가 먼저입니다. 바인드할 주소가 없으면 MariaDB는 시작되지만 MySQL은 시작되지 않습니다. 로그 재생에 시간이 걸리므로 시작 타임아웃은 넉넉히 줍니다. MySQL이라면 패키지는 mysql-server, 리소스는 `systemd:mysqld`입니다. 실제 클라이언트가 접속하기 전에 `mariadb-secure-installation`을 실행하십시오.
    en: |
      The virtual IP comes first: MariaDB starts without the address that it binds, but MySQL doesn't. Give the start a generous timeout, because replaying the log takes time. For MySQL, the package is mysql-server and the resource is `systemd:mysqld`. Run `mariadb-secure-installation` before real clients can connect.
  - type: |
      node1# pcs resource create vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group shop
      node1# pcs resource create db systemd:mariadb op start timeout=120s --group shop --wait
      node1# mysql -e 'create database shop; show databases'
  - ko: |
      ### PostgreSQL과 Tomcat

      PostgreSQL은 `initdb`로 데이터 디렉터리를 한 번만 초기화하고 pgsql 에이전트를 씁니다. SELinux 타입은 `postgresql_db_t`입니다. 여기의 Tomcat처럼 자체 데이터가 없는 애플리케이션 서버는 옮길 필요가 없으므로 클론으로 모든 노드에서 실행합니다. `initdb`의 기본 설정은 모든 로컬 사용자를 슈퍼유저로 접속하게 하므로, 운영 환경에서는 `--auth-local=peer --auth-host=scram-sha-256`을 붙입니다.
    en: |
      ### PostgreSQL and Tomcat

      For PostgreSQL, initialize the data directory once with `initdb`, and use the agent pgsql. Its SELinux type is `postgresql_db_t`. An application server that keeps no data of its own, like Tomcat here, doesn't need to move at all. A clone runs it on every node. By default `initdb` lets every local user in as the superuser, so in production add `--auth-local=peer --auth-host=scram-sha-256`.
  - type: |
      node1-3# dnf -y install postgresql-server tomcat; semanage fcontext -a -t postgresql_db_t '/srv/pgsql(/.*)?'
      node1# mkdir /srv/pgsql; chown postgres:postgres /srv/pgsql; restorecon /srv/pgsql; su - postgres -c 'initdb -D /srv/pgsql'
      node1# pcs resource create pg pgsql pgdata=/srv/pgsql --group shop --wait
      node1# pcs resource create app systemd:tomcat clone --wait
  - ko: |
      `systemd:` 리소스는 서버가 쿼리에 응답하지 않아도 유닛만 활성 상태이면 정상으로 봅니다. OCF 에이전트인 mysql과 pgsql은 모니터 작업에서 시험 쿼리를 실행할 수 있어 더 많은 장애를 감지합니다. 어느 쪽을 쓰든 페일오버하면 진행 중인 트랜잭션은 롤백되고 연결은 모두 끊기므로 애플리케이션이 다시 접속해 재시도해야 합니다.
    en: |
      A `systemd:` resource is healthy as long as its unit is active, even if the server no longer answers queries. The OCF agents mysql and pgsql can run a test query as part of their monitor operation, so they detect more. Whichever you use, a failover rolls back open transactions and closes all connections. Applications must reconnect and retry.
  - ko: |
      끝으로 데이터가 서비스를 따라가는지 확인합니다.
    en: |
      Finally, prove that the data follows the service.
  - type: |
      node1# pcs node standby node1 --wait
  - show: node2# pcs resource status; mysql -Ne 'show databases' | grep shop
    notes:
      - at: \* db
        ko: 그룹 전체가 node2로 옮겨 왔습니다.
        en: The whole group has moved to node2.
      - at: "Started:"
        ko: Tomcat은 옮겨 오지 않았습니다. 다른 노드에서 이미 실행 중이었습니다.
        en: Tomcat didn't move. It was already running on the other nodes.
      - at: ^shop
        ko: node1에서 만든 데이터베이스가 여기에 있습니다.
        en: The database created on node1 is here.
  - ko: |
      `postgresql-setup --initdb`도 데이터 디렉터리를 만들지만 기본 위치는 `/var/lib/pgsql/data`입니다. 그 위치가 공유 볼륨에 있을 때, 볼륨을 마운트한 노드에서 한 번만 실행합니다.
    en: |
      `postgresql-setup --initdb` creates a data directory too, by default in `/var/lib/pgsql/data`. If that is on the shared volume, run it once, on the node that has the volume mounted.
mistakes:
  ko: |
    - **페일오버 뒤에 `pcs status`만 확인하는 것.** 그 전에 쓴 데이터를 조회해 보아야 합니다.
    - **노드마다 사용자 ID가 다른 것.** 볼륨의 파일 소유자는 숫자로 기록되므로 데이터베이스 계정의 ID가 모든 노드에서 같아야 합니다.
    - **정상 시작을 기준으로 타임아웃을 잡는 것.** 정작 필요한 장애 복구 때 타임아웃을 넘길 수 있습니다.
    - **`debug-start`의 성공을 믿는 것.** OCF 에이전트를 쓰면 서버가 셸에서 시작되므로 보통 SELinux의 제한을 받지 않습니다. 클러스터가 시작할 때만 실패한다면 `ausearch -m avc`를 확인합니다.
  en: |
    - **Checking only `pcs status` after a failover.** Query data that you wrote before it.
    - **Different user IDs on the nodes.** Files on the volume are owned by number, so the database account needs the same ID everywhere.
    - **A start timeout sized for a clean start.** It can expire during crash recovery, exactly when you need it.
    - **Trusting a successful `debug-start`.** With an OCF agent, it starts the server from your shell, where SELinux normally doesn't confine it. If it fails only when the cluster starts it, check `ausearch -m avc`.
summary:
  ko: |
    - 데이터 디렉터리는 공유 볼륨에, 그 밖에 서버에 필요한 것은 모든 노드에 둡니다.
    - 공유 볼륨의 데이터베이스는 페일오버하고, 데이터가 없는 서비스는 클론으로 실행할 수 있습니다.
  en: |
    - Put the data directory on the shared volume, and whatever else the server needs on every node.
    - A database on a shared volume fails over. Services without data can be cloned.
explainers:
  - id: datadir
    title: {ko: 데이터도 함께 옮겨 갈까, en: Does the data move too?}
    after: volume
    story:
      ko: 공유 볼륨은 `/srv`에 마운트되어 있습니다. 두 노드에서 쓸 MariaDB의 데이터 디렉터리를 골라 보십시오. node1에서 행을 하나 넣은 뒤 node1의 전원이 나갑니다.
      en: The shared volume is mounted on `/srv`. Choose MariaDB's data directory, the same on both nodes. A row is inserted on node1, and then node1 loses power.
    knob: {ko: 데이터 디렉터리, en: Data directory}
    stops:
      - {value: /var/lib/mysql, label: /var/lib/mysql}
      - {value: /opt/mysql, label: /opt/mysql}
      - {value: /srv/mysql, label: /srv/mysql}
    prepare: |
      node1-2# dnf -y install mariadb-server; echo '[mysqld]' > /etc/my.cnf.d/shop.cnf
      node1-2# echo datadir={{knob}} >> /etc/my.cnf.d/shop.cnf
      node1-2# dir=$(sed -n s/^datadir=//p /etc/my.cnf.d/shop.cnf); mkdir -p $dir; chown mysql:mysql $dir; chcon -t mysqld_db_t $dir
      node1# pcs resource create db systemd:mariadb --group shop --wait
    play: |
      node1# mysql -e 'create database shop; create table shop.orders (id int); insert into shop.orders values (1001)'
      host# virsh destroy node1
      wait# 40
      node2# mysql -e 'select * from shop.orders'
    question:
      ko: node2에 그 행이 있습니까?
      en: Does node2 have the row?
    gauge: {kind: works}
    settings:
      - value: /srv/mysql
        gives: yes
        shows: "1001"
        because:
          ko: 커밋된 행이 공유 디스크에 있어 node2가 그대로 이어받습니다.
          en: The committed row is on the shared disk, and node2 continues from there.
      - value: /var/lib/mysql
        gives: no
        shows: doesn't exist
        because:
          ko: 페일오버는 성공했지만 node2는 로컬 디스크의 빈 데이터베이스를 열었습니다.
          en: The failover succeeded, but node2 opened an empty database on its own disk.
      - value: /opt/mysql
        gives: no
        shows: doesn't exist
        because:
          ko: 경로는 같아도 각 노드의 로컬 디스크에 있는 디렉터리입니다.
          en: The path is the same on both nodes, but it is on each node's own disk.
questions:
  - id: databases-first
    after: trio
    prepare: |
      node1# for r in disk db; do pcs resource create $r ocf:pacemaker:Dummy --group shop; done
    task:
      ko: "`shop` 그룹에 `disk`와 `db`가 있습니다. `db`보다 먼저 시작하는 가상 IP 192.168.90.210을 `vip`라는 이름으로 그룹에 추가하십시오."
      en: The group `shop` contains `disk` and `db`. Add a virtual IP named `vip`, 192.168.90.210, that starts before `db`.
    machine: node1
    solution: pcs resource create vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group shop --before db
    wrong: pcs resource create vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group shop
    check: |
      node1# pcs resource group list | grep 'shop:.*vip.* db' && ping -c1 192.168.90.210
    because:
      ko: 그룹에서 vip가 db보다 앞에 있으므로 데이터베이스가 바인드할 때 주소가 이미 있습니다.
      en: vip now precedes db in the group, so the address exists when the database binds to it.
  - id: databases-denied
    after: volume
    prepare: |
      node1# dnf -y install mariadb-server; printf '[mysqld]\ndatadir=/srv/mysql\n' > /etc/my.cnf.d/shop.cnf; mkdir /srv/mysql; chown mysql:mysql /srv/mysql
      node1# systemctl start mariadb || true
    show: node1# grep -m1 ERROR /var/log/mariadb/mariadb.log; ls -ldZ /srv/mysql
    ask:
      ko: MariaDB가 공유 볼륨에서 시작하지 못합니다. 원인은 무엇입니까?
      en: MariaDB doesn't start on the shared volume. Why?
    choices:
      - ko: 데이터 디렉터리에 SELinux 레이블이 없습니다.
        en: The data directory has no SELinux label.
      - ko: 데이터 디렉터리의 소유자가 잘못되었습니다.
        en: The data directory has the wrong owner.
      - ko: 볼륨이 읽기 전용으로 마운트되어 있습니다.
        en: The volume is mounted read-only.
    evidence:
      at: unlabeled_t
      ko: 소유자와 권한은 맞습니다. 그런데도 Permission denied가 나오면 레이블을 확인합니다.
      en: Owner and permissions are right. When the answer is still "Permission denied", check the label.
  - id: databases-rule
    after: volume
    prepare: |
      node1# dnf -y install policycoreutils-python-utils; mkdir /srv/mysql
    task:
      ko: node1에서 `restorecon`이 `/srv/mysql`과 그 아래의 모든 파일에 `mysqld_db_t` 타입을 붙이게 하십시오.
      en: On node1, make `restorecon` give the type `mysqld_db_t` to `/srv/mysql` and everything below it.
    machine: node1
    solution: semanage fcontext -a -t mysqld_db_t '/srv/mysql(/.*)?'
    wrong: chcon -R -t mysqld_db_t /srv/mysql
    check: |
      node1# touch /srv/mysql/table; restorecon -R /srv; test $(ls -dZ /srv/mysql /srv/mysql/table | grep -c mysqld_db_t) = 2
    because:
      ko: 규칙이 있으므로 레이블을 복원해도 타입이 유지됩니다. 다른 노드에도 같은 규칙이 필요합니다.
      en: With the rule, restoring labels keeps the type. The other nodes need the same rule.
