# The exercise on page 343 of the 2025 edition.
id: two-node
title:
  ko: 2노드 클러스터의 웹과 데이터베이스
  en: Web and database on two nodes
duration: 30
subject: cluster
difficulty: intermediate
tools: course
world: after-nodes-2025
machines: [node1, node2, node3, host]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # Page 339 disables fencing, ignores quorum and sets auto_tie_breaker.
  - fencing-disabled
  - quorum-ignored
  - node-holds-quorum
  # The exercise asks for neither a fencing delay nor shared data.
  - fence-race
  - lost-writes

goals:
  - id: cluster
    text:
      ko: node1과 node2가 2노드 클러스터를 구성합니다.
      en: node1 and node2 form a two-node cluster.
    settling: '!idle'
    checks:
      - each: [node1, node2]
        holds: size(machines.node1.cluster.nodes) == 2 && machines.node1.cluster.online.exists(name, name.startsWith('$node'))
        otherwise:
          ko: 2노드 클러스터의 온라인 노드 중에 $node 노드가 없습니다.
          en: $node is not online in a cluster of two nodes.
      - each: [node1, node2]
        holds: machines.$node.units.pacemaker.enabled
        otherwise:
          ko: $node에서 부팅할 때 클러스터가 시작되지 않습니다.
          en: $node doesn't start the cluster at boot.

  - id: fencing
    text:
      ko: 모든 노드를 펜싱할 수 있고 쿼럼을 무시하지 않습니다.
      en: Every node can be fenced, and quorum is not ignored.
    settling: '!idle'
    level: extended
    checks:
      - running: stonith
      - reviewed: [quorum-ignored]
      - fenceable: all

  - id: web
    text:
      ko: 웹 서버가 가상 IP에서 응답합니다.
      en: A web server answers at a virtual IP.
    settling: '!idle'
    checks:
      - running: &web heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx
      - reachable: *web
      - works: *web
      - probe:
          machine: runs(heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx)
          # The student chooses the address and the port.
          run: |
            for port in $(ss -Hltnp | grep -E 'httpd|nginx' | grep -oE ':[0-9]+ '); do
              for address in $(hostname -I); do curl -fsm 3 $address$port && exit 0; done
            done
            exit 1
        otherwise:
          ko: 웹 서버에 첫 페이지가 없습니다.
          en: The web server has no home page.

  - id: database
    text:
      ko: 데이터베이스가 가상 IP에서 접속을 받습니다.
      en: A database accepts connections at a virtual IP.
    settling: '!idle'
    checks:
      - running: &database systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
      - reachable: *database
      - works: *database

  - id: review
    text:
      ko: 클러스터의 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the cluster's configuration.
    settling: '!idle'
    level: extended
    checks:
      - running: IPaddr2
      - reviewed: all

hints:
  - goal: cluster
    when: "['node1', 'node2'].all(n, !machines[n].cluster.configured)"
    nudge: {ko: pcs는 인증을 마친 노드로만 클러스터를 만들 수 있습니다., en: pcs can make a cluster only of nodes that it has authenticated.}
    diagnosis: {ko: 'node1, node2에 아직 클러스터가 없습니다.', en: node1 and node2 have no cluster yet.}
    command:
      machine: node1
      type: >-
        pcs host auth -u hacluster -p centos node{1,2}.example.com &&
        pcs cluster setup two-node node{1,2}.example.com --enable --start --wait=90
  - goal: cluster
    each: [node2]
    when: machines.node1.cluster.running && !machines.$node.cluster.configured
    nudge: {ko: pcs status nodes 출력을 확인합니다., en: Check pcs status nodes.}
    diagnosis: {ko: $node 노드는 클러스터의 멤버가 아닙니다., en: $node is not a member of the cluster.}
    command:
      machine: node1
      type: pcs host auth -u hacluster -p centos $node.example.com && pcs cluster node add $node.example.com --enable --start --wait=90
  - goal: cluster
    each: [node1, node2]
    when: machines.$node.running && machines.$node.cluster.configured && !machines.$node.units.pacemaker.active
    nudge: {ko: $node에서 pcs status 출력을 확인합니다., en: Check pcs status on $node.}
    diagnosis: {ko: $node에서 클러스터가 실행되고 있지 않습니다., en: The cluster isn't running on $node.}
    command: {machine: $node, type: pcs cluster start --wait=90}
  - goal: cluster
    each: [node1, node2]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge:
      ko: $node에서 systemctl is-enabled pacemaker 출력을 확인합니다.
      en: Check systemctl is-enabled pacemaker on $node.
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: $node doesn't start the cluster at boot.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: cluster
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis: {ko: '멤버는 node1과 node2뿐이고, 둘 다 온라인이어야 합니다.', en: 'The members must be just node1 and node2, both online.'}
    command: {machine: node1, type: systemctl list-units corosync.service pacemaker.service}

  - goal: fencing
    each: [node1, node2]
    when: >-
      machines.$node.cluster.configured && resources('stonith').all(r, r.agent == 'stonith:fence_virsh')
      && !('fence-agents-virsh' in machines.$node.packages)
    nudge: &software {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis: {ko: $node에 fence-agents-virsh 패키지가 없습니다., en: fence-agents-virsh is not installed on $node.}
    command: {machine: $node, type: dnf -y --enablerepo=highavailability install fence-agents-virsh}
  - goal: fencing
    when: machines.node1.cluster.running && size(resources('stonith')) == 0
    nudge: &stonith {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis: {ko: 펜스 장치가 없습니다., en: There is no fence device.}
    command:
      machine: node1
      type: >-
        pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos
        pcmk_host_map='node1.example.com:node1;node2.example.com:node2' pcmk_delay_base='node1.example.com:5s;node2.example.com:0s'
  - goal: [fencing, web-failover, database-failover, weaknesses]
    when: resources('fence_virsh').exists(r, 'password' in r.parameters && r.parameters.password != 'centos')
    nudge: *stonith
    diagnosis: {ko: 펜스 장치의 암호가 하이퍼바이저의 root 암호와 다릅니다., en: A fence device's password isn't root's on the hypervisor.}
    command:
      machine: node1
      type: >-
        pcs stonith update fact(resources('fence_virsh').filter(r, r.parameters.password != 'centos')[0].id) password=centos;
        pcs stonith cleanup
  - goal: [fencing, web-failover, database-failover, weaknesses]
    when: >-
      size(resources('stonith')) == 1 && size(resources('fence_virsh')) > 0
      && !['node1', 'node2'].all(n, fenceDevices(n).exists(device, device.plug == n))
    nudge: *stonith
    diagnosis:
      ko: 펜스 장치가 모든 노드 이름을 가상 머신 이름에 대응시키지는 않습니다.
      en: The device doesn't map every node's name to its virtual machine.
    command: {machine: node1, type: pcs stonith update resource(fence_virsh) pcmk_host_map='node1.example.com:node1;node2.example.com:node2'}
  - goal: fencing
    when: size(resources('stonith')) > 0 && same(option('stonith-enabled'), 'false')
    nudge: &property {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis: {ko: '펜싱이 꺼져 있어, 응답 없는 노드가 계속 데이터를 쓸 수 있습니다.', en: 'Fencing is off, so a silent node could go on writing.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: fencing
    when: option('no-quorum-policy') == 'ignore'
    nudge: *property
    diagnosis:
      ko: 쿼럼을 무시하므로, 갈라진 클러스터의 양쪽이 모두 서비스를 실행할 수 있습니다.
      en: Quorum is ignored, so both halves of a split cluster could run the services.
    command: {machine: node1, type: pcs property set no-quorum-policy=stop}
  - goal: fencing
    nudge: *stonith
    diagnosis: {ko: 노드마다 그 노드의 전원을 끌 수 있는 펜스 장치가 있어야 합니다., en: Every node needs a fence device that can power it off.}
    command: {machine: node1, type: pcs status --full}

  - goal: [web, database]
    when: machines.node1.cluster.running && size(resources('IPaddr2|IPaddr')) == 0
    nudge: *status
    diagnosis: {ko: 서비스와 함께 이동할 가상 IP가 없습니다., en: There is no virtual IP to move with the services.}
    command: {machine: node1, type: pcs resource create address IPaddr2 ip=192.168.90.250 --group shop}
  - goal: [web, web-failover, review, weaknesses]
    each: [node1, node2]
    when: size(resources('nginx')) == 0 && !('httpd' in machines.$node.packages)
    nudge: *software
    diagnosis: {ko: $node에 httpd 패키지가 없습니다., en: httpd is not installed on $node.}
    command: {machine: $node, type: dnf -y install httpd}
  - goal: [web, web-failover, review, weaknesses]
    each: [node1, node2]
    when: size(resources('nginx')) > 0 && !('nginx' in machines.$node.packages)
    nudge: *software
    diagnosis: {ko: $node에 nginx 패키지가 없습니다., en: nginx is not installed on $node.}
    command: {machine: $node, type: dnf -y install nginx}
  - goal: [web, web-failover]
    each: [node1, node2]
    when: >-
      size(resources('nginx')) == 0
      && [httpd('$node', parameter('heartbeat:apache', 'configfile')).documentRoots].exists(roots, roots == ['/var/www/html'])
      && files('$node', '/var/www/html') == ''
    nudge: {ko: 노드마다 문서 루트가 따로 있습니다., en: Each node has its own document root.}
    diagnosis: {ko: $node에 첫 페이지가 없습니다., en: $node has no home page.}
    command: {machine: $node, type: echo 'Two nodes' > /var/www/html/index.html}
  - goal: web
    each: [node1, node2]
    when: >-
      machines.$node.units.httpd.active && machines.$node.cluster.running
      && !resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service').exists(r, !r.agent.startsWith('ocf:'))
    nudge: &only-cluster {ko: 클러스터의 서비스는 클러스터만 시작해야 합니다., en: Only the cluster may start its services.}
    diagnosis: {ko: $node에서 httpd 서비스가 클러스터 밖에서 실행 중입니다., en: httpd runs on $node outside the cluster.}
    command: {machine: $node, type: systemctl disable --now httpd}
  - goal: web
    when: machines.node1.cluster.running && size(resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx')) == 0
    nudge: *status
    diagnosis: {ko: 웹 서버를 실행하는 리소스가 없습니다., en: No resource runs the web server.}
    command:
      machine: node1
      type: pcs resource create website systemd:httpd --group fact((resource('IPaddr2|IPaddr').parents + ['shop'])[0]) --wait
  - goal: web
    when: >-
      resources('IPaddr2|IPaddr').exists(r, size(r.parents) == 0)
      && size(resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx')) > 0
      && !cib('node1', "//clone//primitive[@id='" + resource('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx').id + "']")
      && !resources('IPaddr2|IPaddr').exists(ip, follows(ip.id, 'heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx')
      || follows('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx', ip.id))
    nudge: &groups {ko: 그룹은 멤버를 한 노드에서 나열된 순서대로 시작합니다., en: 'A group starts its members on one node, in their order.'}
    diagnosis: {ko: 가상 IP가 그룹에 속해 있지 않습니다., en: The virtual IP is in no group.}
    command: {machine: node1, type: pcs resource group add shop resource(IPaddr2|IPaddr)}
  - goal: web
    when: >-
      resources('IPaddr2|IPaddr').exists(r, size(r.parents) > 0)
      && size(resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx')) > 0
      && !cib('node1', "//clone//primitive[@id='" + resource('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx').id + "']")
      && !resources('IPaddr2|IPaddr').exists(ip, follows(ip.id, 'heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx')
      || follows('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx', ip.id))
    nudge: *groups
    diagnosis: {ko: 서버를 가상 IP와 같은 노드에 두는 설정이 없습니다., en: Nothing keeps the server on the node of a virtual IP.}
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact(resource('IPaddr2|IPaddr').parents[0]) resource(heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx)
        --after resource(IPaddr2|IPaddr)
  - goal: [web, web-failover]
    each: [node1, node2]
    when: >-
      'httpd' in machines.$node.packages && parameter('heartbeat:apache', 'statusurl').contains('server-status')
      && !httpd('$node', parameter('heartbeat:apache', 'configfile')).hasStatusPage
    nudge:
      ko: apache 에이전트는 상태 페이지를 읽어 서버를 감시합니다.
      en: The apache agent monitors the server by fetching its status page.
    diagnosis: {ko: $node의 Apache에 상태 페이지가 없습니다., en: Apache on $node has no status page.}
    command:
      machine: $node
      type: >-
        printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf;
        pcs resource cleanup
  - goal: [web, web-failover, review, weaknesses]
    each: [node1, node2]
    when: >-
      size(resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx')) > 0
      && (runs('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx') == ''
      || machines[runs('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx')].listening.exists(socket, socket.endsWith(':80')))
      && machines.$node.running && !allows('$node', '192.168.90.1', 80)
    nudge: &firewall
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 80 포트를 막습니다.
      en: The firewall of $node blocks port 80, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=http; firewall-cmd --reload}
  - goal: web
    nudge: *status
    diagnosis:
      ko: 웹 서버에는 첫 페이지와 열린 포트, 같은 노드의 가상 IP가 필요합니다.
      en: The web server needs a home page, an open port and a virtual IP on its node.
    command: {machine: node1, type: pcs status --full}

  - goal: [database, database-failover, review, weaknesses]
    each: [node1, node2]
    when: >-
      size(resources('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service|mysqld')) == 0
      && !('mariadb-server' in machines.$node.packages)
    nudge: *software
    diagnosis: {ko: $node에 mariadb-server 패키지가 없습니다., en: mariadb-server is not installed on $node.}
    command: {machine: $node, type: dnf -y install mariadb-server}
  - goal: database
    each: [node1, node2]
    when: >-
      machines.$node.units.mariadb.active && machines.$node.cluster.running
      && !resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql').exists(r, !r.agent.startsWith('ocf:'))
    nudge: *only-cluster
    diagnosis: {ko: $node에서 mariadb 서비스가 클러스터 밖에서 실행 중입니다., en: mariadb runs on $node outside the cluster.}
    command: {machine: $node, type: systemctl disable --now mariadb}
  - goal: database
    when: >-
      machines.node1.cluster.running
      && size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')) == 0
    nudge: *status
    diagnosis: {ko: 데이터베이스를 실행하는 리소스가 없습니다., en: No resource runs the database.}
    command:
      machine: node1
      type: pcs resource create db systemd:mariadb --group fact((resource('IPaddr2|IPaddr').parents + ['shop'])[0]) --wait
  - goal: database
    when: >-
      resources('IPaddr2|IPaddr').exists(r, size(r.parents) == 0)
      && size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')) > 0
      && !cib('node1', "//clone//primitive[@id='" + resource('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service').id + "']")
      && !resources('IPaddr2|IPaddr').exists(ip, follows(ip.id, 'systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')
      || follows('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service', ip.id))
    nudge: *groups
    diagnosis: {ko: 가상 IP가 그룹에 속해 있지 않습니다., en: The virtual IP is in no group.}
    command: {machine: node1, type: pcs resource group add shop resource(IPaddr2|IPaddr)}
  - goal: database
    when: >-
      resources('IPaddr2|IPaddr').exists(r, size(r.parents) > 0)
      && size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')) > 0
      && !cib('node1', "//clone//primitive[@id='" + resource('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service').id + "']")
      && !resources('IPaddr2|IPaddr').exists(ip, follows(ip.id, 'systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')
      || follows('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service', ip.id))
    nudge: *groups
    diagnosis: {ko: 서버를 가상 IP와 같은 노드에 두는 설정이 없습니다., en: Nothing keeps the server on the node of a virtual IP.}
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact(resource('IPaddr2|IPaddr').parents[0]) resource(systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service)
        --after resource(IPaddr2|IPaddr)
  - goal: [database, database-failover]
    each: [node1, node2]
    when: >-
      size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld')) > 0
      && (file('$node', '/etc/my.cnf') + '\n' + files('$node', '/etc/my.cnf.d')).matches(r'(?m)^bind.address *= *(127\.|localhost)')
    nudge: {ko: ss -ltn 출력을 확인합니다., en: Check ss -ltn.}
    diagnosis: {ko: $node의 bind-address 설정은 로컬 접속만 받습니다., en: 'On $node, bind-address admits only local connections.'}
    command:
      machine: $node
      type: >-
        sed -i '/^bind.address/d' /etc/my.cnf /etc/my.cnf.d/*.cnf;
        pcs resource restart resource(systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld)
  - goal: [database, database-failover, review, weaknesses]
    each: [node1, node2]
    when: >-
      size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld')) > 0
      && (runs('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld') == ''
      || machines[runs('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld')].listening.exists(socket, socket.endsWith(':3306')))
      && machines.$node.running && !allows('$node', '192.168.90.1', 3306)
    nudge: *firewall
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 3306 포트를 막습니다.
      en: The firewall of $node blocks port 3306, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=mysql; firewall-cmd --reload}
  - goal: [database, database-failover, review, weaknesses]
    each: [node1, node2]
    when: >-
      size(resources('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')) > 0
      && (runs('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service') == ''
      || machines[runs('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')].listening.exists(socket, socket.endsWith(':5432')))
      && machines.$node.running && !allows('$node', '192.168.90.1', 5432)
    nudge: *firewall
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 5432 포트를 막습니다.
      en: The firewall of $node blocks port 5432, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=postgresql; firewall-cmd --reload}
  - goal: database
    nudge: *status
    diagnosis:
      ko: 데이터베이스는 같은 노드의 가상 IP에서, 열린 포트로 접속을 받아야 합니다.
      en: The database must listen at a virtual IP on its node, on an open port.
    command: {machine: node1, type: pcs status --full}

  - goal: [web-failover, database-failover, weaknesses]
    when: "'auto_tie_breaker' in machines.node1.cluster.quorumOptions"
    nudge: {ko: pcs quorum status 출력을 확인합니다., en: Check pcs quorum status.}
    diagnosis:
      ko: auto_tie_breaker를 쓰면 정해진 한 노드만 혼자서 쿼럼을 유지합니다. 끄려면 클러스터를 잠시 중지해야 합니다.
      en: With auto_tie_breaker, only one chosen node keeps quorum alone. Switching it off needs a short stop of the cluster.
    command:
      machine: node1
      type: pcs cluster stop --all && pcs quorum update auto_tie_breaker=0; pcs cluster start --all --wait=90; crm_resource --wait
  - goal: [web-failover, review, weaknesses]
    each: [node1, node2]
    when: machines.$node.units.httpd.enabled
    nudge: *only-cluster
    diagnosis: {ko: $node에서는 systemd도 부팅할 때 httpd 서비스를 시작합니다., en: 'On $node, systemd also starts httpd at boot.'}
    command: {machine: $node, type: systemctl disable httpd}
  - goal: [database-failover, review, weaknesses]
    each: [node1, node2]
    when: machines.$node.units.mariadb.enabled
    nudge: *only-cluster
    diagnosis: {ko: $node에서는 systemd도 부팅할 때 mariadb 서비스를 시작합니다., en: 'On $node, systemd also starts mariadb at boot.'}
    command: {machine: $node, type: systemctl disable mariadb}
  - goal: [web-failover, database-failover, review, weaknesses]
    when: size(machines.node1.cluster.standby) > 0
    nudge: *status
    diagnosis: {ko: 대기 상태인 노드는 아무것도 넘겨받지 않습니다., en: 'A node is in standby, so it takes nothing over.'}
    command: {machine: node1, type: pcs node unstandby --all}
  - goal: [web-failover, database-failover, review, weaknesses]
    when: cib('node1', "//rsc_location[starts-with(@id, 'cli-ban-')]")
    nudge: {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis: {ko: pcs resource ban이 만든 금지 제약 조건이 남아 있습니다., en: A ban from pcs resource ban is still in place.}
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_location[starts-with(@id, 'cli-ban-')]", 'id'))
  - goal: [web-failover, database-failover, review, weaknesses]
    when: cib('node1', "//node_state//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs resource failcount show 출력을 확인합니다., en: Check pcs resource failcount show.}
    diagnosis:
      ko: 기록된 실패는 원인을 고친 뒤에도 지울 때까지 그 노드를 막습니다.
      en: A recorded failure bars its node until you clean it up, even after the cause is fixed.
    command: {machine: node1, type: pcs resource cleanup; crm_resource --wait}
  - goal: [web-failover, database-failover]
    nudge: {ko: 서비스를 넘겨받을 노드도 준비되어 있어야 합니다., en: The node that takes over must be ready too.}
    diagnosis:
      ko: 두 노드 모두 혼자서 쿼럼을 유지하고, 서버와 열린 포트를 갖추어야 합니다.
      en: Each node must keep quorum alone, and have the servers and their open ports.
    command: {machine: node1, type: pcs status --full}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: web-failover
    title:
      ko: 어느 노드의 전원이 꺼져도 웹 서버가 같은 그룹의 모든 리소스와 함께 복구됩니다.
      en: The web server and everything in its group return, whichever node loses power.
    served: *web
    under: [power-off]
  - id: database-failover
    title:
      ko: 어느 노드의 전원이 꺼져도 데이터베이스가 같은 그룹의 모든 리소스와 함께 복구됩니다.
      en: The database and everything in its group return, whichever node loses power.
    served: *database
    under: [power-off]
