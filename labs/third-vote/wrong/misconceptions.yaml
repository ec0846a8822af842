- common: tie-breaker-for-two
  explains: [provider, vote, cut]
  attempts:
    - from: wrong/tie-breaker.sh

- common: quorum-ignored
  explains: [safe, cut]
  attempts:
    - append: node1# pcs property set no-quorum-policy=ignore

- common: started-not-enabled
  when: machines.qdevice.units['corosync-qnetd'].active && !machines.qdevice.units['corosync-qnetd'].enabled
  explains: [provider, device-reboots]
  attempts:
    - from: wrong/not-enabled.sh

- when: file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*algorithm:\s*lms')
  ko: >-
    `lms`도 두 노드에 세 번째 표를 주므로 똑같아 보입니다.
    그러나 `lms`는 마지막 남은 노드가 혼자 계속하게 하는 알고리즘이고, 이 실습은 반으로 나뉜 두 쪽 중 하나를 고르는 알고리즘을 요구합니다.
    알고리즘을 바꾸십시오.
  en: >-
    `lms` also gives a pair its third vote, so it looks the same.
    But it is made for letting a last node go on alone, and this lab asks for the algorithm that chooses between equal halves.
    Change the algorithm.
  explains: [vote]
  attempts:
    - from: wrong/lms.sh

- when: >-
    !machines.qdevice.units['corosync-qnetd'].active
    && ['node1', 'node2'].exists(n, machines[n].units['corosync-qnetd'].active)
  ko: >-
    쿼럼 장치는 데몬 하나일 뿐이므로 클러스터 노드에서 실행해도 될 것 같습니다.
    그러나 그 노드에 장애가 나면 세 표 중 두 표가 함께 사라져, 남은 노드가 쿼럼을 잃습니다.
    클러스터 밖의 머신인 qdevice에서 실행하십시오.
  en: >-
    A quorum device is only a daemon, so a cluster node seems as good a place as any.
    But if that node fails, two of the three votes go with it, and the other node loses quorum.
    Run it on qdevice, which is outside the cluster.
  explains: [provider]
  attempts:
    - without: [qdevice# dnf, qdevice# pcs, quorum device add]
      append: |
        node1# dnf -y --enablerepo=highavailability install corosync-qnetd
        node1# pcs qdevice setup model net --enable --start
        node1# pcs quorum device add model net host=node1.example.com algorithm=ffsplit

- when: file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*host:\s*(node[12]\b|192\.168\.90\.1[12]0\b)')
  command: host=
  ko: >-
    qdevice에서 corosync-qnetd를 실행하면 클러스터가 그것을 쓸 것 같습니다.
    그러나 클러스터는 `host`에 적힌 노드에 표를 요청하므로, 그 노드에 장애가 나면 두 표가 함께 사라집니다.
    `host`를 qdevice로 지정하십시오.
  en: >-
    Once qdevice runs corosync-qnetd, the cluster seems to use it.
    But it asks the node named in `host`, and if that node fails, two votes go with it.
    Make qdevice the `host`.
  explains: [cut, device-reboots, weaknesses]
  attempts:
    - without: quorum device add
      append: |
        node1# dnf -y --enablerepo=highavailability install corosync-qnetd
        node1# pcs qdevice setup model net --enable --start
        node1# pcs quorum device add model net host=node1.example.com algorithm=ffsplit
