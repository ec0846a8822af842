after: fencing
text:
  - ko: 클러스터가 조용히 복구해 버리면 예비 노드가 없어진 것을 아무도 모릅니다. **알림 에이전트**는 노드, 펜싱, 리소스에 사건이 생길 때마다 호출됩니다. 주기적으로 도는 것이 아니며 30초는 호출 한 번의
      제한 시간입니다. hacluster 계정으로 실행되고, **모든 노드**에 설치해야 합니다.
    en: "If the cluster recovers in silence, nobody learns that the spare is used up. An **alert agent** is called whenever
      something happens to a node, a fencing or a resource. It doesn't poll: 30 seconds is how long one call may take.
      It runs as hacluster and must be installed on **every node**."
  - type: |
      node1-4# install -m 0755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh; touch /var/log/pcmk_alert_file.log; chown hacluster:haclient /var/log/pcmk_alert_file.log
      node4# pcs alert create id=alert_file path=/var/lib/pacemaker/alert_file.sh
      node4# pcs alert recipient add alert_file value=/var/log/pcmk_alert_file.log
      node4# pcs cluster stop node3.example.com; sleep 5; grep node3 /var/log/pcmk_alert_file.log
  - ko: 메일은 같은 폴더의 alert_smtp 예제로 보내며, 그때 수신자는 메일 주소입니다.
    en: For mail, take the sample alert_smtp from the same folder; its recipient is an address.
explainers:
  - id: alerts
    title: {ko: 알림은 어디에서 울리는가, en: Where an alert goes off}
    after: web
    story:
      ko: 세 노드 모두 알림을 파일에 적습니다. web이 node1에서 node2로 옮겨 갑니다.
      en: All three nodes write alerts to a file. web moves from node1 to node2.
    knob: {ko: 로그를 읽는 노드, en: Node whose log is read}
    prepare: |
      node1-3# install -m 0755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert.sh
      node1# pcs alert create id=log path=/var/lib/pacemaker/alert.sh; pcs alert recipient add log value=/tmp/alerts
    play: |
      node1# pcs node standby node1
      wait# 5
      {{knob}}# grep web /tmp/alerts
    question:
      ko: 그 노드의 로그에 web이 나옵니까?
      en: Does that node's log mention web?
    gauge: {kind: works}
    settings:
      - value: node2
        gives: yes
        because:
          ko: 시작한 노드가 시작을 알립니다.
          en: The node that started it reports the start.
      - value: node3
        gives: no
        because:
          ko: 리소스 알림은 그 동작을 수행한 노드에서만 울립니다.
          en: A resource's alert goes off only where the action ran.
      - value: node1
        gives: yes
        because:
          ko: 정지도 사건입니다. 전체 이야기는 여러 노드의 로그를 합쳐야 나옵니다.
          en: A stop is an event too. The whole story takes the logs of several nodes.
