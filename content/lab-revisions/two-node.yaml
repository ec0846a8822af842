# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 6658fa1c9a32b93f
  releases:
    - 1.1.0
  lab:
    id: two-node
    format: 12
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
          - holds: resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx').exists(server, resources('IPaddr2').exists(vip, follows(server.id, vip.id) || follows(vip.id, server.id)))
            otherwise:
              ko: 그룹이나 코로케이션으로 웹 서버와 묶인 가상 IP가 없습니다.
              en: No virtual IP is grouped or colocated with the web server.
          - works: heartbeat:apache|systemd:httpd|service:httpd|httpd.service|nginx
      - id: database
        text:
          ko: 데이터베이스가 가상 IP에서 접속을 받습니다.
          en: A database accepts connections at a virtual IP.
        settling: "!idle"
        checks:
          - running: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql
          - holds: resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql') .exists(server, resources('IPaddr2').exists(vip, follows(server.id, vip.id) || follows(vip.id, server.id)))
            otherwise:
              ko: 그룹이나 코로케이션으로 데이터베이스와 묶인 가상 IP가 없습니다.
              en: No virtual IP is grouped or colocated with the database.
          - works: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql
      - id: review
        text:
          ko: 클러스터의 설정 검토에서 약점이 발견되지 않습니다.
          en: The review of the cluster's configuration finds no weakness.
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
        served: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql|mysqld|heartbeat:pgsql|systemd:postgresql|service:postgresql
        under:
          - power-off
  files: {}
