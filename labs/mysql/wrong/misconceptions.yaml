- when: >-
    follows('mysql_srv', 'mysql_vip') && !waitsFor('mysql_srv', 'mysql_vip') && !waitsFor('mysql_vip', 'mysql_srv')
    && !cib('node3', "//rsc_order[@then='mysql_srv' or @first='mysql_srv' or .//resource_ref[@id='mysql_srv']]")
  ko: >-
    MySQL을 주소와 같은 노드에 두면 다 된 것 같습니다.
    그러나 코로케이션은 위치만 정하고 순서는 정하지 않으므로, 바인드할 주소가 생기기 전에 MySQL이 시작될 수 있습니다.
    순서 제약 조건도 추가하십시오.
  en: >-
    Keeping MySQL with its address seems to cover everything.
    But a colocation says only where, not when, so MySQL may start before the address that it binds is there.
    Add an order too.
  explains: [service, disable]
  attempts:
    - from: wrong/colocation-only.sh

- common: order-without-colocation
  when: >-
    waitsFor('mysql_srv', 'mysql_vip') && !cib('node3', "//rsc_colocation[.//@*='mysql_srv']") && !follows('mysql_srv', 'mysql_vip')
  explains: [service, second]
  attempts:
    - from: wrong/order-only.sh

- common: service-enabled
  explains: [prepared, second, weaknesses]
  attempts:
    - append: node3# systemctl enable mysqld

- when: size(resources('IPaddr2 ip=192.168.90.210')) > 1
  ko: >-
    `--force`로 pcs의 경고를 넘기면 문제가 없어 보입니다.
    그러나 이제 두 리소스가 한 주소를 관리하므로, 주소가 두 노드에 생기거나 한쪽이 다른 쪽의 주소를 내릴 수 있습니다.
    이전 리소스를 삭제하십시오.
  en: >-
    `--force` gets past pcs's objection, so it looks harmless.
    But two resources now manage one address, and may put it on two nodes or take it from each other.
    Delete the old one.
  explains: [address]
  attempts:
    - append: node3# pcs resource create old_vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 --force

- when: >-
    waitsFor('mysql_vip', 'mysql_srv') && !waitsFor('mysql_srv', 'mysql_vip')
    && file('node3', '/etc/my.cnf.d/cluster.cnf').contains('bind-address=192.168.90.210')
  ko: >-
    데이터베이스가 준비된 뒤에 주소를 올리는 편이 클라이언트에게 안전해 보입니다.
    그러나 MySQL은 그 주소에 바인드하므로, 주소가 없으면 시작하지 못합니다.
    주소를 먼저 시작하십시오.
  en: >-
    It seems safer for clients if the address comes up only once the database is ready.
    But MySQL binds to that address, and can't start without it.
    Start the address first.
  explains: [address, service]
  attempts:
    - replace:
        order mysql_vip then mysql_srv: order mysql_srv then mysql_vip

- common: runtime-firewall
  when: >-
    ['node2', 'node3'].exists(n, 'mysql' in machines[n].firewall.runtime
    && !('mysql' in machines[n].firewall.permanent))
  explains: [prepared, second]
  attempts:
    - append: node3# firewall-cmd --permanent --remove-service=mysql

- common: firewall-stopped
  explains: [prepared, second]
  attempts:
    - append: |
        node3# firewall-cmd --permanent --remove-service=mysql
        node3# systemctl stop firewalld

- common: finite-colocation
  when: >-
    cib('node3', "//rsc_colocation[@rsc='mysql_srv'][@with-rsc='mysql_vip'][@score > 0][@score < 1000000]")
    && !follows('mysql_srv', 'mysql_vip') && !follows('mysql_vip', 'mysql_srv')
  explains: [service]
  attempts:
    - replace: {score=INFINITY: score=500}

- common: optional-order
  when: >-
    cib('node3', "//rsc_order[@first='mysql_vip'][@then='mysql_srv'][@kind='Optional']")
    && !waitsFor('mysql_srv', 'mysql_vip')
  explains: [service, disable]
  attempts:
    - replace: {order mysql_vip then mysql_srv: order mysql_vip then mysql_srv kind=Optional}

- common: fencing-off
  explains: [fencing]
  attempts:
    - append: node1# pcs property set stonith-enabled=false
