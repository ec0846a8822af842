# A database that listens on a virtual address: colocation and order, without a shared disk.
id: mysql
format: 2
exercise: ex13
title:
  ko: MySQL 서비스
  en: MySQL service
world: ready
machines: [node3, node2, node1, node4]

goals:
  - id: prepared
    level: required
    text:
      ko: "node3에 MySQL, bind-address, 방화벽이 준비되고 시작은 클러스터에 맡깁니다."
      en: "node3 has MySQL, its bind-address and an open firewall, and leaves the start to the cluster."
    checks:
      - holds: >-
          'mysql-server' in machines.node3.packages
        otherwise:
          ko: "node3에 mysql-server가 없습니다."
          en: "node3 has no mysql-server."
      - holds: >-
          ['/etc/my.cnf', '/etc/my.cnf.d/cluster.cnf', '/etc/my.cnf.d/mysql-server.cnf'].exists(f,
          file('node3', f).matches('(^|\\n) *bind[-_]address *= *.?192.168.90.210'))
        otherwise:
          ko: "node3의 cluster.cnf에 bind-address=192.168.90.210 설정이 없습니다."
          en: "cluster.cnf of node3 doesn't set bind-address=192.168.90.210."
      - holds: >-
          'mysql' in machines.node3.firewall.permanent && 'mysql' in machines.node3.firewall.runtime
        otherwise:
          ko: "node3의 방화벽이 지금 또는 재부팅 뒤에 mysql 서비스를 허용하지 않습니다."
          en: "The firewall of node3 lacks the service mysql, now or after a reboot."
      - holds: >-
          !machines.node3.units.mysqld.enabled
        otherwise:
          ko: "node3에서 systemd가 부팅할 때 mysqld를 시작합니다."
          en: "On node3 systemd starts mysqld at boot."

  - id: address
    level: required
    text:
      ko: "192.168.90.210/24 주소는 mysql_vip만 사용하며 node3에서 실행됩니다."
      en: "192.168.90.210/24 belongs to mysql_vip alone, which runs on node3."
    settling: '!idle'
    checks:
      - holds: >-
          !cib('node3', "//primitive[@id='httpd_vip']//nvpair[@value='192.168.90.210']")
        otherwise:
          ko: "httpd_vip가 아직 이 주소를 사용합니다."
          en: "httpd_vip still has this address."
      - holds: >-
          has(machines.node3.cluster.resources.mysql_vip)
        otherwise:
          ko: "mysql_vip 리소스가 없습니다."
          en: "There is no resource mysql_vip."
      - holds: >-
          cib('node3', "//primitive[@id='mysql_vip']//nvpair[@name='ip' and @value='192.168.90.210']")
        otherwise:
          ko: "mysql_vip의 주소가 다릅니다."
          en: "mysql_vip has another address."
      - holds: >-
          cib('node3', "//rsc_location[@node='node3.example.com' and not(starts-with(@score, '-'))]")
        otherwise:
          ko: "node3을 선호하는 제약 조건이 없습니다."
          en: "No constraint prefers node3."
      - holds: >-
          has(machines.node3.cluster.resources.mysql_vip) && machines.node3.cluster.resources.mysql_vip.running == ['node3.example.com'] && '192.168.90.210' in machines.node3.addresses.eth1
        otherwise:
          ko: "mysql_vip가 node3에서 실행 중이 아닙니다."
          en: "mysql_vip doesn't run on node3."

  - id: service
    level: required
    text:
      ko: "systemd 리소스 mysql_srv가 VIP와 같은 노드에서 VIP 다음에 시작되고 VIP로만 응답합니다."
      en: "The systemd resource mysql_srv starts with the VIP and after it, and answers on the VIP only."
    settling: '!idle'
    checks:
      - holds: >-
          cib('node3', "//primitive[@id='mysql_srv' and (@class='systemd' or @class='service') and starts-with(@type, 'mysqld')]")
        otherwise:
          ko: "systemd:mysqld 리소스 mysql_srv가 없습니다."
          en: "There is no resource mysql_srv of systemd:mysqld."
      - holds: >-
          cib('node3', "//rsc_colocation[@rsc='mysql_srv' and @with-rsc='mysql_vip' and contains('+INFINITY', @score)]")
          || cib('node3', "//group/primitive[@id='mysql_vip']/following-sibling::primitive[@id='mysql_srv']")
        otherwise:
          ko: "mysql_srv가 mysql_vip와 다른 노드에 놓일 수 있습니다."
          en: "mysql_srv may be put on another node than mysql_vip."
      - holds: >-
          cib('node3', "//rsc_order[@first='mysql_vip' and @then='mysql_srv' and not(@kind='Optional')]")
          || cib('node3', "//group/primitive[@id='mysql_vip']/following-sibling::primitive[@id='mysql_srv']")
        otherwise:
          ko: "mysql_srv가 mysql_vip보다 먼저 시작될 수 있습니다."
          en: "mysql_srv may start before mysql_vip."
      - holds: >-
          has(machines.node3.cluster.resources.mysql_srv) && machines.node3.cluster.resources.mysql_srv.running == ['node3.example.com']
        otherwise:
          ko: "mysql_srv가 node3에서 실행 중이 아닙니다."
          en: "mysql_srv doesn't run on node3."
      - holds: >-
          machines.node3.listening.filter(s, s.endsWith(':3306')) == ['192.168.90.210:3306']
        otherwise:
          ko: "mysqld가 VIP에서만 접속을 받아야 합니다."
          en: "mysqld has to listen on the VIP and nowhere else."
      - probe: {machine: node1, run: mysqladmin -h 192.168.90.210 ping}
        otherwise:
          ko: "node1이 VIP에서 응답을 받지 못합니다."
          en: "node1 gets no answer from the VIP."

  - id: second
    level: extended
    text:
      ko: "node2가 넘겨받을 수 있습니다."
      en: "node2 can take over."
    checks:
      - holds: >-
          'mysql-server' in machines.node2.packages
        otherwise:
          ko: "node2에 mysql-server가 없습니다."
          en: "node2 has no mysql-server."
      - holds: >-
          ['/etc/my.cnf', '/etc/my.cnf.d/cluster.cnf', '/etc/my.cnf.d/mysql-server.cnf'].exists(f,
          file('node2', f).matches('(^|\\n) *bind[-_]address *= *.?192.168.90.210'))
        otherwise:
          ko: "node2의 cluster.cnf에 bind-address=192.168.90.210 설정이 없습니다."
          en: "cluster.cnf of node2 doesn't set bind-address=192.168.90.210."
      - holds: >-
          'mysql' in machines.node2.firewall.permanent && 'mysql' in machines.node2.firewall.runtime
        otherwise:
          ko: "node2의 방화벽이 지금 또는 재부팅 뒤에 mysql 서비스를 허용하지 않습니다."
          en: "The firewall of node2 lacks the service mysql, now or after a reboot."
      - holds: >-
          !machines.node2.units.mysqld.enabled
        otherwise:
          ko: "node2에서 systemd가 부팅할 때 mysqld를 시작합니다."
          en: "On node2 systemd starts mysqld at boot."
      - holds: >-
          !cib('node3', "//node_state[@uname='node2.example.com']//nvpair[starts-with(@name, 'fail-count-mysql') and @value='INFINITY']")
        otherwise:
          ko: "node2에 시작 실패가 기록되어 있습니다."
          en: "A failed start is on record for node2."

hints:
  - goal: prepared
    when: &package-if >-
      !('mysql-server' in machines.node3.packages)
    nudge: &package-look
      ko: "node3에서 rpm -q mysql-server를 봅니다."
      en: "Look at rpm -q mysql-server on node3."
    diagnosis: &package-why
      ko: "클러스터는 유닛을 시작할 뿐 설치하지 않습니다. mariadb-server와는 함께 설치할 수 없습니다."
      en: "The cluster starts a unit, it doesn't install it. mariadb-server can't stay beside it."
    command: &package
      machine: node3
      type: >-
        dnf install -y mysql-server --allowerasing
  - goal: prepared
    when: &bind-if >-
      !(['/etc/my.cnf', '/etc/my.cnf.d/cluster.cnf', '/etc/my.cnf.d/mysql-server.cnf'].exists(f,
      file('node3', f).matches('(^|\\n) *bind[-_]address *= *.?192.168.90.210')))
    nudge: &bind-look
      ko: "node3에서 mysqld --print-defaults를 봅니다."
      en: "Look at mysqld --print-defaults on node3."
    diagnosis: &bind-why
      ko: "bind-address가 없으면 노드의 모든 주소에서 접속을 받습니다. 이 파일은 노드마다 따로 있습니다."
      en: "Without bind-address the server listens on every address of its node. Each node has a file of its own."
    command: &bind
      machine: node3
      type: >-
        printf '[mysqld]\nbind-address=192.168.90.210\n' > /etc/my.cnf.d/cluster.cnf
  - goal: prepared
    when: &firewall-if >-
      !('mysql' in machines.node3.firewall.permanent && 'mysql' in machines.node3.firewall.runtime)
    nudge: &firewall-look
      ko: "node3에서 firewall-cmd --list-services를 봅니다."
      en: "Look at firewall-cmd --list-services on node3."
    diagnosis: &firewall-why
      ko: "3306번 포트가 막혀 있어도 클러스터는 Started로 표시합니다."
      en: "The cluster says Started also while port 3306 is barred."
    command: &firewall
      machine: node3
      type: >-
        firewall-cmd --permanent --add-service=mysql; firewall-cmd --reload
  - goal: prepared
    when: &unit-if >-
      machines.node3.units.mysqld.enabled
    nudge: &unit-look
      ko: "node3에서 systemctl is-enabled mysqld를 봅니다."
      en: "Look at systemctl is-enabled mysqld on node3."
    diagnosis: &unit-why
      ko: "부팅 직후에는 VIP가 없습니다. 시작은 클러스터에만 맡깁니다."
      en: "At boot the VIP isn't there. Only the cluster may start the server."
    command: &unit
      machine: node3
      type: >-
        systemctl disable mysqld
  - goal: address
    when: &taken-if >-
      cib('node3', "//primitive[@id='httpd_vip']//nvpair[@value='192.168.90.210']")
    nudge: &taken-look
      ko: "pcs resource config를 봅니다."
      en: "Look at pcs resource config."
    diagnosis: &taken-why
      ko: "주소가 같은 리소스가 둘이면 두 노드가 한 주소에 응답할 수 있습니다."
      en: "With two resources for one address, two nodes may answer for it."
    command: &taken
      machine: node3
      type: >-
        pcs resource delete httpd_vip
  - goal: address
    when: &vip-if >-
      !(has(machines.node3.cluster.resources.mysql_vip))
    nudge: &vip-look
      ko: "pcs resource config를 봅니다."
      en: "Look at pcs resource config."
    diagnosis: &vip-why
      ko: "주소가 노드를 옮겨 다니려면 리소스여야 합니다."
      en: "To move between nodes, an address has to be a resource."
    command: &vip
      machine: node3
      type: >-
        pcs resource create mysql_vip ocf:heartbeat:IPaddr2 ip=192.168.90.210 cidr_netmask=24 nic=eth1
  - goal: address
    when: &ip-if >-
      !(cib('node3', "//primitive[@id='mysql_vip']//nvpair[@name='ip' and @value='192.168.90.210']"))
    nudge: &ip-look
      ko: "pcs resource config를 봅니다."
      en: "Look at pcs resource config."
    diagnosis: &ip-why
      ko: "ip는 bind-address와 같아야 합니다."
      en: "Its ip has to be the server's bind-address."
    command: &ip
      machine: node3
      type: >-
        pcs resource update mysql_vip ip=192.168.90.210
  - goal: address
    when: &prefer-if >-
      !(cib('node3', "//rsc_location[@node='node3.example.com' and not(starts-with(@score, '-'))]"))
    nudge: &prefer-look
      ko: "pcs constraint를 봅니다."
      en: "Look at pcs constraint."
    diagnosis: &prefer-why
      ko: "점수가 없으면 클러스터는 한가한 노드를 고릅니다."
      en: "Without a score the cluster takes whichever node has least to do."
    command: &prefer
      machine: node3
      type: >-
        pcs constraint location mysql_vip prefers node3.example.com=100 node2.example.com=50
  - goal: address
    when: >-
      !(has(machines.node3.cluster.resources.mysql_vip) && machines.node3.cluster.resources.mysql_vip.running == ['node3.example.com'] && '192.168.90.210' in machines.node3.addresses.eth1)
    nudge:
      ko: "pcs status와 /var/log/mysql/mysqld.log를 봅니다."
      en: "Look at pcs status and /var/log/mysql/mysqld.log."
    diagnosis:
      ko: "실패 기록이 남아 있으면 그 노드로 돌아오지 않습니다."
      en: "A resource doesn't come back to a node while a failed start is on record there."
    command:
      machine: node3
      type: >-
        pcs resource enable mysql_vip; pcs resource refresh
  - {goal: service, when: *package-if, nudge: *package-look, diagnosis: *package-why, command: *package}
  - {goal: service, when: *bind-if, nudge: *bind-look, diagnosis: *bind-why, command: *bind}
  - {goal: service, when: *firewall-if, nudge: *firewall-look, diagnosis: *firewall-why, command: *firewall}
  - {goal: service, when: *unit-if, nudge: *unit-look, diagnosis: *unit-why, command: *unit}
  - {goal: service, when: *taken-if, nudge: *taken-look, diagnosis: *taken-why, command: *taken}
  - {goal: service, when: *vip-if, nudge: *vip-look, diagnosis: *vip-why, command: *vip}
  - {goal: service, when: *ip-if, nudge: *ip-look, diagnosis: *ip-why, command: *ip}
  - {goal: service, when: *prefer-if, nudge: *prefer-look, diagnosis: *prefer-why, command: *prefer}
  - goal: service
    when: >-
      !(cib('node3', "//primitive[@id='mysql_srv' and (@class='systemd' or @class='service') and starts-with(@type, 'mysqld')]"))
    nudge:
      ko: "pcs resource config를 봅니다."
      en: "Look at pcs resource config."
    diagnosis:
      ko: "유닛 이름은 mysqld입니다. 제약 조건보다 먼저 시작하지 않도록 --disabled로 만듭니다."
      en: "The unit is called mysqld. With --disabled it doesn't start before it has its constraints."
    command:
      machine: node3
      type: >-
        pcs resource delete mysql_srv 2> /dev/null; pcs resource create mysql_srv systemd:mysqld op monitor interval=30s --disabled
  - goal: service
    when: &with-if >-
      !(cib('node3', "//rsc_colocation[@rsc='mysql_srv' and @with-rsc='mysql_vip' and contains('+INFINITY', @score)]")
      || cib('node3', "//group/primitive[@id='mysql_vip']/following-sibling::primitive[@id='mysql_srv']"))
    nudge: &with-look
      ko: "pcs constraint를 봅니다."
      en: "Look at pcs constraint."
    diagnosis: &with-why
      ko: "order는 시점만 정합니다. 장소는 colocation이 정합니다."
      en: "An order says when. Only a colocation says where."
    command: &with
      machine: node3
      type: >-
        pcs constraint colocation add mysql_srv with mysql_vip INFINITY
  - goal: service
    when: &after-if >-
      !(cib('node3', "//rsc_order[@first='mysql_vip' and @then='mysql_srv' and not(@kind='Optional')]")
      || cib('node3', "//group/primitive[@id='mysql_vip']/following-sibling::primitive[@id='mysql_srv']"))
    nudge: &after-look
      ko: "pcs constraint를 봅니다."
      en: "Look at pcs constraint."
    diagnosis: &after-why
      ko: "주소보다 먼저 시작한 서버는 Cannot assign requested address로 끝납니다."
      en: "A server that starts before its address ends with Cannot assign requested address."
    command: &after
      machine: node3
      type: >-
        pcs constraint order mysql_vip then mysql_srv
  - goal: service
    when: >-
      !(has(machines.node3.cluster.resources.mysql_srv) && machines.node3.cluster.resources.mysql_srv.running == ['node3.example.com'])
    nudge:
      ko: "pcs status와 /var/log/mysql/mysqld.log를 봅니다."
      en: "Look at pcs status and /var/log/mysql/mysqld.log."
    diagnosis:
      ko: "비활성 상태이거나 이전의 시작 실패가 기록되어 있습니다."
      en: "It is disabled, or an earlier failed start is on record."
    command:
      machine: node3
      type: >-
        pcs resource enable mysql_srv; pcs resource refresh mysql_srv
  - goal: service
    when: >-
      !(machines.node3.listening.filter(s, s.endsWith(':3306')) == ['192.168.90.210:3306'])
    nudge:
      ko: "node3에서 ss -ltnp를 봅니다."
      en: "Look at ss -ltnp on node3."
    diagnosis:
      ko: "설정 파일은 시작할 때만 읽습니다."
      en: "The server reads its files only when it starts."
    command:
      machine: node3
      type: >-
        pcs resource restart mysql_srv
  - goal: second
    when: >-
      !('mysql-server' in machines.node2.packages)
    nudge:
      ko: "node2에서 rpm -q mysql-server를 봅니다."
      en: "Look at rpm -q mysql-server on node2."
    diagnosis:
      ko: "클러스터는 유닛을 시작할 뿐 설치하지 않습니다. mariadb-server와는 함께 설치할 수 없습니다."
      en: "The cluster starts a unit, it doesn't install it. mariadb-server can't stay beside it."
    command:
      machine: node2
      type: >-
        dnf install -y mysql-server --allowerasing
  - goal: second
    when: >-
      !(['/etc/my.cnf', '/etc/my.cnf.d/cluster.cnf', '/etc/my.cnf.d/mysql-server.cnf'].exists(f,
      file('node2', f).matches('(^|\\n) *bind[-_]address *= *.?192.168.90.210')))
    nudge:
      ko: "node2에서 mysqld --print-defaults를 봅니다."
      en: "Look at mysqld --print-defaults on node2."
    diagnosis:
      ko: "bind-address가 없으면 노드의 모든 주소에서 접속을 받습니다. 이 파일은 노드마다 따로 있습니다."
      en: "Without bind-address the server listens on every address of its node. Each node has a file of its own."
    command:
      machine: node2
      type: >-
        printf '[mysqld]\nbind-address=192.168.90.210\n' > /etc/my.cnf.d/cluster.cnf
  - goal: second
    when: >-
      !('mysql' in machines.node2.firewall.permanent && 'mysql' in machines.node2.firewall.runtime)
    nudge:
      ko: "node2에서 firewall-cmd --list-services를 봅니다."
      en: "Look at firewall-cmd --list-services on node2."
    diagnosis:
      ko: "3306번 포트가 막혀 있어도 클러스터는 Started로 표시합니다."
      en: "The cluster says Started also while port 3306 is barred."
    command:
      machine: node2
      type: >-
        firewall-cmd --permanent --add-service=mysql; firewall-cmd --reload
  - goal: second
    when: >-
      machines.node2.units.mysqld.enabled
    nudge:
      ko: "node2에서 systemctl is-enabled mysqld를 봅니다."
      en: "Look at systemctl is-enabled mysqld on node2."
    diagnosis:
      ko: "부팅 직후에는 VIP가 없습니다. 시작은 클러스터에만 맡깁니다."
      en: "At boot the VIP isn't there. Only the cluster may start the server."
    command:
      machine: node2
      type: >-
        systemctl disable mysqld
  - {goal: second, when: *with-if, nudge: *with-look, diagnosis: *with-why, command: *with}
  - {goal: second, when: *after-if, nudge: *after-look, diagnosis: *after-why, command: *after}
  - goal: second
    when: >-
      cib('node3', "//node_state[@uname='node2.example.com']//nvpair[starts-with(@name, 'fail-count-mysql') and @value='INFINITY']")
    nudge:
      ko: "pcs status와 /var/log/mysql/mysqld.log를 봅니다."
      en: "Look at pcs status and /var/log/mysql/mysqld.log."
    diagnosis:
      ko: "기록을 지우기 전에는 그 노드에서 다시 시도하지 않습니다."
      en: "The cluster doesn't try that node again until the record is cleared."
    command:
      machine: node3
      type: >-
        pcs resource cleanup

exam:
  - id: power
    title: {ko: node3의 전원이 나갑니다., en: node3 loses its power.}
    do:
      # It doesn't rejoin after its fencing, so that the service stays where it went.
      - run: {machine: node3, command: pcs cluster disable}
      - powerOff: node3
    expect:
      - within: 60
        holds: >-
          ['node1', 'node2', 'node4'].exists(n, '192.168.90.210' in machines[n].addresses.eth1
          && '192.168.90.210:3306' in machines[n].listening && 'mysql' in machines[n].firewall.runtime)
        text: {ko: 다른 노드의 서버가 같은 주소에서 접속을 받습니다., en: Another node's server takes connections at the same address.}
  - id: disable
    title: {ko: mysql_vip를 비활성화합니다., en: mysql_vip is disabled.}
    do:
      - run: {machine: node3, command: pcs resource disable mysql_vip}
    expect:
      - within: 30
        holds: >-
          !machines.node3.units.mysqld.active && !('192.168.90.210' in machines.node3.addresses.eth1)
        text: {ko: 서버도 함께 멈춥니다., en: The server stops too.}
    always:
      holds: >-
        !machines.node3.units.mysqld.active || '192.168.90.210' in machines.node3.addresses.eth1
      text: {ko: 서버가 주소보다 먼저 멈춥니다., en: The server goes before its address.}

symptoms:
  - {at: start, machine: node3, run: pcs resource create mysql_vip IPaddr2 ip=192.168.90.210, shows: not unique}
  - {at: end, machine: node1, run: mysqladmin -h 192.168.90.210 ping, shows: is not allowed to connect}
