- common: alert-agent-on-one-node
  when: >-
    machines.node1.alerts.paths.exists(path, ['node1', 'node2', 'node3'].exists_one(n, file(n, path) != ''))
  explains: [mail, file]
  attempts:
    - without: [node2# install, node3# install]

- when: >-
    cib('node1', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']")
    && !cib('node1', "//alert[@path='/var/lib/pacemaker/alert_smtp.sh']/recipient")
  ko: >-
    알림을 만들면 설정이 끝난 것 같습니다.
    그러나 알림은 실행할 에이전트를 정할 뿐이고, 메일을 보낼 주소는 수신자로 정하는데 이 알림에는 수신자가 없습니다.
    `pcs alert recipient add`로 추가하십시오.
  en: >-
    An alert that has been created looks complete.
    But it only names the agent to run: the address comes from a recipient, and this alert has none.
    Add one with `pcs alert recipient add`.
  explains: [mail]
  attempts:
    - without: recipient add smtp_alert

- when: >-
    ['node1', 'node2', 'node3'].exists(n, file(n, '/var/lib/pacemaker/alert_file.sh') != ''
    && !('alert_file.sh' in machines[n].alerts.agents))
  ko: >-
    스크립트를 제자리에 복사하면 쓸 수 있을 것 같습니다.
    그러나 Pacemaker는 스크립트를 hacluster 계정으로 직접 실행하는데, 실행 권한이 없는 노드가 있습니다.
    모든 노드에서 hacluster가 실행할 수 있게 하십시오.
  en: >-
    A script that is in the right place seems ready.
    But Pacemaker executes it directly, as hacluster, and on at least one node it isn't executable.
    Let hacluster execute it on every node.
  explains: [file]
  attempts:
    - replace:
        install --mode=0755 /usr: install --mode=0644 /usr
