- common: alert-agent-on-one-node
  when: >-
    '/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths && 'alert_smtp.sh' in machines.node4.alerts.agents
    && ['node1', 'node2', 'node3'].all(n, !('alert_smtp.sh' in machines[n].alerts.agents))
  explains: [agent]
  attempts:
    - from: wrong/one-node.sh

- when: >-
    '/var/lib/pacemaker/alert_smtp.sh' in machines.node4.alerts.paths
    && ['node1', 'node2', 'node3', 'node4'].exists(n, 'postfix' in machines[n].packages
    && !machines[n].units.postfix.active)
  ko: >-
    Postfix를 설치하면 `sendmail`이 메시지를 받으므로 메일이 되는 것 같습니다.
    그러나 Postfix가 실행 중이 아니면 메시지는 큐에 쌓이기만 합니다.
    모든 노드에서 Postfix를 시작하고 enable하십시오.
  en: >-
    Once Postfix is installed, `sendmail` accepts messages, so mail seems to work.
    But they only wait in the queue while Postfix isn't running.
    Start and enable it on every node.
  explains: [mail, node-lost, other-node-lost]
  attempts:
    - from: wrong/not-started.sh

- common: started-not-enabled
  when: >-
    ['node1', 'node2', 'node3', 'node4'].exists(n, machines[n].units.postfix.active && !machines[n].units.postfix.enabled)
  explains: [mail, restart]
  attempts:
    - append: node3# systemctl disable postfix
