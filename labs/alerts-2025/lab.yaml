# The exercise on page 148 of the 2025 edition.
id: alerts-2025
title:
  ko: 메일 알림과 파일 알림
  en: Alerts by mail and to a file
duration: 20
subject: cluster
difficulty: intermediate
tools: course
world: after-volume-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}

goals:
  - id: mail
    text:
      ko: 세 노드 모두 root@localhost에 메일 알림을 보낼 수 있습니다.
      en: All three nodes can mail alerts to root@localhost.
    checks:
      - each: &nodes [node1, node2, node3]
        probe: {machine: $node, user: hacluster, run: test -x /var/lib/pacemaker/alert_smtp.sh}
        otherwise:
          ko: $node에서 hacluster가 /var/lib/pacemaker/alert_smtp.sh를 실행할 수 없습니다.
          en: hacluster can't run /var/lib/pacemaker/alert_smtp.sh on $node.
      - state:
          cluster: {alert /var/lib/pacemaker/alert_smtp.sh recipient root@localhost: true}
        otherwise:
          ko: /var/lib/pacemaker/alert_smtp.sh를 실행하고 수신자가 root@localhost인 알림이 없습니다.
          en: No alert runs /var/lib/pacemaker/alert_smtp.sh with the recipient root@localhost.
      - holds: >-
          cib('node1', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']"
          + "[not(select/*) or select[select_nodes and select_fencing and select_resources]]")
        otherwise:
          ko: 알림이 노드, 펜싱, 리소스 이벤트 중 일부를 제외합니다.
          en: The alert leaves out node, fencing or resource events.

  - id: file
    text:
      ko: 세 노드 모두 /var/log/pcmk_alert_file.log에 알림을 기록할 수 있습니다.
      en: All three nodes can write alerts to /var/log/pcmk_alert_file.log.
    checks:
      - each: *nodes
        probe: {machine: $node, user: hacluster, run: test -x /var/lib/pacemaker/alert_file.sh}
        otherwise:
          ko: $node에서 hacluster가 /var/lib/pacemaker/alert_file.sh를 실행할 수 없습니다.
          en: hacluster can't run /var/lib/pacemaker/alert_file.sh on $node.
      - each: *nodes
        probe: {machine: $node, user: hacluster, run: test -w /var/log/pcmk_alert_file.log}
        otherwise:
          ko: $node에 /var/log/pcmk_alert_file.log 파일이 없거나, 그 파일에 hacluster의 쓰기 권한이 없습니다.
          en: On $node, /var/log/pcmk_alert_file.log is missing, or hacluster has no permission to write it.
      - state:
          cluster: {alert /var/lib/pacemaker/alert_file.sh recipient /var/log/pcmk_alert_file.log: true}
        otherwise:
          ko: /var/lib/pacemaker/alert_file.sh를 실행하고 수신자가 /var/log/pcmk_alert_file.log인 알림이 없습니다.
          en: No alert runs /var/lib/pacemaker/alert_file.sh with the recipient /var/log/pcmk_alert_file.log.
      - holds: >-
          cib('node1', "//alert[@path='/var/lib/pacemaker/alert_file.sh']"
          + "[not(select/*) or select[select_nodes and select_fencing and select_resources]]")
        otherwise:
          ko: 알림이 노드, 펜싱, 리소스 이벤트 중 일부를 제외합니다.
          en: The alert leaves out node, fencing or resource events.

  - id: review
    text:
      ko: 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the configuration.
    settling: '!idle'
    level: extended
    guard: true
    checks:
      - reviewed: all

promises:
  - id: reported
    title:
      ko: 노드의 전원이 꺼지면 나머지 노드가 메일과 파일로 알립니다.
      en: When a node loses power, the others report it by mail and in the file.
    succeeds:
      - node1-3# grep lost /var/spool/mail/root
      - node1-3# grep lost /var/log/pcmk_alert_file.log
    under: [power-off]
