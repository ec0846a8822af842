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
