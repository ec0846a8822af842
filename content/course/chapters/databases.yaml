after: volume
text:
  - ko: 데이터베이스도 같은 틀을 따릅니다. 프로그램과 설정은 모든 노드에, 데이터 디렉터리는 공유 볼륨에 둡니다. 이 장의 클러스터는 그룹 shop으로 node1의 `/srv`에 볼륨을 마운트해 두었습니다.
    en: "A database follows the same pattern: program and configuration on every node, the data directory on a shared
      volume. This chapter's cluster already has one on `/srv` of node1, in the group shop."
  - type: |
      node1-3# dnf -y install mariadb-server; printf '[mysqld]\ndatadir=/srv/mysql\nbind-address=192.168.90.210\n' > /etc/my.cnf.d/shop.cnf
      node1# mkdir /srv/mysql; chown mysql:mysql /srv/mysql
  - ko: 서버는 없는 주소에 바인드할 수 없으므로 주소가 먼저입니다. 장애 뒤에는 로그를 복구하느라 오래 걸리니 시작 제한 시간을 넉넉히 줍니다.
    en: "A server can't bind to an address that isn't there, so the address comes first. After a crash it must replay its
      log: give the start plenty of time."
  - type: |
      node1# pcs resource create vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group shop
      node1# pcs resource create db systemd:mariadb op start timeout=120s --group shop --wait
      node1# mysql -e 'create database shop; show databases'
  - ko: PostgreSQL은 데이터 디렉터리를 한 노드에서 한 번만 초기화합니다. Tomcat처럼 데이터를 갖지 않는 서버는 옮길 필요 없이 클론으로 모든 노드에서 실행해도 됩니다.
    en: "For PostgreSQL, initialise the data directory once, on one node. A server that keeps no data, as Tomcat here,
      needn't move at all: a clone runs it everywhere."
  - type: |
      node1-3# dnf -y install postgresql-server tomcat
      node1# mkdir /srv/pgsql; chown postgres:postgres /srv/pgsql; su - postgres -c 'initdb -D /srv/pgsql'
      node1# pcs resource create pg pgsql pgdata=/srv/pgsql --group shop --wait
      node1# pcs resource create app systemd:tomcat clone --wait
      node1# pcs node standby node1 --wait
      node2# mysql shop -e 'select database()'; pg_isready
explainers:
  - id: datadir
    title: {ko: 서비스는 옮겨도 데이터는?, en: The service moves. Does the data?}
    after: volume
    story:
      ko: 공유 볼륨은 /srv에 있습니다. node1의 MariaDB에 행을 하나 쓰고 전원을 뽑습니다.
      en: The shared volume is on /srv. A row is written to MariaDB on node1, and the plug is pulled.
    knob: {ko: 데이터 디렉터리, en: Data directory}
    prepare: |
      node1-2# dnf -y install mariadb-server; printf '[mysqld]\ndatadir={{knob}}\n' > /etc/my.cnf.d/shop.cnf; mkdir -p {{knob}}; chown mysql:mysql {{knob}}
      node1# pcs resource create db systemd:mariadb --group shop --wait
    play: |
      node1# mysql -e 'create database shop; create table shop.orders (id int); insert into shop.orders values (1001)'
      host# virsh destroy node1
      wait# 40
      node2# mysql -e 'select * from shop.orders'
    question:
      ko: node2에서 그 행을 읽을 수 있습니까?
      en: Can the row be read on node2?
    gauge: {kind: works}
    settings:
      - value: /srv/mysql
        gives: yes
        shows: "1001"
        because:
          ko: 커밋한 것은 공유 디스크에 있고, node2가 그대로 이어받습니다.
          en: What was committed is on the shared disk, and node2 goes on from there.
      - value: /var/lib/mysql
        gives: no
        shows: doesn't exist
        because:
          ko: 모두 초록색이지만 node2는 자기 디스크의 빈 데이터베이스를 열었습니다.
          en: All is green, but node2 has opened an empty database on its own disk.
      - value: /opt/mysql
        gives: no
        shows: doesn't exist
        because:
          ko: 경로가 같아도 노드마다 다른 디스크입니다.
          en: The path is the same on both nodes; the disk is not.
