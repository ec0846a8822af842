# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: fd0505c91099ff7a
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: alert-smtp
    format: 12
    enforcesLabels: false
    title:
      ko: 이메일 알림
      en: Alerts by email
    world: ready
    machines:
      - node4
      - node1
      - node2
      - node3
      - host
    tolerated:
      - fencing-disabled
    goals:
      - id: agent
        text:
          ko: 네 노드 모두에 실행 가능한 alert_smtp.sh가 있고, 소유자는 hacluster:haclient입니다.
          en: All four nodes have alert_smtp.sh, executable and owned by hacluster:haclient.
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: "'alert_smtp.sh' in machines.$node.alerts.agents"
            otherwise:
              ko: $node에 실행 가능한 /var/lib/pacemaker/alert_smtp.sh가 없습니다.
              en: $node has no executable /var/lib/pacemaker/alert_smtp.sh.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: file('$node', '/var/lib/pacemaker/alert_smtp.sh').contains('mail')
            otherwise:
              ko: $node의 alert_smtp.sh는 메일을 보내는 스크립트가 아닙니다.
              en: alert_smtp.sh on $node is not a script that sends mail.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.alerts.agents['alert_smtp.sh'] == 'hacluster:haclient'
            otherwise:
              ko: $node에 있는 alert_smtp.sh의 소유자가 hacluster:haclient가 아닙니다.
              en: alert_smtp.sh on $node is not owned by hacluster:haclient.
      - id: alert
        text:
          ko: 스크립트가 알림(alert)으로 등록되어 있고, 수신자는 root@localhost입니다.
          en: The script is registered as an alert, with the recipient root@localhost.
        checks:
          - holds: "'/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths"
            otherwise:
              ko: 경로가 /var/lib/pacemaker/alert_smtp.sh인 알림이 없습니다.
              en: No alert has the path /var/lib/pacemaker/alert_smtp.sh.
          - holds: cib('node4', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/recipient[@value='root@localhost']")
            otherwise:
              ko: 알림에 수신자 root@localhost가 없습니다.
              en: The alert has no recipient root@localhost.
          - holds: cib('node4', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh'][not(select/*) or select/select_fencing]")
            otherwise:
              ko: 알림의 select에 펜싱 이벤트가 빠져 있습니다.
              en: The alert's select element leaves out fencing events.
      - id: mail
        text:
          ko: 이벤트가 발생하면 root에게 메일이 도착합니다.
          en: When an event occurs, root receives an email.
        settling: "!idle || ['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].units.pacemaker.active && !(n + '.example.com' in machines[n].cluster.online))"
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.units.postfix.active
            otherwise:
              ko: $node에서 메일 서버가 실행되고 있지 않습니다.
              en: No mail server is running on $node.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.units.postfix.enabled
            otherwise:
              ko: $node 노드가 부팅할 때 postfix가 시작되지 않습니다.
              en: postfix is not enabled on $node.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: "'$node.example.com' in machines.$node.cluster.online"
            otherwise:
              ko: $node 노드가 온라인이 아니어서 이벤트를 알리지 못합니다.
              en: $node is not online, so it reports no events.
          - probe:
              machine: runs(web)
              run: rm -f /var/spool/mail/root; crm_resource --resource web --meta --set-parameter target-role --parameter-value Stopped; sleep 5; grep web /var/spool/mail/root
            otherwise:
              ko: 실행 중인 web을 중지해 보아도 해당 노드의 root에게 메일이 오지 않습니다.
              en: Stopping the running resource web sends no email to root on its node.
    exam:
      - id: node-lost
        title:
          ko: node3의 전원이 꺼집니다.
          en: node3 loses power.
        weight: 1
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
          - each:
              - node1
              - node2
              - node4
            within: 30
            holds: machines.$node.alerts.mail.contains("Node 'node3.example.com' is now 'lost'")
            text:
              ko: $node의 root가 메일을 받습니다.
              en: root on $node receives an email.
      - id: other-node-lost
        title:
          ko: node1의 전원이 꺼집니다.
          en: node1 loses power.
        weight: 1
        do:
          - run:
              machine: node3
              command: rm -f /var/spool/mail/root
          - powerOff: node1
        expect:
          - within: 30
            holds: machines.node3.alerts.mail.contains("Node 'node1.example.com' is now 'lost'")
            text:
              ko: node3의 root도 메일을 받습니다.
              en: root on node3 receives an email too.
    promises:
      - id: restart
        weight: 0
        keepsGoals:
          - agent
          - mail
        under:
          - restart
  files:
    before.sh: |
      # A running cluster of four nodes. One resource runs. This lab fences nothing.
      node4# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com
      node4# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com node4.example.com --enable --start --wait=120
      node4# pcs property set stonith-enabled=false
      node4# pcs resource create web ocf:pacemaker:Dummy
- revision: 745c961aae28c1cd
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 24145b2a18aef205
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 593c1493cf15ffee
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
- revision: 6b2bb0d18d83a4c5
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: f81194408d820784
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/tolerated: null
    lab/goals/alert/checks/2..3: []
- revision: ce1dca8f725abb9d
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/mail/settling: null
    lab/goals/mail/checks/2..3: []
- revision: fbcdfb1859e0e07b
  releases:
    - 0.1.0
    - 0.2.0
  print: 11685723da404e99
  changes:
    lab/format: null
    lab/title/ko: "ALERT: 메일로 알리기"
    lab/title/en: Alerts by mail
    lab/goals/agent/text/ko: 네 노드에 alert_smtp.sh가 있고, 실행할 수 있으며, 소유자는 hacluster:haclient입니다.
    lab/goals/agent/checks/0..3:
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, 'alert_smtp.sh' in machines[n].alerts.agents)"
        otherwise:
          ko: 실행 가능한 /var/lib/pacemaker/alert_smtp.sh가 없는 노드가 있습니다.
          en: A node has no executable /var/lib/pacemaker/alert_smtp.sh.
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].alerts.agents['alert_smtp.sh'] == 'hacluster:haclient')"
        otherwise:
          ko: 소유자가 hacluster:haclient가 아닌 노드가 있습니다.
          en: On some node its owner isn't hacluster:haclient.
    lab/goals/agent/level: required
    lab/goals/alert/text/ko: 스크립트가 alert로 등록되어 있고, 수신자는 root@localhost입니다.
    lab/goals/alert/checks/0/otherwise/ko: 이 경로의 alert가 없습니다.
    lab/goals/alert/checks/0/otherwise/en: No alert has that path.
    lab/goals/alert/checks/1..2:
      - probe:
          machine: node4
          run: cibadmin -Q --xpath "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/recipient[@value='root@localhost']"
        otherwise:
          ko: alert에 수신자 root@localhost가 없습니다.
          en: The alert lacks the recipient root@localhost.
    lab/goals/alert/level: required
    lab/goals/mail/text/ko: 사건이 생기면 root에게 메일이 도착합니다.
    lab/goals/mail/text/en: When something happens, root gets mail.
    lab/goals/mail/checks/0..3:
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
    lab/goals/mail/level: required
    lab/exam/node-lost/title/ko: node3의 전원이 뽑힙니다.
    lab/exam/node-lost/title/en: The plug of node3 is pulled.
    lab/exam/node-lost/weight: null
    lab/exam/node-lost/expect/0..1:
      - within: 60
        holds: "['node1', 'node2', 'node4'].all(n, machines[n].alerts.mail.contains(\"Node 'node3.example.com' is now 'lost'\"))"
        text:
          ko: 남은 노드마다 root가 메일을 받습니다.
          en: On each remaining node root has mail about it.
    lab/exam/1..2: []
