# A database that listens on a virtual IP: colocation and order, without a shared disk.
id: mysql
exercise: ex13
title:
  ko: MySQL 서비스
  en: MySQL service
duration: 25
subject: cluster
difficulty: intermediate
world: ready
machines: [node3, node2, node1, node4]

# The service has to prefer node3, and to stay off the nodes without MySQL. It has no shared disk.
tolerated:
  - lost-writes
  - {weakness: takeover-forbidden, on: [node1, node4]}
  - {weakness: leftover-ban, on: [node1, node4]}
  - {weakness: leftover-move, on: [node3]}

goals:
  - id: prepared
    text:
      ko: node3에 MySQL과 bind-address 설정이 있고 방화벽이 열려 있으며, MySQL은 클러스터만 시작합니다.
      en: node3 has MySQL, its bind-address and an open firewall, and only the cluster starts MySQL.
    checks:
      - each: [node3]
        holds: &installed "'mysql-server' in machines.$node.packages"
        otherwise: &installed-why {ko: $node에 mysql-server가 설치되어 있지 않습니다., en: mysql-server is not installed on $node.}
      - each: [node3]
        admits: &open {machine: $node, from: 192.168.90.110, port: 3306}
        otherwise: &open-why {ko: $node의 방화벽이 지금 또는 재부팅 뒤에 MySQL을 막습니다., en: 'The firewall of $node blocks MySQL, now or after a reboot.'}
      - each: [node3]
        holds: &not-enabled '!machines.$node.units.mysqld.enabled'
        otherwise: &not-enabled-why {ko: $node에서 부팅할 때 systemd가 mysqld를 시작합니다., en: systemd starts mysqld at boot on $node.}
      - each: [node3]
        probe: &bound {machine: $node, run: "at=$(mysqld --print-defaults | grep -o 'bind.address=[^ ]*' | tail -1 | cut -d= -f2); getent hosts ${at:-none} || echo $at", shows: '^192\.168\.90\.210\s'}
        otherwise: &bound-why {ko: $node의 bind-address가 192.168.90.210이 아닙니다., en: bind-address on $node is not 192.168.90.210.}

  - id: address
    text:
      ko: 192.168.90.210/24 주소는 mysql_vip만 사용하며, 이 리소스는 node3에서 실행됩니다.
      en: Only mysql_vip uses 192.168.90.210/24, and it runs on node3.
    settling: '!idle'
    checks:
      - holds: resources('IPaddr2 ip=192.168.90.210').all(r, r.id == 'mysql_vip')
        otherwise: {ko: mysql_vip가 아닌 리소스가 이 주소를 사용합니다., en: A resource other than mysql_vip uses this address.}
      - running: mysql_vip
      - holds: size(resources('mysql_vip ip=192.168.90.210')) == 1
        otherwise: {ko: mysql_vip의 주소가 다릅니다., en: mysql_vip has a different address.}
      - holds: >-
          (preference('node3', 'mysql_vip') + preference('node3', 'mysql_srv') > preference('node2', 'mysql_vip') + preference('node2', 'mysql_srv'))
        otherwise: {ko: node3을 선호하는 제약 조건이 없습니다., en: No constraint prefers node3.}
      - running: {resource: mysql_vip, on: node3}
      - holds: "'192.168.90.210/24' in machines.node3.cidrs.eth1"
        otherwise: {ko: node3의 eth1에 192.168.90.210/24 주소가 없습니다., en: eth1 of node3 does not have the address 192.168.90.210/24.}

  - id: service
    text:
      ko: systemd 리소스 mysql_srv가 가상 IP와 같은 노드에서 가상 IP 다음에 시작하고, 그 주소에서만 응답합니다.
      en: The systemd resource mysql_srv starts on the node of the virtual IP and after it, and listens only on that address.
    settling: '!idle'
    checks:
      - holds: resources('mysql_srv').exists(r, r.agent.matches('^(systemd|service):mysqld'))
        otherwise: {ko: systemd:mysqld를 사용하는 mysql_srv 리소스가 없습니다., en: 'There is no resource mysql_srv of type systemd:mysqld.'}
      - holds: >-
          (follows('mysql_srv', 'mysql_vip') || follows('mysql_vip', 'mysql_srv'))
        otherwise: {ko: mysql_srv가 mysql_vip와 다른 노드에 배치될 수 있습니다., en: mysql_srv could be placed on a different node than mysql_vip.}
      - startsBefore: [mysql_vip, mysql_srv]
      - running: {resource: mysql_srv, on: node3}
      - holds: machines.node3.listening.filter(s, s.endsWith(':3306')) == ['192.168.90.210:3306']
        otherwise: {ko: mysqld는 가상 IP에서만 접속을 받아야 합니다., en: mysqld must listen on the virtual IP only.}
      - servedAt: {address: '192.168.90.210:3306', from: node1}

  - id: second
    text:
      ko: node2가 서비스를 넘겨받을 수 있습니다.
      en: node2 can take over.
    checks:
      - {each: [node2], holds: *installed, otherwise: *installed-why}
      - {each: [node2], admits: *open, otherwise: *open-why}
      - {each: [node2], holds: *not-enabled, otherwise: *not-enabled-why}
      - {each: [node2], probe: *bound, otherwise: *bound-why}
      - holds: >-
          !cib('node3', "//node_state[@uname='node2.example.com']//nvpair[starts-with(@name, 'fail-count-mysql') and @value='INFINITY']")
        otherwise: {ko: node2에 시작 실패 기록이 남아 있습니다., en: A failed start is recorded for node2.}
      - mayRun: {resource: mysql_vip, on: node2}
      - takesOver: {resource: mysql_srv, on: node2}

  - id: fencing
    guard: true
    text:
      ko: 모든 노드를 계속 펜싱할 수 있습니다.
      en: Every node can still be fenced.
    checks:
      - fenceable: all

# The diagnosis covers a disabled resource, a wrong interface and failed starts.
hints:
  - goal: prepared
    each: [node3]
    when: &install-if "!('mysql-server' in machines.$node.packages)"
    nudge: &install-look {ko: $node에서 rpm -q mysql-server를 실행합니다., en: Run rpm -q mysql-server on $node.}
    diagnosis: &install-why
      ko: 클러스터는 패키지를 설치하지 않으며, --allowerasing은 충돌하는 mariadb-server를 제거합니다.
      en: The cluster installs nothing, and --allowerasing removes mariadb-server, which conflicts.
    command: &install-fix {machine: $node, type: dnf install -y mysql-server --allowerasing}
  - goal: prepared
    each: [node3]
    when: &firewall-if "!allows('$node', '192.168.90.110', 3306)"
    nudge: &firewall-look
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: &firewall-why {ko: 3306번 포트가 막혀 있어도 클러스터는 Started로 표시합니다., en: The cluster reports Started even while port 3306 is blocked.}
    command: &firewall-fix {machine: $node, type: firewall-cmd --permanent --add-service=mysql; firewall-cmd --reload}
  - goal: prepared
    each: [node3]
    when: &disable-if machines.$node.units.mysqld.enabled
    nudge: &disable-look {ko: $node에서 systemctl is-enabled mysqld를 실행합니다., en: Run systemctl is-enabled mysqld on $node.}
    diagnosis: &disable-why {ko: 부팅 직후에는 가상 IP가 없으므로 서버는 클러스터만 시작해야 합니다., en: 'The virtual IP is not there at boot, so only the cluster may start the server.'}
    command: &disable-fix {machine: $node, type: systemctl disable mysqld}
  - goal: prepared
    each: [node3]
    when: &bind-if "!file('$node', '/etc/my.cnf.d/cluster.cnf').contains('[mysqld]\\nbind-address=192.168.90.210\\n')"
    nudge: &bind-look {ko: $node에서 mysqld --print-defaults를 실행합니다., en: Run mysqld --print-defaults on $node.}
    diagnosis: &bind-why
      ko: 노드마다 .cnf로 끝나는 파일의 [mysqld] 절에 bind-address가 필요합니다.
      en: Each node needs bind-address under [mysqld], in a file that ends in .cnf.
    command: &bind-fix {machine: $node, type: "printf '[mysqld]\\nbind-address=192.168.90.210\\n' > /etc/my.cnf.d/cluster.cnf"}

  - goal: address
    when: resources('IPaddr2 ip=192.168.90.210').exists(r, r.id != 'mysql_vip')
    nudge: &config {ko: pcs resource config를 확인합니다., en: Check pcs resource config.}
    diagnosis: {ko: 두 리소스의 주소가 같으면 두 노드가 한 주소에 응답할 수 있습니다., en: 'With two resources for one address, two nodes may answer for it.'}
    command: {machine: node3, type: "pcs resource delete fact(resources('IPaddr2 ip=192.168.90.210').filter(r, r.id != 'mysql_vip')[0].id)"}
  - goal: address
    when: size(resources('mysql_vip')) == 0
    nudge: *config
    diagnosis: {ko: 주소가 노드 사이를 이동하려면 클러스터 리소스여야 합니다., en: An address must be a cluster resource to move between nodes.}
    command: {machine: node3, type: pcs resource create mysql_vip ocf:heartbeat:IPaddr2 ip=192.168.90.210 cidr_netmask=24 nic=eth1}
  - goal: address
    when: size(resources('mysql_vip ip=192.168.90.210')) == 0
    nudge: *config
    diagnosis: {ko: mysql_vip의 ip는 서버의 bind-address와 같아야 합니다., en: The ip of mysql_vip must be the server's bind-address.}
    command: {machine: node3, type: pcs resource update mysql_vip ip=192.168.90.210}
  - goal: address
    when: runs('mysql_vip') == 'node3' && !('192.168.90.210/24' in machines.node3.cidrs.eth1)
    nudge: {ko: node3에서 ip -br addr를 확인합니다., en: Check ip -br addr on node3.}
    diagnosis: {ko: 가상 IP는 eth1의 네트워크에 속하므로 프리픽스 길이도 같아야 합니다., en: 'The virtual IP belongs to the network of eth1, so it needs the same prefix length.'}
    command: {machine: node3, type: pcs resource update mysql_vip cidr_netmask=24 nic=eth1}
  - goal: address
    when: >-
      !(preference('node3', 'mysql_vip') + preference('node3', 'mysql_srv') > preference('node2', 'mysql_vip') + preference('node2', 'mysql_srv'))
    nudge: &constraints {ko: pcs constraint를 확인합니다., en: Check pcs constraint.}
    diagnosis: {ko: node3의 위치 점수가 node2보다 높아야 합니다., en: node3 needs a higher location score than node2.}
    command:
      machine: node3
      type: |-
        pcs constraint location mysql_vip prefers node3.example.com=100 node2.example.com=50
        pcs constraint location mysql_vip avoids node1.example.com node4.example.com

  - goal: service
    when: size(resources('mysql_srv')) == 0
    nudge: *config
    diagnosis:
      ko: mysqld 유닛을 리소스로 만들되, 제약 조건을 추가할 때까지 --disabled로 둡니다.
      en: Make the unit mysqld a resource, and keep it disabled until it has its constraints.
    command: {machine: node3, type: 'pcs resource create mysql_srv systemd:mysqld op monitor interval=30s --disabled'}
  - goal: service
    when: >-
      !(follows('mysql_srv', 'mysql_vip') || follows('mysql_vip', 'mysql_srv'))
    nudge: *constraints
    diagnosis:
      ko: 두 리소스를 한 노드에 두려면 점수가 INFINITY인 코로케이션이 필요합니다.
      en: Only a colocation with the score INFINITY keeps the two on one node.
    command:
      machine: node3
      # pcs takes a second colocation of the same two for a duplicate.
      type: >-
        pcs constraint colocation add mysql_srv with mysql_vip
        fact(cib('node3', "//rsc_colocation[@rsc='mysql_srv']") ? 'score=INFINITY --force' : 'score=INFINITY')
  - goal: service
    when: cib('node3', "//group/*[@id='mysql_srv']/following-sibling::*[@id='mysql_vip']")
    nudge: *config
    diagnosis: &too-early
      ko: 가상 IP보다 먼저 시작한 서버는 Cannot assign requested address 오류로 종료합니다.
      en: A server that starts before its address exits with "Cannot assign requested address".
    command: {machine: node3, type: "pcs resource group add fact(resource('mysql_srv').parents[0]) mysql_srv --after mysql_vip"}
  - goal: service
    when: cib('node3', "//rsc_order[@first='mysql_srv' and @then='mysql_vip' or @then='mysql_srv' and @kind='Optional']")
    nudge: {ko: pcs constraint order --full 출력을 확인합니다., en: Check pcs constraint order --full.}
    diagnosis:
      ko: 순서가 거꾸로이거나 Optional이어서 서버가 주소를 기다리지 않습니다.
      en: The order is reversed or only Optional, so the server doesn't wait for its address.
    command:
      machine: node3
      type: |-
        pcs constraint delete fact(cibValue('node3', "//rsc_order[@first='mysql_srv' and @then='mysql_vip' or @then='mysql_srv' and @kind='Optional']", 'id'))
        pcs constraint order mysql_vip then mysql_srv
        pcs resource cleanup
  - goal: service
    when: >-
      !cib('node3', "//rsc_order[not(@kind='Optional')][.//@*='mysql_srv'] | //group[*/@id='mysql_srv'][*/@id='mysql_vip']")
    nudge: *constraints
    diagnosis: *too-early
    command: {machine: node3, type: pcs constraint order mysql_vip then mysql_srv}
  - goal: service
    when: runs('mysql_srv') == 'node3' && machines.node3.listening.filter(s, s.endsWith(':3306')) != ['192.168.90.210:3306']
    nudge: {ko: node3에서 ss -ltnp를 실행합니다., en: Run ss -ltnp on node3.}
    diagnosis: {ko: 서버는 시작할 때만 설정 파일을 읽습니다., en: The server reads its configuration only when it starts.}
    command: {machine: node3, type: pcs resource restart mysql_srv}

  - goal: second
    each: [node2]
    when: "!('mysql-server' in machines.$node.packages)"
    nudge: {ko: $node에서 rpm -q mysql-server를 실행합니다., en: Run rpm -q mysql-server on $node.}
    diagnosis:
      ko: 클러스터는 패키지를 설치하지 않으며, --allowerasing은 충돌하는 mariadb-server를 제거합니다.
      en: The cluster installs nothing, and --allowerasing removes mariadb-server, which conflicts.
    command: {machine: $node, type: dnf install -y mysql-server --allowerasing}
  - {goal: second, each: [node2], when: *firewall-if, nudge: *firewall-look, diagnosis: *firewall-why, command: *firewall-fix}
  - {goal: second, each: [node2], when: *disable-if, nudge: *disable-look, diagnosis: *disable-why, command: *disable-fix}
  - goal: second
    when: >-
      file('node2', '/etc/my.cnf.d/cluster.cnf') != ''
      && cib('node3', "//node_state[@uname='node2.example.com']//nvpair[starts-with(@name, 'fail-count-mysql') and @value='INFINITY']")
    nudge: {ko: pcs status의 Failed Resource Actions를 읽어 봅니다., en: Read Failed Resource Actions in pcs status.}
    diagnosis: {ko: 실패 기록을 지우기 전에는 실패한 노드에서 다시 시도하지 않습니다., en: The cluster does not try a failed node again until you clean up the failure.}
    command: {machine: node3, type: pcs resource cleanup}
  - goal: second
    each: [node2]
    when: >-
      !file('$node', '/etc/my.cnf.d/cluster.cnf').contains('[mysqld]\nbind-address=192.168.90.210\n')
    nudge: {ko: $node에서 mysqld --print-defaults를 실행합니다., en: Run mysqld --print-defaults on $node.}
    diagnosis:
      ko: 노드마다 .cnf로 끝나는 파일의 [mysqld] 절에 bind-address가 필요합니다.
      en: Each node needs bind-address under [mysqld], in a file that ends in .cnf.
    command: {machine: $node, type: "printf '[mysqld]\\nbind-address=192.168.90.210\\n' > /etc/my.cnf.d/cluster.cnf"}

  - goal: fencing
    when: same(option('stonith-enabled'), 'false') && size(resources('stonith')) > 0
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 응답 없는 노드를 펜싱하지 않고 죽었다고 가정합니다.
      en: While stonith-enabled is false, the cluster takes a silent node for dead without fencing it.
    command: {machine: node3, type: pcs property set stonith-enabled=true}
  - goal: fencing
    when: machines.node3.cluster.dc != '' && size(resources('stonith')) == 0
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis:
      ko: 펜스 장치가 없으므로 장애가 난 노드의 리소스를 복구할 수 없습니다.
      en: There is no fence device, so nothing can be recovered from a failed node.
    command:
      machine: node3
      type: pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3;node4.example.com:node4'
  - goal: fencing
    nudge: {ko: 어느 장치가 어느 노드를 펜싱합니까?, en: Which device fences which node?}
    diagnosis:
      ko: 노드마다 활성화된 장치가 있어야 하고, 그 장치의 주소와 계정, 노드 이름이 맞아야 합니다.
      en: Every node needs an enabled device with the right address, login and node name.
    command: {machine: node3, type: pcs stonith config}
  - goal: disable
    when: cib('node3', "//rsc_order[@then='mysql_srv'][@symmetrical='false']")
    nudge: {ko: pcs constraint order --full 출력을 확인합니다., en: Check pcs constraint order --full.}
    diagnosis: {ko: symmetrical=false인 순서는 중지할 때 적용되지 않습니다., en: An order with symmetrical=false doesn't apply to stopping.}
    command:
      machine: node3
      type: |-
        pcs constraint delete fact(cibValue('node3', "//rsc_order[@then='mysql_srv'][@symmetrical='false']", 'id'))
        pcs constraint order mysql_vip then mysql_srv
  - goal: [nowhere, power, weaknesses]
    each: [node1, node4]
    when: >-
      size(resources('mysql_vip')) > 0 && !same(option('symmetric-cluster'), 'false')
      && !('mysql-server' in machines.$node.packages) && preference('$node', 'mysql_vip') >= 0
    nudge: {ko: 가상 IP는 어느 노드에서 실행될 수 있습니까?, en: On which nodes may the virtual IP run?}
    diagnosis:
      ko: $node에는 MySQL이 없는데도 가상 IP를 막는 위치 제약 조건이 없습니다.
      en: $node has no MySQL, yet no location constraint keeps the virtual IP off it.
    command: {machine: node3, type: pcs constraint location mysql_vip avoids $node.example.com}
  - goal: [power, weaknesses]
    when: >-
      (resources('mysql_vip') + resources('mysql_srv')).exists(r, !r.operations.exists(op, op.name == 'monitor'
      && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node3
      type: pcs resource update fact((resources('mysql_vip') + resources('mysql_srv')).filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s
  - goal: [power, weaknesses]
    each: [node1, node2, node3, node4]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge: {ko: $node에서 pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status on $node.}
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster doesn't start at boot on $node.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: disable
    nudge: {ko: 주소를 중지하면 무엇이 먼저 중지되어야 합니까?, en: What must stop first when the address is disabled?}
    diagnosis:
      ko: 필수 순서 제약 조건은 중지할 때 거꾸로 적용되어 서버를 먼저 중지합니다.
      en: A mandatory order applies in reverse to stopping, so the server goes first.
    command: {machine: node3, type: pcs constraint --full}
  - goal: nowhere
    nudge: {ko: 가상 IP는 어느 노드에서 실행될 수 있습니까?, en: On which nodes may the virtual IP run?}
    diagnosis:
      ko: 선호만으로는 다른 노드를 막지 못하므로, node1과 node4에는 금지가 필요합니다.
      en: A preference rules no node out, so node1 and node4 need a ban.
    command: {machine: node3, type: pcs constraint location}
  - goal: power
    nudge: {ko: 다른 노드가 넘겨받으려면 무엇이 필요합니까?, en: What does another node need in order to take over?}
    diagnosis:
      ko: node2와 node3 모두에 MySQL과 같은 bind-address, 영구 방화벽 규칙이 필요합니다.
      en: Both node2 and node3 need MySQL, the same bind-address and a permanent firewall rule.
    command: {machine: node3, type: pcs status --full}

exam:
  - id: disable
    title: {ko: mysql_vip를 비활성화합니다., en: mysql_vip is disabled.}
    weight: 1
    do:
      - run: {machine: node3, command: pcs resource disable mysql_vip}
    expect:
      - within: 30
        holds: "!machines.node3.units.mysqld.active && !('192.168.90.210' in machines.node3.addresses.eth1)"
        text: {ko: 서버도 함께 중지됩니다., en: The server stops too.}
    always:
      holds: "!machines.node3.units.mysqld.active || '192.168.90.210' in machines.node3.addresses.eth1"
      text: {ko: 서버가 가상 IP보다 먼저 중지됩니다., en: The server stops before its address is removed.}
  - id: nowhere
    title: {ko: node3과 node2를 스탠바이로 전환합니다., en: node3 and node2 are put in standby.}
    weight: 1
    do: [{run: {machine: node3, command: pcs node standby node2.example.com node3.example.com}}]
    expect:
      - within: 30
        holds: runs('mysql_vip') == ''
        text: {ko: MySQL이 없는 노드는 주소를 넘겨받지 않습니다., en: No node without MySQL takes the address.}

promises:
  - id: power
    served: 192.168.90.210
    oneHolder: 192.168.90.210
    under: [power-off]
    on: [node2, node3]
    within: 60

symptoms:
  - {at: start, machine: node3, run: pcs resource create mysql_vip IPaddr2 ip=192.168.90.210, shows: not unique}
  - {at: end, machine: node1, run: mysqladmin -h 192.168.90.210 ping, shows: is not allowed to connect}
