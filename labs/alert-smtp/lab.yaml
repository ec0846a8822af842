# The cluster tells root by mail what happens to it.
id: alert-smtp
format: 2
exercise: ex06
title:
  ko: "ALERT: 메일로 알리기"
  en: "Alerts by mail"
world: ready
machines: [node4, node1, node2, node3, host]

goals:
  - id: agent
    level: required
    text:
      ko: "네 노드에 alert_smtp.sh가 있고, 실행할 수 있으며, 소유자는 hacluster:haclient입니다."
      en: "All four nodes have alert_smtp.sh, executable and owned by hacluster:haclient."
    checks:
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, 'alert_smtp.sh' in machines[n].alerts.agents)"
        otherwise:
          ko: "실행 가능한 /var/lib/pacemaker/alert_smtp.sh가 없는 노드가 있습니다."
          en: "A node has no executable /var/lib/pacemaker/alert_smtp.sh."
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].alerts.agents['alert_smtp.sh'] == 'hacluster:haclient')"
        otherwise:
          ko: "소유자가 hacluster:haclient가 아닌 노드가 있습니다."
          en: "On some node its owner isn't hacluster:haclient."

  - id: alert
    level: required
    text:
      ko: "스크립트가 alert로 등록되어 있고, 수신자는 root@localhost입니다."
      en: "The script is registered as an alert, with the recipient root@localhost."
    checks:
      - holds: "'/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths"
        otherwise:
          ko: "이 경로의 alert가 없습니다."
          en: "No alert has that path."
      - probe:
          machine: node4
          run: "cibadmin -Q --xpath \"//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/recipient[@value='root@localhost']\""
        otherwise:
          ko: "alert에 수신자 root@localhost가 없습니다."
          en: "The alert lacks the recipient root@localhost."

  - id: mail
    level: required
    text:
      ko: "사건이 생기면 root에게 메일이 도착합니다."
      en: "When something happens, root gets mail."
    checks:
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].units.postfix.active)"
        otherwise:
          ko: "메일 서버가 실행되지 않는 노드가 있습니다."
          en: "On some node no mail server runs."
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].units.postfix.enabled)"
        otherwise:
          ko: "다시 켜면 postfix가 시작되지 않는 노드가 있습니다."
          en: "On some node postfix doesn't start at boot."
      - probe:
          machine: node4
          run: "pcs resource create mail-test ocf:pacemaker:Dummy --disabled; sleep 3; pcs constraint location mail-test prefers node4.example.com; pcs resource enable mail-test; sleep 5; grep mail-test /var/spool/mail/root"
        otherwise:
          ko: "node4에서 리소스가 시작되어도 root에게 메일이 오지 않습니다."
          en: "When a resource starts on node4, root there gets no mail."

hints:
  - goal: agent
    when: &power-if "['node1', 'node2', 'node3', 'node4'].exists(n, !machines[n].running && !machines[n].booting)"
    nudge: &power-look {ko: "그림에서 꺼진 머신을 찾습니다.", en: "Find the dark machine in the picture."}
    diagnosis: &power-why {ko: "전원을 켭니다.", en: "Switch it on."}
    command: &power {machine: host, type: "for vm in $(virsh list --name --inactive); do virsh start $vm; done"}
  - goal: agent
    when: &agent-node1-if "!('alert_smtp.sh' in machines.node1.alerts.agents && machines.node1.alerts.agents['alert_smtp.sh'] == 'hacluster:haclient')"
    nudge: &agent-look {ko: "노드마다 ls -l /var/lib/pacemaker를 봅니다.", en: "Look at ls -l /var/lib/pacemaker on each node."}
    diagnosis: &agent-why {ko: "사건을 본 노드가 자기 스크립트를 hacluster로 실행합니다. 파일은 저절로 복사되지 않습니다.", en: "The node that sees an event runs its own script, as hacluster. The cluster doesn't copy the file."}
    command: &agent-node1 {machine: node1, type: "install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh"}
  - goal: agent
    when: &agent-node2-if "!('alert_smtp.sh' in machines.node2.alerts.agents && machines.node2.alerts.agents['alert_smtp.sh'] == 'hacluster:haclient')"
    nudge: *agent-look
    diagnosis: *agent-why
    command: &agent-node2 {machine: node2, type: "install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh"}
  - goal: agent
    when: &agent-node3-if "!('alert_smtp.sh' in machines.node3.alerts.agents && machines.node3.alerts.agents['alert_smtp.sh'] == 'hacluster:haclient')"
    nudge: *agent-look
    diagnosis: *agent-why
    command: &agent-node3 {machine: node3, type: "install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh"}
  - goal: agent
    when: &agent-node4-if "!('alert_smtp.sh' in machines.node4.alerts.agents && machines.node4.alerts.agents['alert_smtp.sh'] == 'hacluster:haclient')"
    nudge: *agent-look
    diagnosis: *agent-why
    command: &agent-node4 {machine: node4, type: "install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh"}
  - {goal: alert, when: *power-if, nudge: *power-look, diagnosis: *power-why, command: *power}
  - goal: alert
    when: &create-if "!('/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths)"
    nudge: &create-look {ko: "pcs alert가 무엇을 보여 줍니까?", en: "What does pcs alert show?"}
    diagnosis: &create-why {ko: "스크립트의 경로를 alert로 등록합니다.", en: "Register the script's path as an alert."}
    command: &create {machine: node4, type: "pcs alert remove alert_smtp 2>/dev/null; pcs alert create id=alert_smtp description=\"Mail events to root\" path=/var/lib/pacemaker/alert_smtp.sh"}
  - goal: alert
    nudge: {ko: "pcs alert가 무엇을 보여 줍니까?", en: "What does pcs alert show?"}
    diagnosis: {ko: "alert에 수신자를 추가합니다.", en: "Add a recipient to the alert."}
    command: {machine: node4, type: "pcs alert recipient add alert_smtp id=smtp_root value=root@localhost"}
  - {goal: mail, when: *power-if, nudge: *power-look, diagnosis: *power-why, command: *power}
  - goal: mail
    when: "!(machines.node1.units.postfix.active && machines.node1.units.postfix.enabled)"
    nudge: &postfix-look {ko: "노드마다 mailq와 systemctl status postfix를 봅니다.", en: "Look at mailq and systemctl status postfix on each node."}
    diagnosis: &postfix-why {ko: "스크립트는 sendmail에 메일을 맡길 뿐입니다. 배달하려면 postfix가 실행 중이어야 합니다.", en: "The script only hands its mail to sendmail. Postfix has to run to deliver it."}
    command: {machine: node1, type: "dnf -y install postfix s-nail && systemctl enable --now postfix"}
  - goal: mail
    when: "!(machines.node2.units.postfix.active && machines.node2.units.postfix.enabled)"
    nudge: *postfix-look
    diagnosis: *postfix-why
    command: {machine: node2, type: "dnf -y install postfix s-nail && systemctl enable --now postfix"}
  - goal: mail
    when: "!(machines.node3.units.postfix.active && machines.node3.units.postfix.enabled)"
    nudge: *postfix-look
    diagnosis: *postfix-why
    command: {machine: node3, type: "dnf -y install postfix s-nail && systemctl enable --now postfix"}
  - goal: mail
    when: "!(machines.node4.units.postfix.active && machines.node4.units.postfix.enabled)"
    nudge: *postfix-look
    diagnosis: *postfix-why
    command: {machine: node4, type: "dnf -y install postfix s-nail && systemctl enable --now postfix"}
  - {goal: mail, when: *agent-node1-if, nudge: *agent-look, diagnosis: *agent-why, command: *agent-node1}
  - {goal: mail, when: *agent-node2-if, nudge: *agent-look, diagnosis: *agent-why, command: *agent-node2}
  - {goal: mail, when: *agent-node3-if, nudge: *agent-look, diagnosis: *agent-why, command: *agent-node3}
  - {goal: mail, when: *agent-node4-if, nudge: *agent-look, diagnosis: *agent-why, command: *agent-node4}
  - {goal: mail, when: *create-if, nudge: *create-look, diagnosis: *create-why, command: *create}
  - goal: mail
    nudge: {ko: "메일이 어디까지 갔습니까?", en: "How far did the mail get?"}
    diagnosis: {ko: "큐와 로그가 이유를 알려 줍니다. 둘 다 비어 있으면 스크립트가 맞는지, node4가 standby는 아닌지 확인합니다.", en: "The queue and the log say why. If both are empty, check that it is the right script and that node4 isn't in standby."}
    command: {machine: node4, type: "mailq; tail /var/log/maillog"}

exam:
  - id: node-lost
    title:
      ko: "node3의 전원이 뽑힙니다."
      en: "The plug of node3 is pulled."
    do: [{run: {machine: node1, command: 'rm -f /var/spool/mail/root'}}, {run: {machine: node2, command: 'rm -f /var/spool/mail/root'}}, {run: {machine: node4, command: 'rm -f /var/spool/mail/root'}}, {powerOff: node3}]
    expect:
      - within: 60
        holds: "['node1', 'node2', 'node4'].all(n, machines[n].alerts.mail.contains(\"Node 'node3.example.com' is now 'lost'\"))"
        text:
          ko: "남은 노드마다 root가 메일을 받습니다."
          en: "On each remaining node root has mail about it."

symptoms:
  - {at: end, machine: node4, run: "pcs cluster stop node2.example.com; sleep 5; mail -H", shows: "is now 'lost'"}
