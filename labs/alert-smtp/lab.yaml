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
    # files() leaves links out.
    when: file('$node', '/var/lib/pacemaker/alert_smtp.sh').contains('mail') && !files('$node', '/var/lib/pacemaker').contains('mail')
    nudge: &script-look {ko: $node에서 ls -l /var/lib/pacemaker를 확인합니다., en: Check ls -l /var/lib/pacemaker on $node.}
    diagnosis:
      ko: $node의 스크립트는 링크일 뿐이므로, 지우고 실행 가능한 사본을 설치합니다.
      en: The script on $node is only a link, so replace it with an executable copy.
    command:
      machine: $node
      type: |-
        rm -f /var/lib/pacemaker/alert_smtp.sh
        install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
  - goal: agent
    each: *nodes
    when: >-
      file('$node', '/var/lib/pacemaker/alert_smtp.sh').contains('mail')
      && !('alert_smtp.sh' in machines.$node.alerts.agents && machines.$node.alerts.agents['alert_smtp.sh'] == 'hacluster:haclient')
    nudge: *script-look
    diagnosis:
      ko: $node에 스크립트는 있지만, 실행 권한이 있고 소유자가 hacluster:haclient여야 합니다.
      en: $node has the script, but it must be executable, and owned by hacluster:haclient.
    command:
      machine: $node
      type: |-
        chmod 755 /var/lib/pacemaker/alert_smtp.sh
        chown hacluster:haclient /var/lib/pacemaker/alert_smtp.sh
  - goal: agent
    each: *nodes
    when: >-
      !('alert_smtp.sh' in machines.$node.alerts.agents && machines.$node.alerts.agents['alert_smtp.sh'] == 'hacluster:haclient'
      && file('$node', '/var/lib/pacemaker/alert_smtp.sh').contains('mail'))
    nudge: *script-look
    diagnosis:
      ko: 클러스터는 파일을 배포하지 않으므로, 노드마다 hacluster가 실행할 스크립트가 필요합니다.
      en: The cluster copies no files, so each node needs its own script for hacluster to run.
    command: {machine: $node, type: install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh}
  - goal: alert
    when: cib('node4', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/select[not(select_fencing)]")
    nudge: {ko: cibadmin -Q -o alerts에서 select를 확인합니다., en: Look for select in cibadmin -Q -o alerts.}
    diagnosis: {ko: 'select가 없는 알림은 노드, 리소스, 펜싱 이벤트를 모두 받습니다.', en: 'Without select, an alert receives node, resource and fencing events.'}
    command: {machine: node4, type: "cibadmin --delete --xpath \"//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/select\""}
  - goal: alert
    when: cib('node4', "//alert[@id='alert_smtp'][@path!='/var/lib/pacemaker/alert_smtp.sh']")
    nudge: {ko: pcs alert 출력을 확인합니다., en: Check pcs alert.}
    diagnosis: {ko: alert_smtp의 path가 설치한 스크립트의 경로와 다릅니다., en: The path of alert_smtp isn't that of the installed script.}
    command: {machine: node4, type: pcs alert update alert_smtp path=/var/lib/pacemaker/alert_smtp.sh}
  - goal: alert
    when: >-
      cib('node4', "//alert[contains(@path, 'alert_smtp')]") && !('/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths)
    nudge: {ko: pcs alert 출력을 확인합니다., en: Check pcs alert.}
    diagnosis: {ko: 알림의 path가 설치한 스크립트의 경로와 다릅니다., en: The alert's path isn't that of the installed script.}
    command:
      machine: node4
      type: pcs alert update fact(cibValue('node4', "//alert[contains(@path, 'alert_smtp')]", 'id')) path=/var/lib/pacemaker/alert_smtp.sh
  - goal: alert
    when: "!cib('node4', \"//alert[@id='alert_smtp']\") && !('/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths)"
    nudge: &alerts {ko: pcs alert를 확인합니다., en: Check pcs alert.}
    diagnosis: {ko: 스크립트의 경로를 알림으로 등록합니다., en: Register the path of the script as an alert.}
    command: &create {machine: node4, type: pcs alert create id=alert_smtp description="Mail events to root" path=/var/lib/pacemaker/alert_smtp.sh}
  - goal: alert
    when: >-
      '/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths
      && !cib('node4', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/recipient[@value='root@localhost']")
    nudge: {ko: pcs alert 출력을 확인합니다., en: Check pcs alert.}
    diagnosis:
      ko: 메일 주소는 알림의 수신자로 지정하는데, root@localhost 수신자가 없습니다.
      en: An alert takes its address from a recipient, and root@localhost isn't one yet.
    command:
      machine: node4
      type: pcs alert recipient add fact(cibValue('node4', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']", 'id')) value=root@localhost
  - goal: mail
    each: *nodes
    when: "!(machines.$node.units.postfix.active && machines.$node.units.postfix.enabled)"
    nudge: {ko: $node에서 mailq와 systemctl status postfix를 확인합니다., en: Check mailq and systemctl status postfix on $node.}
    diagnosis:
      ko: 메일이 전달되려면 Postfix가 실행 중이고 부팅할 때도 시작되어야 합니다.
      en: Mail is delivered only if Postfix is running and enabled at boot.
    command: {machine: $node, type: dnf -y install postfix s-nail && systemctl enable --now postfix}
  - goal: mail
    each: *nodes
    when: machines.$node.running && !machines.$node.units.pacemaker.active
    nudge: {ko: pcs status를 확인합니다., en: Check pcs status.}
    diagnosis: {ko: $node에서 클러스터가 중지되어 있습니다., en: The cluster is stopped on $node.}
    command: {machine: $node, type: pcs cluster start --wait=60}

  - goal: [mail, node-lost, other-node-lost]
    when: cib('node4', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/select[not(select_nodes) or not(select_resources)]")
    nudge: {ko: cibadmin -Q -o alerts에서 select를 찾습니다., en: Look for select in cibadmin -Q -o alerts.}
    diagnosis: {ko: 알림의 select가 노드나 리소스 이벤트를 걸러 냅니다., en: The alert's select leaves out node or resource events.}
    command:
      machine: node4
      type: cibadmin --delete --xpath "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/select"
  - goal: [node-lost, other-node-lost]
    nudge: {ko: 노드가 사라졌다는 메일은 어느 노드가 보냅니까?, en: Which node sends the mail about a lost node?}
    diagnosis:
      ko: 남은 노드가 저마다 보내므로, 모든 노드에서 스크립트와 Postfix가 작동해야 합니다.
      en: Each remaining node sends its own, so the script and Postfix must work on all of them.
    command: {machine: node4, type: pcs alert config; ls -l /var/lib/pacemaker}
  - goal: [restart, weaknesses]
    each: [node1, node2, node3, node4]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge: {ko: $node에서 pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status on $node.}
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster doesn't start at boot on $node.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: restart
    nudge: {ko: 재부팅한 뒤에는 누가 메일을 전달합니까?, en: Who delivers mail after a reboot?}
    diagnosis:
      ko: 모든 노드에서 Postfix와 클러스터가 enable되어 있고, 스크립트가 디스크에 있어야 합니다.
      en: Every node needs Postfix and the cluster enabled, and the script on its disk.
    command: {machine: node4, type: systemctl is-enabled postfix pacemaker}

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
