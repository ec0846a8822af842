# Written by tools/keep-lab-revisions.ts. Results are graded by these definitions: do not edit them.
- revision: fbcdfb1859e0e07b
  releases:
    - 0.1.0
    - 0.2.0
    - 0.3.0
  print: 11685723da404e99
  lab:
    id: alert-smtp
    title:
      ko: "ALERT: 메일로 알리기"
      en: Alerts by mail
    world: ready
    machines:
      - node4
      - node1
      - node2
      - node3
      - host
    goals:
      - id: agent
        level: required
        text:
          ko: 네 노드에 alert_smtp.sh가 있고, 실행할 수 있으며, 소유자는 hacluster:haclient입니다.
          en: All four nodes have alert_smtp.sh, executable and owned by hacluster:haclient.
        checks:
          - holds: "['node1', 'node2', 'node3', 'node4'].all(n, 'alert_smtp.sh' in machines[n].alerts.agents)"
            otherwise:
              ko: 실행 가능한 /var/lib/pacemaker/alert_smtp.sh가 없는 노드가 있습니다.
              en: A node has no executable /var/lib/pacemaker/alert_smtp.sh.
          - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].alerts.agents['alert_smtp.sh'] == 'hacluster:haclient')"
            otherwise:
              ko: 소유자가 hacluster:haclient가 아닌 노드가 있습니다.
              en: On some node its owner isn't hacluster:haclient.
      - id: alert
        level: required
        text:
          ko: 스크립트가 alert로 등록되어 있고, 수신자는 root@localhost입니다.
          en: The script is registered as an alert, with the recipient root@localhost.
        checks:
          - holds: "'/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths"
            otherwise:
              ko: 이 경로의 alert가 없습니다.
              en: No alert has that path.
          - probe:
              machine: node4
              run: cibadmin -Q --xpath "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/recipient[@value='root@localhost']"
            otherwise:
              ko: alert에 수신자 root@localhost가 없습니다.
              en: The alert lacks the recipient root@localhost.
      - id: mail
        level: required
        text:
          ko: 사건이 생기면 root에게 메일이 도착합니다.
          en: When something happens, root gets mail.
        checks:
          - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].units.postfix.active)"
            otherwise:
              ko: 메일 서버가 실행되지 않는 노드가 있습니다.
              en: On some node no mail server runs.
          - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].units.postfix.enabled)"
            otherwise:
              ko: 다시 켜면 postfix가 시작되지 않는 노드가 있습니다.
              en: On some node postfix doesn't start at boot.
          - probe:
              machine: node4
              run: pcs resource create mail-test ocf:pacemaker:Dummy --disabled; sleep 3; pcs constraint location mail-test prefers node4.example.com; pcs resource enable mail-test; sleep 5; grep mail-test /var/spool/mail/root
            otherwise:
              ko: node4에서 리소스가 시작되어도 root에게 메일이 오지 않습니다.
              en: When a resource starts on node4, root there gets no mail.
    exam:
      - id: node-lost
        title:
          ko: node3의 전원이 뽑힙니다.
          en: The plug of node3 is pulled.
        do:
          - run:
              machine: node1
              command: rm -f /var/spool/mail/root
          - run:
              machine: node2
              command: rm -f /var/spool/mail/root
          - run:
              machine: node4
              command: rm -f /var/spool/mail/root
          - powerOff: node3
        expect:
          - within: 60
            holds: "['node1', 'node2', 'node4'].all(n, machines[n].alerts.mail.contains(\"Node 'node3.example.com' is now 'lost'\"))"
            text:
              ko: 남은 노드마다 root가 메일을 받습니다.
              en: On each remaining node root has mail about it.
  files:
    before.sh: |
      # A running cluster of four nodes. One resource runs. This lab fences nothing.
      node4# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com
      node4# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com node4.example.com --enable --start --wait=120
      node4# pcs property set stonith-enabled=false
      node4# pcs resource create web ocf:pacemaker:Dummy
