# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: ec81b63174c981ba
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: mysql
    format: 12
    title:
      ko: MySQL 서비스
      en: MySQL service
    world: ready
    machines:
      - node3
      - node2
      - node1
      - node4
    tolerated:
      - lost-writes
      - weakness: takeover-forbidden
        on:
          - node1
          - node4
      - weakness: leftover-ban
        on:
          - node1
          - node4
      - weakness: leftover-move
        on:
          - node3
    goals:
      - id: prepared
        text:
          ko: node3에 MySQL과 bind-address 설정이 있고 방화벽이 열려 있으며, MySQL은 클러스터만 시작합니다.
          en: node3 has MySQL, its bind-address and an open firewall, and only the cluster starts MySQL.
        checks:
          - each:
              - node3
            holds: "'mysql-server' in machines.$node.packages"
            otherwise:
              ko: $node에 mysql-server가 설치되어 있지 않습니다.
              en: mysql-server is not installed on $node.
          - each:
              - node3
            admits:
              machine: $node
              from: 192.168.90.110
              port: 3306
            otherwise:
              ko: $node의 방화벽이 지금 또는 재부팅 뒤에 MySQL을 막습니다.
              en: The firewall of $node blocks MySQL, now or after a reboot.
          - each:
              - node3
            holds: "!machines.$node.units.mysqld.enabled"
            otherwise:
              ko: $node에서 부팅할 때 systemd가 mysqld를 시작합니다.
              en: systemd starts mysqld at boot on $node.
          - each:
              - node3
            probe:
              machine: $node
              run: at=$(mysqld --print-defaults | grep -o 'bind.address=[^ ]*' | tail -1 | cut -d= -f2); getent hosts ${at:-none} || echo $at
              shows: ^192\.168\.90\.210\s
            otherwise:
              ko: $node의 bind-address가 192.168.90.210이 아닙니다.
              en: bind-address on $node is not 192.168.90.210.
      - id: address
        text:
          ko: 192.168.90.210/24 주소는 mysql_vip만 사용하며, 이 리소스는 node3에서 실행됩니다.
          en: Only mysql_vip uses 192.168.90.210/24, and it runs on node3.
        settling: "!idle"
        checks:
          - holds: resources('IPaddr2 ip=192.168.90.210').all(r, r.id == 'mysql_vip')
            otherwise:
              ko: mysql_vip가 아닌 리소스가 이 주소를 사용합니다.
              en: A resource other than mysql_vip uses this address.
          - running: mysql_vip
          - holds: size(resources('mysql_vip ip=192.168.90.210')) == 1
            otherwise:
              ko: mysql_vip의 주소가 다릅니다.
              en: mysql_vip has a different address.
          - holds: (preference('node3', 'mysql_vip') + preference('node3', 'mysql_srv') > preference('node2', 'mysql_vip') + preference('node2', 'mysql_srv'))
            otherwise:
              ko: node3을 선호하는 제약 조건이 없습니다.
              en: No constraint prefers node3.
          - running:
              resource: mysql_vip
              on: node3
          - holds: "'192.168.90.210/24' in machines.node3.cidrs.eth1"
            otherwise:
              ko: node3의 eth1에 192.168.90.210/24 주소가 없습니다.
              en: eth1 of node3 does not have the address 192.168.90.210/24.
      - id: service
        text:
          ko: systemd 리소스 mysql_srv가 가상 IP와 같은 노드에서 가상 IP 다음에 시작하고, 그 주소에서만 응답합니다.
          en: The systemd resource mysql_srv starts on the node of the virtual IP and after it, and listens only on that address.
        settling: "!idle"
        checks:
          - holds: resources('mysql_srv').exists(r, r.agent.matches('^(systemd|service):mysqld'))
            otherwise:
              ko: systemd:mysqld를 사용하는 mysql_srv 리소스가 없습니다.
              en: There is no resource mysql_srv of type systemd:mysqld.
          - holds: (follows('mysql_srv', 'mysql_vip') || follows('mysql_vip', 'mysql_srv'))
            otherwise:
              ko: mysql_srv가 mysql_vip와 다른 노드에 배치될 수 있습니다.
              en: mysql_srv could be placed on a different node than mysql_vip.
          - startsBefore:
              - mysql_vip
              - mysql_srv
          - running:
              resource: mysql_srv
              on: node3
          - holds: machines.node3.listening.filter(s, s.endsWith(':3306')) == ['192.168.90.210:3306']
            otherwise:
              ko: mysqld는 가상 IP에서만 접속을 받아야 합니다.
              en: mysqld must listen on the virtual IP only.
          - servedAt:
              address: 192.168.90.210:3306
              from: node1
      - id: second
        text:
          ko: node2가 서비스를 넘겨받을 수 있습니다.
          en: node2 can take over.
        checks:
          - each:
              - node2
            holds: "'mysql-server' in machines.$node.packages"
            otherwise:
              ko: $node에 mysql-server가 설치되어 있지 않습니다.
              en: mysql-server is not installed on $node.
          - each:
              - node2
            admits:
              machine: $node
              from: 192.168.90.110
              port: 3306
            otherwise:
              ko: $node의 방화벽이 지금 또는 재부팅 뒤에 MySQL을 막습니다.
              en: The firewall of $node blocks MySQL, now or after a reboot.
          - each:
              - node2
            holds: "!machines.$node.units.mysqld.enabled"
            otherwise:
              ko: $node에서 부팅할 때 systemd가 mysqld를 시작합니다.
              en: systemd starts mysqld at boot on $node.
          - each:
              - node2
            probe:
              machine: $node
              run: at=$(mysqld --print-defaults | grep -o 'bind.address=[^ ]*' | tail -1 | cut -d= -f2); getent hosts ${at:-none} || echo $at
              shows: ^192\.168\.90\.210\s
            otherwise:
              ko: $node의 bind-address가 192.168.90.210이 아닙니다.
              en: bind-address on $node is not 192.168.90.210.
          - holds: "!cib('node3', \"//node_state[@uname='node2.example.com']//nvpair[starts-with(@name, 'fail-count-mysql') and @value='INFINITY']\")"
            otherwise:
              ko: node2에 시작 실패 기록이 남아 있습니다.
              en: A failed start is recorded for node2.
          - mayRun:
              resource: mysql_vip
              on: node2
          - takesOver:
              resource: mysql_srv
              on: node2
      - id: fencing
        guard: true
        text:
          ko: 모든 노드를 계속 펜싱할 수 있습니다.
          en: Every node can still be fenced.
        checks:
          - fenceable: all
    exam:
      - id: disable
        title:
          ko: mysql_vip를 비활성화합니다.
          en: mysql_vip is disabled.
        weight: 1
        do:
          - run:
              machine: node3
              command: pcs resource disable mysql_vip
        expect:
          - within: 30
            holds: "!machines.node3.units.mysqld.active && !('192.168.90.210' in machines.node3.addresses.eth1)"
            text:
              ko: 서버도 함께 중지됩니다.
              en: The server stops too.
        always:
          holds: "!machines.node3.units.mysqld.active || '192.168.90.210' in machines.node3.addresses.eth1"
          text:
            ko: 서버가 가상 IP보다 먼저 중지됩니다.
            en: The server stops before its address is removed.
      - id: nowhere
        title:
          ko: node3과 node2를 스탠바이로 전환합니다.
          en: node3 and node2 are put in standby.
        weight: 1
        do:
          - run:
              machine: node3
              command: pcs node standby node2.example.com node3.example.com
        expect:
          - within: 30
            holds: runs('mysql_vip') == ''
            text:
              ko: MySQL이 없는 노드는 주소를 넘겨받지 않습니다.
              en: No node without MySQL takes the address.
    promises:
      - id: power
        served: 192.168.90.210
        oneHolder: 192.168.90.210
        under:
          - power-off
        on:
          - node2
          - node3
        within: 60
  files:
    before.sh: |
      # Four nodes with fencing. node1 has the client programs.
      node1# ssh-keygen -q -N '' -f ~/.ssh/id_rsa; for n in node1 node2 node3 node4; do ssh-keyscan $n >> ~/.ssh/known_hosts; sshpass -p centos ssh-copy-id $n; ssh $n dnf install -y fence-agents-virsh; done; dnf install -y mysql
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com
      node1# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com node4.example.com --enable --start --wait=120
      node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3;node4.example.com:node4' --wait=30
      # What the chapter on Apache has left behind.
      node1# pcs resource create httpd_vip ocf:heartbeat:IPaddr2 ip=192.168.90.210 cidr_netmask=24 --wait=30
- revision: ae7ebfd2acd2cf75
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 3f7415099e60873b
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: a1f16afbbb28678b
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/prepared/checks/1/admits: null
    lab/goals/prepared/checks/1/holds: allows('$node', '192.168.90.110', 3306)
    lab/goals/second/checks/1/admits: null
    lab/goals/second/checks/1/holds: allows('$node', '192.168.90.110', 3306)
    lab/exam/0..0:
      - id: power
        title:
          ko: node3의 전원이 꺼집니다.
          en: node3 loses power.
        weight: 1
        do:
          - run:
              machine: node3
              command: pcs cluster disable; sync
          - powerOff: node3
        expect:
          - within: 60
            running:
              resource: mysql_srv
              on: node2
            text:
              ko: node2가 서버를 넘겨받습니다.
              en: node2 takes over the server.
          - within: 60
            servedAt:
              address: 192.168.90.210:3306
              from: node1
            text:
              ko: 같은 주소에서 접속을 받습니다.
              en: It accepts connections at the same address.
    lab/promises: null
- revision: 0fbbd0ba6894e294
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: eb37ddb7f7ad9967
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/tolerated: null
    lab/goals/prepared/checks/3/probe/run: mysqld --print-defaults | grep -o 'bind.address=[^ ]*' | tail -1
    lab/goals/prepared/checks/3/probe/shows: =192\.168\.90\.210\n
    lab/goals/address/checks/3/holds: cib('node3', "//rsc_location[descendant-or-self::*[@node='node3.example.com' or @value='node3.example.com'] and not(starts-with(@score, '-'))]")
    lab/goals/service/checks/1/holds: cib('node3', "//rsc_colocation[(@score='INFINITY' or @score='+INFINITY' or @score>=1000000) and .//@*='mysql_srv' and .//@*='mysql_vip'] | //group[*/@id='mysql_srv'][*/@id='mysql_vip']")
    lab/goals/second/checks/3/probe/run: mysqld --print-defaults | grep -o 'bind.address=[^ ]*' | tail -1
    lab/goals/second/checks/3/probe/shows: =192\.168\.90\.210\n
    lab/goals/second/checks/6..7:
      - mayRun:
          resource: mysql_srv
          on: node2
    lab/goals/fencing/text/ko: 펜싱과 쿼럼이 계속 클러스터를 보호합니다.
    lab/goals/fencing/text/en: Fencing and quorum still protect the cluster.
    lab/goals/fencing/checks/0..0:
      - reviewed:
          - fencing-not-required
          - startup-fencing-off
          - quorum-ignored
          - node-holds-quorum
          - quorum-too-low
    lab/goals/5..5:
      - id: control
        guard: true
        text:
          ko: 클러스터가 모든 리소스를 모니터링하고 복구하며, 부팅할 때 클러스터 밖에서 시작되는 리소스가 없습니다.
          en: The cluster monitors and recovers all its resources, and nothing else starts them at boot.
        checks:
          - reviewed:
              - unit-enabled
              - no-monitor
              - failure-ignored
              - failure-not-recovered
              - unmanaged
              - maintenance-mode
- revision: 17f19751849e8329
  releases:
    - 0.5.0
    - 0.6.0
  changes:
    lab/format: 5
- revision: bd9f69f3a620f982
  releases:
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/fencing/checks/0..1:
      - holds: property('no-quorum-policy') != 'ignore'
        otherwise:
          ko: no-quorum-policy가 ignore입니다.
          en: no-quorum-policy is ignore.
    lab/goals/5..6: []
    lab/exam/2..3: []
- revision: 172b6df95fc3288d
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/address/checks/5..6: []
    lab/goals/second/checks/5..7: []
- revision: 9ffb23568c642106
  releases:
    - 0.1.0
    - 0.2.0
  print: 03fd6a1f7ba69b9a
  changes:
    lab/format: null
    lab/goals/prepared/text/ko: node3에 MySQL, bind-address, 방화벽이 준비되고 시작은 클러스터에 맡깁니다.
    lab/goals/prepared/text/en: node3 has MySQL, its bind-address and an open firewall, and leaves the start to the cluster.
    lab/goals/prepared/checks/0..4:
      - holds: "'mysql-server' in machines.node3.packages"
        otherwise:
          ko: node3에 mysql-server가 없습니다.
          en: node3 has no mysql-server.
      - holds: "['/etc/my.cnf', '/etc/my.cnf.d/cluster.cnf', '/etc/my.cnf.d/mysql-server.cnf'].exists(f, file('node3', f).matches('(^|\\\\n) *bind[-_]address *= *.?192.168.90.210'))"
        otherwise:
          ko: node3의 cluster.cnf에 bind-address=192.168.90.210 설정이 없습니다.
          en: cluster.cnf of node3 doesn't set bind-address=192.168.90.210.
      - holds: "'mysql' in machines.node3.firewall.permanent && 'mysql' in machines.node3.firewall.runtime"
        otherwise:
          ko: node3의 방화벽이 지금 또는 재부팅 뒤에 mysql 서비스를 허용하지 않습니다.
          en: The firewall of node3 lacks the service mysql, now or after a reboot.
      - holds: "!machines.node3.units.mysqld.enabled"
        otherwise:
          ko: node3에서 systemd가 부팅할 때 mysqld를 시작합니다.
          en: On node3 systemd starts mysqld at boot.
    lab/goals/prepared/level: required
    lab/goals/address/text/ko: 192.168.90.210/24 주소는 mysql_vip만 사용하며 node3에서 실행됩니다.
    lab/goals/address/text/en: 192.168.90.210/24 belongs to mysql_vip alone, which runs on node3.
    lab/goals/address/checks/0..3:
      - holds: "!cib('node3', \"//primitive[@id='httpd_vip']//nvpair[@value='192.168.90.210']\")"
        otherwise:
          ko: httpd_vip가 아직 이 주소를 사용합니다.
          en: httpd_vip still has this address.
      - holds: has(machines.node3.cluster.resources.mysql_vip)
        otherwise:
          ko: mysql_vip 리소스가 없습니다.
          en: There is no resource mysql_vip.
      - holds: cib('node3', "//primitive[@id='mysql_vip']//nvpair[@name='ip' and @value='192.168.90.210']")
        otherwise:
          ko: mysql_vip의 주소가 다릅니다.
          en: mysql_vip has another address.
    lab/goals/address/checks/3/holds: cib('node3', "//rsc_location[@node='node3.example.com' and not(starts-with(@score, '-'))]")
    lab/goals/address/checks/4..5:
      - holds: has(machines.node3.cluster.resources.mysql_vip) && machines.node3.cluster.resources.mysql_vip.running == ['node3.example.com'] && '192.168.90.210' in machines.node3.addresses.eth1
        otherwise:
          ko: mysql_vip가 node3에서 실행 중이 아닙니다.
          en: mysql_vip doesn't run on node3.
    lab/goals/address/level: required
    lab/goals/service/text/ko: systemd 리소스 mysql_srv가 VIP와 같은 노드에서 VIP 다음에 시작되고 VIP로만 응답합니다.
    lab/goals/service/text/en: The systemd resource mysql_srv starts with the VIP and after it, and answers on the VIP only.
    lab/goals/service/checks/0..4:
      - holds: cib('node3', "//primitive[@id='mysql_srv' and (@class='systemd' or @class='service') and starts-with(@type, 'mysqld')]")
        otherwise:
          ko: systemd:mysqld 리소스 mysql_srv가 없습니다.
          en: There is no resource mysql_srv of systemd:mysqld.
      - holds: cib('node3', "//rsc_colocation[@rsc='mysql_srv' and @with-rsc='mysql_vip' and contains('+INFINITY', @score)]") || cib('node3', "//group/primitive[@id='mysql_vip']/following-sibling::primitive[@id='mysql_srv']")
        otherwise:
          ko: mysql_srv가 mysql_vip와 다른 노드에 놓일 수 있습니다.
          en: mysql_srv may be put on another node than mysql_vip.
      - holds: cib('node3', "//rsc_order[@first='mysql_vip' and @then='mysql_srv' and not(@kind='Optional')]") || cib('node3', "//group/primitive[@id='mysql_vip']/following-sibling::primitive[@id='mysql_srv']")
        otherwise:
          ko: mysql_srv가 mysql_vip보다 먼저 시작될 수 있습니다.
          en: mysql_srv may start before mysql_vip.
      - holds: has(machines.node3.cluster.resources.mysql_srv) && machines.node3.cluster.resources.mysql_srv.running == ['node3.example.com']
        otherwise:
          ko: mysql_srv가 node3에서 실행 중이 아닙니다.
          en: mysql_srv doesn't run on node3.
    lab/goals/service/checks/4/otherwise/ko: mysqld가 VIP에서만 접속을 받아야 합니다.
    lab/goals/service/checks/4/otherwise/en: mysqld has to listen on the VIP and nowhere else.
    lab/goals/service/checks/5..6:
      - probe:
          machine: node1
          run: mysqladmin -h 192.168.90.210 ping
        otherwise:
          ko: node1이 VIP에서 응답을 받지 못합니다.
          en: node1 gets no answer from the VIP.
    lab/goals/service/level: required
    lab/goals/second/text/ko: node2가 넘겨받을 수 있습니다.
    lab/goals/second/checks/0..4:
      - holds: "'mysql-server' in machines.node2.packages"
        otherwise:
          ko: node2에 mysql-server가 없습니다.
          en: node2 has no mysql-server.
      - holds: "['/etc/my.cnf', '/etc/my.cnf.d/cluster.cnf', '/etc/my.cnf.d/mysql-server.cnf'].exists(f, file('node2', f).matches('(^|\\\\n) *bind[-_]address *= *.?192.168.90.210'))"
        otherwise:
          ko: node2의 cluster.cnf에 bind-address=192.168.90.210 설정이 없습니다.
          en: cluster.cnf of node2 doesn't set bind-address=192.168.90.210.
      - holds: "'mysql' in machines.node2.firewall.permanent && 'mysql' in machines.node2.firewall.runtime"
        otherwise:
          ko: node2의 방화벽이 지금 또는 재부팅 뒤에 mysql 서비스를 허용하지 않습니다.
          en: The firewall of node2 lacks the service mysql, now or after a reboot.
      - holds: "!machines.node2.units.mysqld.enabled"
        otherwise:
          ko: node2에서 systemd가 부팅할 때 mysqld를 시작합니다.
          en: On node2 systemd starts mysqld at boot.
    lab/goals/second/checks/4/otherwise/ko: node2에 시작 실패가 기록되어 있습니다.
    lab/goals/second/checks/4/otherwise/en: A failed start is on record for node2.
    lab/goals/second/level: extended
    lab/goals/4..5: []
    lab/exam/power/title/ko: node3의 전원이 나갑니다.
    lab/exam/power/title/en: node3 loses its power.
    lab/exam/power/weight: null
    lab/exam/power/do/0/run/command: pcs cluster disable
    lab/exam/power/expect/0..2:
      - within: 60
        holds: "['node1', 'node2', 'node4'].exists(n, '192.168.90.210' in machines[n].addresses.eth1 && '192.168.90.210:3306' in machines[n].listening && 'mysql' in machines[n].firewall.runtime)"
        text:
          ko: 다른 노드의 서버가 같은 주소에서 접속을 받습니다.
          en: Another node's server takes connections at the same address.
    lab/exam/disable/weight: null
    lab/exam/disable/expect/0/text/ko: 서버도 함께 멈춥니다.
    lab/exam/disable/always/text/ko: 서버가 주소보다 먼저 멈춥니다.
    lab/exam/disable/always/text/en: The server goes before its address.
