# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 950193986d5ed47b
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: two-node
    format: 13
    title:
      ko: 2노드 클러스터의 웹과 데이터베이스
      en: Web and database on two nodes
    tools: course
    world: after-nodes-2025
    machines:
      - node1
      - node2
      - node3
      - host
    enforcesLabels: false
    tolerated:
      - firewall-off
      - selinux-not-enforcing
      - fencing-disabled
      - quorum-ignored
      - node-holds-quorum
      - fence-race
      - lost-writes
    goals:
      - id: cluster
        text:
          ko: node1과 node2가 2노드 클러스터를 구성합니다.
          en: node1 and node2 form a two-node cluster.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
            holds: size(machines.node1.cluster.nodes) == 2 && machines.node1.cluster.online.exists(name, name.startsWith('$node'))
            otherwise:
              ko: 2노드 클러스터의 온라인 노드 중에 $node 노드가 없습니다.
              en: $node is not online in a cluster of two nodes.
          - each:
              - node1
              - node2
            holds: machines.$node.units.pacemaker.enabled
            otherwise:
              ko: $node에서 부팅할 때 클러스터가 시작되지 않습니다.
              en: $node doesn't start the cluster at boot.
      - id: fencing
        text:
          ko: 모든 노드를 펜싱할 수 있고 쿼럼을 무시하지 않습니다.
          en: Every node can be fenced, and quorum is not ignored.
        settling: "!idle"
        level: extended
        checks:
          - running: stonith
          - reviewed:
              - quorum-ignored
          - fenceable: all
      - id: web
        text:
          ko: 웹 서버가 가상 IP에서 응답합니다.
          en: A web server answers at a virtual IP.
        settling: "!idle"
        checks:
          - running: heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx
          - reachable: heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx
          - works: heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx
          - probe:
              machine: runs(heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx)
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
        settling: "!idle"
        checks:
          - running: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
          - reachable: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
          - works: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
      - id: review
        text:
          ko: 클러스터의 설정에서 약점이 발견되지 않습니다.
          en: No weakness is found in the cluster's configuration.
        settling: "!idle"
        level: extended
        checks:
          - running: IPaddr2
          - reviewed: all
    promises:
      - id: web-failover
        title:
          ko: 어느 노드의 전원이 꺼져도 웹 서비스가 복구됩니다.
          en: The web service returns whichever node loses power.
        served: heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx
        under:
          - power-off
      - id: database-failover
        title:
          ko: 어느 노드의 전원이 꺼져도 데이터베이스가 복구됩니다.
          en: The database returns whichever node loses power.
        served: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
        under:
          - power-off
  files: {}
- revision: 6658fa1c9a32b93f
  releases:
    - 1.1.0
  changes:
    lab/format: 12
    lab/goals/cluster/checks/1..2: []
    lab/goals/web/checks/1..2:
      - holds: resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx').exists(server, resources('IPaddr2').exists(vip, follows(server.id, vip.id) || follows(vip.id, server.id)))
        otherwise:
          ko: 그룹이나 코로케이션으로 웹 서버와 묶인 가상 IP가 없습니다.
          en: No virtual IP is grouped or colocated with the web server.
    lab/goals/web/checks/3..4: []
    lab/goals/database/checks/0..3:
      - running: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql
      - holds: resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql') .exists(server, resources('IPaddr2').exists(vip, follows(server.id, vip.id) || follows(vip.id, server.id)))
        otherwise:
          ko: 그룹이나 코로케이션으로 데이터베이스와 묶인 가상 IP가 없습니다.
          en: No virtual IP is grouped or colocated with the database.
      - works: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql
    lab/goals/review/text/ko: 클러스터의 설정 검토에서 약점이 발견되지 않습니다.
    lab/goals/review/text/en: The review of the cluster's configuration finds no weakness.
    lab/promises/database-failover/served: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql
