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

hints:
  - goal: mail
    each: [node1, node2, node3]
    when: file('$node', '/var/lib/pacemaker/alert_smtp.sh') == ''
    nudge: &script
      ko: 클러스터는 알림의 설정만 배포하고 스크립트는 복사하지 않습니다.
      en: The cluster distributes an alert's configuration, but not its script.
    diagnosis:
      ko: $node에 /var/lib/pacemaker/alert_smtp.sh 파일이 없습니다.
      en: $node has no /var/lib/pacemaker/alert_smtp.sh.
    command: {machine: $node, type: install --mode=0755 /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh}
  - goal: mail
    each: [node1, node2, node3]
    when: "!('alert_smtp.sh' in machines.$node.alerts.agents)"
    nudge: &mode {ko: $node에서 ls -l /var/lib/pacemaker 출력을 확인합니다., en: Check ls -l /var/lib/pacemaker on $node.}
    diagnosis: {ko: $node의 alert_smtp.sh에 실행 권한이 없습니다., en: alert_smtp.sh isn't executable on $node.}
    command: {machine: $node, type: chmod 755 /var/lib/pacemaker/alert_smtp.sh}
  - goal: mail
    when: >-
      !cib('node1', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']")
      && cib('node1', "//alert[contains(@path, 'smtp') or @id='smtp_alert'][not(@path='/var/lib/pacemaker/alert_file.sh')]")
    nudge: &alerts {ko: pcs alert 출력을 확인합니다., en: Check pcs alert.}
    diagnosis:
      ko: 알림의 경로가 /var/lib/pacemaker/alert_smtp.sh가 아닙니다.
      en: The alert's path isn't /var/lib/pacemaker/alert_smtp.sh.
    command:
      machine: node1
      type: >-
        pcs alert update
        fact(cibValue('node1', "//alert[contains(@path, 'smtp') or @id='smtp_alert']", 'id')) path=/var/lib/pacemaker/alert_smtp.sh
  - goal: mail
    when: >-
      !cib('node1', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']")
    nudge: *alerts
    diagnosis:
      ko: alert_smtp.sh를 실행하는 알림이 없습니다. 에이전트마다 알림이 하나씩 필요합니다.
      en: No alert runs alert_smtp.sh. Each agent needs an alert of its own.
    command: {machine: node1, type: pcs alert create id=smtp_alert path=/var/lib/pacemaker/alert_smtp.sh}
  - goal: [mail, reported]
    when: cib('node1', "//alert[@path!='/var/lib/pacemaker/alert_smtp.sh']/recipient[@value='root@localhost']")
    nudge: *alerts
    diagnosis:
      ko: root@localhost 수신자가 다른 에이전트의 알림에 등록되어 있습니다.
      en: root@localhost is a recipient of another agent's alert.
    command:
      machine: node1
      type: >-
        pcs alert recipient remove
        fact(cibValue('node1', "//alert[@path!='/var/lib/pacemaker/alert_smtp.sh']/recipient[@value='root@localhost']", 'id'))
  - goal: mail
    when: >-
      !cib('node1', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/recipient[@value='root@localhost']")
    nudge: *alerts
    diagnosis: {ko: 알림에 root@localhost 수신자가 없습니다., en: The alert lacks the recipient root@localhost.}
    command:
      machine: node1
      type: pcs alert recipient add fact(cibValue('node1', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']", 'id')) value=root@localhost
  - goal: mail
    when: >-
      cib('node1', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/select[* and not(select_nodes and select_fencing and select_resources)]")
    nudge: &cib {ko: pcs cluster cib scope=alerts 출력을 확인합니다., en: Check pcs cluster cib scope=alerts.}
    diagnosis: {ko: 알림의 select 요소가 일부 이벤트만 통과시킵니다., en: The alert's select element lets only some events through.}
    command:
      machine: node1
      type: cibadmin --delete --xpath "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/select"
  - goal: reported
    each: [node1, node2, node3]
    when: file('$node', '/var/lib/pacemaker/alert_smtp.sh') != file('$node', '/usr/share/pacemaker/alerts/alert_smtp.sh.sample')
    nudge: &sample {ko: 설치한 스크립트를 예제 에이전트와 비교합니다., en: Compare the installed scripts with the sample agents.}
    diagnosis:
      ko: $node의 alert_smtp.sh가 같은 이름의 예제와 다릅니다. 다음 명령은 이 파일을 덮어씁니다.
      en: alert_smtp.sh on $node differs from its sample. The command overwrites it.
    command: {machine: $node, type: install --mode=0755 /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh}
  - goal: mail
    nudge: &account {ko: 알림 에이전트는 root가 아닌 hacluster 계정으로 실행됩니다., en: 'Alert agents run as hacluster, not as root.'}
    diagnosis: {ko: 모든 노드에서 hacluster 계정이 스크립트를 실행할 수 있어야 합니다., en: hacluster must be able to run the script on every node.}
    command: {machine: node1, type: 'for n in node{1..3}; do ssh $n chmod 755 /var/lib/pacemaker/alert_smtp.sh; done'}

  - goal: file
    each: [node1, node2, node3]
    when: file('$node', '/var/lib/pacemaker/alert_file.sh') == ''
    nudge: *script
    diagnosis:
      ko: $node에 /var/lib/pacemaker/alert_file.sh 파일이 없습니다.
      en: $node has no /var/lib/pacemaker/alert_file.sh.
    command: {machine: $node, type: install --mode=0755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh}
  - goal: file
    each: [node1, node2, node3]
    when: "!('alert_file.sh' in machines.$node.alerts.agents)"
    nudge: *mode
    diagnosis: {ko: $node의 alert_file.sh에 실행 권한이 없습니다., en: alert_file.sh isn't executable on $node.}
    command: {machine: $node, type: chmod 755 /var/lib/pacemaker/alert_file.sh}
  - goal: file
    when: >-
      !cib('node1', "//alert[@path='/var/lib/pacemaker/alert_file.sh']")
      && cib('node1', "//alert[contains(@path, 'file') or @id='alert_file'][not(@path='/var/lib/pacemaker/alert_smtp.sh')]")
    nudge: *alerts
    diagnosis:
      ko: 알림의 경로가 /var/lib/pacemaker/alert_file.sh가 아닙니다.
      en: The alert's path isn't /var/lib/pacemaker/alert_file.sh.
    command:
      machine: node1
      type: >-
        pcs alert update
        fact(cibValue('node1', "//alert[contains(@path, 'file') or @id='alert_file']", 'id')) path=/var/lib/pacemaker/alert_file.sh
  - goal: file
    when: >-
      !cib('node1', "//alert[@path='/var/lib/pacemaker/alert_file.sh']")
    nudge: *alerts
    diagnosis:
      ko: alert_file.sh를 실행하는 알림이 없습니다. 에이전트마다 알림이 하나씩 필요합니다.
      en: No alert runs alert_file.sh. Each agent needs an alert of its own.
    command: {machine: node1, type: pcs alert create id=alert_file path=/var/lib/pacemaker/alert_file.sh}
  - goal: [file, reported]
    when: cib('node1', "//alert[@path!='/var/lib/pacemaker/alert_file.sh']/recipient[@value='/var/log/pcmk_alert_file.log']")
    nudge: *alerts
    diagnosis:
      ko: /var/log/pcmk_alert_file.log 수신자가 다른 에이전트의 알림에 등록되어 있습니다.
      en: /var/log/pcmk_alert_file.log is a recipient of another agent's alert.
    command:
      machine: node1
      type: >-
        pcs alert recipient remove
        fact(cibValue('node1', "//alert[@path!='/var/lib/pacemaker/alert_file.sh']/recipient[@value='/var/log/pcmk_alert_file.log']", 'id'))
  - goal: file
    when: >-
      !cib('node1', "//alert[@path='/var/lib/pacemaker/alert_file.sh']/recipient[@value='/var/log/pcmk_alert_file.log']")
    nudge: *alerts
    diagnosis:
      ko: 알림에 /var/log/pcmk_alert_file.log 수신자가 없습니다.
      en: The alert lacks the recipient /var/log/pcmk_alert_file.log.
    command:
      machine: node1
      type: >-
        pcs alert recipient add
        fact(cibValue('node1', "//alert[@path='/var/lib/pacemaker/alert_file.sh']", 'id')) value=/var/log/pcmk_alert_file.log
  - goal: file
    when: >-
      cib('node1', "//alert[@path='/var/lib/pacemaker/alert_file.sh']/select[* and not(select_nodes and select_fencing and select_resources)]")
    nudge: *cib
    diagnosis: {ko: 알림의 select 요소가 일부 이벤트만 통과시킵니다., en: The alert's select element lets only some events through.}
    command:
      machine: node1
      type: cibadmin --delete --xpath "//alert[@path='/var/lib/pacemaker/alert_file.sh']/select"
  - goal: reported
    each: [node1, node2, node3]
    when: file('$node', '/var/lib/pacemaker/alert_file.sh') != file('$node', '/usr/share/pacemaker/alerts/alert_file.sh.sample')
    nudge: *sample
    diagnosis:
      ko: $node의 alert_file.sh가 같은 이름의 예제와 다릅니다. 다음 명령은 이 파일을 덮어씁니다.
      en: alert_file.sh on $node differs from its sample. The command overwrites it.
    command: {machine: $node, type: install --mode=0755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh}
  - goal: file
    each: [node1, node2, node3]
    when: label('$node', '/var/log') != '' && label('$node', '/var/log/pcmk_alert_file.log') == ''
    nudge: *account
    diagnosis:
      ko: $node에 로그 파일이 없습니다. 미리 만들어 hacluster에 넘겨줍니다.
      en: $node has no log file. Make it beforehand, and give it to hacluster.
    command: {machine: $node, type: touch /var/log/pcmk_alert_file.log; chown hacluster:haclient /var/log/pcmk_alert_file.log}
  - goal: file
    nudge: *account
    diagnosis:
      ko: 모든 노드에서 hacluster 계정이 스크립트를 실행하고 로그 파일에 쓸 수 있어야 합니다.
      en: hacluster must be able to run the script, and write the log file, on every node.
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do
        ssh $n 'chmod 755 /var/lib/pacemaker/alert_file.sh; touch /var/log/pcmk_alert_file.log; chown hacluster:haclient /var/log/pcmk_alert_file.log'; done

  - goal: reported
    each: [node1, node2, node3]
    when: '!(machines.$node.units.postfix.active && machines.$node.units.postfix.enabled)'
    nudge: {ko: $node에서 systemctl status postfix 출력을 확인합니다., en: Check systemctl status postfix on $node.}
    diagnosis:
      ko: $node에서 메일을 배달하는 Postfix가 지금 또는 재부팅 뒤에 실행되지 않습니다.
      en: Postfix, which delivers the mail, doesn't run on $node, now or after a reboot.
    command: {machine: $node, type: systemctl enable --now postfix}
  - goal: reported
    nudge: {ko: 알림은 노드마다 따로 실행됩니다., en: Each node runs the alerts by itself.}
    diagnosis:
      ko: 남은 노드마다 메일함과 로그 파일에 이벤트가 기록되어야 합니다.
      en: The event must reach every remaining node's mailbox and log file.
    command: {machine: node1, type: pcs alert}
  - goal: [review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge:
      ko: $node에서 systemctl is-enabled pacemaker 출력을 확인합니다.
      en: Check systemctl is-enabled pacemaker on $node.
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: $node doesn't start the cluster at boot.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: [review, weaknesses]
    when: size(machines.node1.cluster.standby) > 0
    nudge: {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis: {ko: 대기 상태인 노드는 아무것도 넘겨받지 않습니다., en: 'A node is in standby, so it takes nothing over.'}
    command: {machine: node1, type: pcs node unstandby --all}
  - goal: [review, weaknesses]
    when: size(resources('stonith')) > 0 && same(option('stonith-enabled'), 'false')
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis: {ko: '펜싱이 꺼져 있어, 응답 없는 노드가 계속 데이터를 쓸 수 있습니다.', en: 'Fencing is off, so a silent node could go on writing.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: reported
    title:
      ko: 노드의 전원이 꺼지면 나머지 노드가 메일과 파일로 알립니다.
      en: When a node loses power, the others report it by mail and in the file.
    succeeds:
      - node1-3# grep lost /var/spool/mail/root
      - node1-3# grep lost /var/log/pcmk_alert_file.log
    under: [power-off]
