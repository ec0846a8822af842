# The cluster reports its events to root by email.
id: alert-smtp
exercise: ex06
title:
  ko: 이메일 알림
  en: Alerts by email
duration: 20
subject: cluster
difficulty: intermediate
world: ready
machines: [node4, node1, node2, node3, host]

# This cluster has no fence device.
tolerated: [fencing-disabled]

goals:
  - id: agent
    text:
      ko: 네 노드 모두에 실행 가능한 alert_smtp.sh가 있고, 소유자는 hacluster:haclient입니다.
      en: All four nodes have alert_smtp.sh, executable and owned by hacluster:haclient.
    checks:
      - each: &nodes [node1, node2, node3, node4]
        holds: "'alert_smtp.sh' in machines.$node.alerts.agents"
        otherwise: {ko: $node에 실행 가능한 /var/lib/pacemaker/alert_smtp.sh가 없습니다., en: $node has no executable /var/lib/pacemaker/alert_smtp.sh.}
      - each: *nodes
        holds: file('$node', '/var/lib/pacemaker/alert_smtp.sh').contains('mail')
        otherwise: {ko: $node의 alert_smtp.sh는 메일을 보내는 스크립트가 아닙니다., en: alert_smtp.sh on $node is not a script that sends mail.}
      - each: *nodes
        holds: machines.$node.alerts.agents['alert_smtp.sh'] == 'hacluster:haclient'
        otherwise: {ko: '$node에 있는 alert_smtp.sh의 소유자가 hacluster:haclient가 아닙니다.', en: 'alert_smtp.sh on $node is not owned by hacluster:haclient.'}

  - id: alert
    text:
      ko: 스크립트가 알림(alert)으로 등록되어 있고, 수신자는 root@localhost입니다.
      en: The script is registered as an alert, with the recipient root@localhost.
    checks:
      - holds: "'/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths"
        otherwise: {ko: 경로가 /var/lib/pacemaker/alert_smtp.sh인 알림이 없습니다., en: No alert has the path /var/lib/pacemaker/alert_smtp.sh.}
      - holds: cib('node4', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/recipient[@value='root@localhost']")
        otherwise: {ko: 알림에 수신자 root@localhost가 없습니다., en: The alert has no recipient root@localhost.}
      # The other kinds of event are tried. This cluster can't fence.
      - holds: cib('node4', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh'][not(select/*) or select/select_fencing]")
        otherwise: {ko: 알림의 select에 펜싱 이벤트가 빠져 있습니다., en: The alert's select element leaves out fencing events.}

  - id: mail
    text:
      ko: 이벤트가 발생하면 root에게 메일이 도착합니다.
      en: When an event occurs, root receives an email.
    settling: "!idle || ['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].units.pacemaker.active && !(n + '.example.com' in machines[n].cluster.online))"
    checks:
      - each: *nodes
        holds: machines.$node.units.postfix.active
        otherwise: {ko: $node에서 메일 서버가 실행되고 있지 않습니다., en: No mail server is running on $node.}
      - each: *nodes
        holds: machines.$node.units.postfix.enabled
        otherwise: {ko: $node 노드가 부팅할 때 postfix가 시작되지 않습니다., en: postfix is not enabled on $node.}
      - each: *nodes
        holds: "'$node.example.com' in machines.$node.cluster.online"
        otherwise: {ko: $node 노드가 온라인이 아니어서 이벤트를 알리지 못합니다., en: '$node is not online, so it reports no events.'}
      # The cluster may have no resource, and without a fence device it would start none.
      - after:
          - run: {machine: node4, command: crm_attribute --name stonith-enabled --update false && pcs resource create trial ocf:pacemaker:Dummy}
          - wait: 5
        probe:
          machine: runs(trial)
          run: rm -f /var/spool/mail/root; crm_resource --resource trial --meta --set-parameter target-role --parameter-value Stopped; sleep 5; grep trial /var/spool/mail/root
        otherwise:
          ko: 실행 중인 리소스를 중지해 보아도 해당 노드의 root에게 메일이 오지 않습니다.
          en: Stopping a running resource sends no email to root on its node.

hints:
  - goal: agent
    each: *nodes
    when: "!machines.$node.running && !machines.$node.booting"
    nudge: {ko: 구성도에서 꺼진 노드를 찾습니다., en: Look for a node that is powered off in the topology.}
    diagnosis: {ko: $node의 전원을 켭니다., en: Power on $node.}
    command: {machine: host, type: virsh start $node}
  - goal: agent
    each: *nodes
    when: >-
      !('alert_smtp.sh' in machines.$node.alerts.agents && machines.$node.alerts.agents['alert_smtp.sh'] == 'hacluster:haclient'
      && file('$node', '/var/lib/pacemaker/alert_smtp.sh').contains('mail'))
    nudge: {ko: $node에서 ls -l /var/lib/pacemaker를 확인합니다., en: Check ls -l /var/lib/pacemaker on $node.}
    diagnosis: {ko: 각 노드는 자기 디스크에 있는 스크립트를 hacluster 계정으로 실행합니다. 클러스터는 이 파일을 복사해 주지 않습니다., en: Each node runs its own copy of the script as hacluster. The cluster does not distribute the file.}
    command: {machine: $node, type: install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh}
  - goal: alert
    when: cib('node4', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/select[not(select_fencing)]")
    nudge: {ko: cibadmin -Q -o alerts에서 select를 확인합니다., en: Look for select in cibadmin -Q -o alerts.}
    diagnosis: {ko: 'select가 없는 알림은 노드, 리소스, 펜싱 이벤트를 모두 받습니다.', en: 'Without select, an alert receives node, resource and fencing events.'}
    command: {machine: node4, type: "cibadmin --delete --xpath \"//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/select\""}
  - goal: alert
    when: "!cib('node4', \"//alert[@id='alert_smtp']\") && !('/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths)"
    nudge: &alerts {ko: pcs alert를 확인합니다., en: Check pcs alert.}
    diagnosis: {ko: 스크립트의 경로를 알림으로 등록합니다., en: Register the path of the script as an alert.}
    command: &create {machine: node4, type: pcs alert create id=alert_smtp description="Mail events to root" path=/var/lib/pacemaker/alert_smtp.sh}
  - goal: alert
    when: cib('node4', "//alert[@id='alert_smtp']")
    nudge: *alerts
    diagnosis: {ko: 알림에 수신자를 추가합니다., en: Add the recipient to the alert.}
    command: {machine: node4, type: pcs alert recipient add alert_smtp value=root@localhost}
  - goal: alert
    when: size(machines.node4.alerts.paths) > 0
    nudge: *alerts
    diagnosis: {ko: pcs alert recipient add로 기존 알림에 수신자를 추가하거나 본문의 이름으로 알림을 새로 만듭니다., en: 'Add the recipient to your alert with pcs alert recipient add, or create the alert under the id that the text uses.'}
    command: *create
  - goal: mail
    each: *nodes
    when: "!(machines.$node.units.postfix.active && machines.$node.units.postfix.enabled)"
    nudge: {ko: $node에서 mailq와 systemctl status postfix를 확인합니다., en: Check mailq and systemctl status postfix on $node.}
    diagnosis: {ko: 스크립트는 메일을 sendmail에 넘기기만 합니다. 배달하려면 postfix가 실행 중이어야 하고 부팅할 때도 시작되도록 설정되어 있어야 합니다., en: 'The script only hands the message to sendmail. To deliver it, Postfix must be running and enabled at boot.'}
    command: {machine: $node, type: dnf -y install postfix s-nail && systemctl enable --now postfix}
  - goal: mail
    each: *nodes
    when: machines.$node.running && !machines.$node.units.pacemaker.active
    nudge: {ko: pcs status를 확인합니다., en: Check pcs status.}
    diagnosis: {ko: $node에서 클러스터가 중지되어 있습니다., en: The cluster is stopped on $node.}
    command: {machine: $node, type: pcs cluster start --wait=60}

exam:
  - id: node-lost
    title: {ko: node3의 전원이 꺼집니다., en: node3 loses power.}
    weight: 1
    do:
      - run: {machine: node1, command: &empty rm -f /var/spool/mail/root}
      - run: {machine: node2, command: *empty}
      - run: {machine: node4, command: *empty}
      - powerOff: node3
    expect:
      - each: [node1, node2, node4]
        within: 30
        holds: machines.$node.alerts.mail.contains("Node 'node3.example.com' is now 'lost'")
        text: {ko: $node의 root가 메일을 받습니다., en: root on $node receives an email.}
  - id: other-node-lost
    title: {ko: node1의 전원이 꺼집니다., en: node1 loses power.}
    weight: 1
    do: [{run: {machine: node3, command: *empty}}, {powerOff: node1}]
    expect:
      - within: 30
        holds: machines.node3.alerts.mail.contains("Node 'node1.example.com' is now 'lost'")
        text: {ko: node3의 root도 메일을 받습니다., en: root on node3 receives an email too.}

promises:
  - id: restart
    weight: 0
    keepsGoals: [agent, mail]
    under: [restart]

symptoms:
  - {at: end, machine: node4, run: pcs cluster stop node2.example.com; sleep 5; mail -H, shows: is now 'lost'}
