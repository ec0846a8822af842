# The exercise on page 356 of the 2025 edition.
id: wordpress-2025
title:
  ko: "종합 실습: 웹과 데이터베이스 분리"
  en: "Final exercise: separate web and database services"
duration: 60
subject: cluster
difficulty: advanced
tools: course
world: after-san-2025
machines: [node1, node2, node3, node4, host]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # The exercise doesn't mention autoactivation.
  - volume-autoactivation
  # Fencing is optional, and the slides' fence_scsi doesn't restart a node.
  - fencing-disabled
  - stays-off

goals:
  - id: cluster
    text:
      ko: 클러스터 wordpress-srv에서 노드 세 대 이상이 온라인입니다.
      en: At least three nodes are online in the cluster wordpress-srv.
    settling: '!idle'
    checks:
      - each: &nodes [node1, node2, node3]
        holds: machines.$node.cluster.name == 'wordpress-srv' && size(machines.$node.cluster.online) >= 3
        otherwise:
          ko: $node에서 노드 세 대가 온라인인 클러스터 wordpress-srv가 보이지 않습니다.
          en: $node doesn't see a cluster wordpress-srv with three online nodes.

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

  - id: operator
    text:
      ko: node1의 operator 계정으로 클러스터를 관리할 수 있습니다.
      en: The account operator can manage the cluster on node1.
    checks:
      - probe: {machine: node1, user: operator, run: /usr/sbin/crm_attribute --name maintenance-mode --update true}
        otherwise:
          ko: operator가 node1에서 클러스터 설정을 바꿀 수 없습니다.
          en: operator can't change the cluster's configuration on node1.

  - id: alert
    text:
      ko: 알림 pcs-alert가 /var/lib/pacemaker/pcs-alert.log에 기록하도록 설정되어 있습니다.
      en: The alert pcs-alert is set to write to /var/lib/pacemaker/pcs-alert.log.
    checks:
      - holds: cib('node1', "//alert[@id='pcs-alert']/recipient[@value='/var/lib/pacemaker/pcs-alert.log']")
        otherwise:
          ko: 그 파일이 수신자인 알림 pcs-alert가 없습니다.
          en: There is no alert pcs-alert with that file as its recipient.
      - each: *nodes
        holds: file('$node', cibValue('node1', "//alert[@id='pcs-alert']", 'path')) != ''
        otherwise:
          ko: $node에 알림 스크립트가 없습니다.
          en: $node lacks the alert's script.

  - id: database
    text:
      ko: MariaDB가 wp-lv-db의 데이터로 192.168.90.250에서 동작합니다.
      en: MariaDB runs at 192.168.90.250, with its data on wp-lv-db.
    settling: '!idle'
    checks:
      - running: &data Filesystem directory=/var/lib/mysql
      - holds: file(runs('Filesystem directory=/var/lib/mysql'), '/proc/mounts').matches('wp-+vg-+db[-/]wp-+lv-+db /var/lib/mysql ')
        otherwise:
          ko: /var/lib/mysql에 마운트된 장치가 wp-vg-db의 wp-lv-db가 아닙니다.
          en: The device on /var/lib/mysql is not wp-lv-db of wp-vg-db.
      - startsBefore: [LVM-activate vgname=wp-vg-db, *data, 'systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql']
      - servedAt: {address: '192.168.90.250:3306', from: host}

  - id: web
    text:
      ko: 웹 서버가 wp-lv-www의 페이지를 192.168.90.210에서 제공합니다.
      en: The web server serves the pages of wp-lv-www at 192.168.90.210.
    settling: '!idle'
    checks:
      - running: &pages Filesystem directory=/var/www/html
      - holds: file(runs('Filesystem directory=/var/www/html'), '/proc/mounts').matches('wp-+vg-+www[-/]wp-+lv-+www /var/www/html ')
        otherwise:
          ko: /var/www/html에 마운트된 장치가 wp-vg-www의 wp-lv-www가 아닙니다.
          en: The device on /var/www/html is not wp-lv-www of wp-vg-www.
      - startsBefore: [LVM-activate vgname=wp-vg-www, *pages, 'heartbeat:apache|systemd:httpd|service:httpd|httpd.service']
      - servedAt: {address: 'http://192.168.90.210/', from: host}
      - holds: >-
          httpd(runs('Filesystem directory=/var/www/html'), parameter('heartbeat:apache', 'configfile'))
          .documentRoots.exists(root, inside(root, '/var/www/html'))
        otherwise:
          ko: Apache의 문서 루트가 볼륨에 있지 않습니다.
          en: Apache's document root is not on the volume.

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
  - id: database-failover
    served: 192.168.90.250
    keepsWrites: 192.168.90.250
    under: [power-off]
  - id: web-failover
    served: 192.168.90.210
    succeeds:
      - host# curl -fsSm 3 192.168.90.210
      - node1-3# grep lost /var/lib/pacemaker/pcs-alert.log
    under: [power-off]
