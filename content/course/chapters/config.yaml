after: web
text:
  - ko: "`pcs config`는 CIB와 Corosync의 설정을 함께 보여 줍니다. CIB는 바뀔 때마다 **체크포인트**가 남습니다. `/var/lib/pacemaker/cib`의 파일을 직접 고치면 안
      됩니다."
    en: "`pcs config` shows the settings of the CIB and of Corosync together. Each change of the CIB leaves a
      **checkpoint**. Never edit the files in `/var/lib/pacemaker/cib` yourself."
  - type: |
      node1# pcs config
      node1# pcs config checkpoint
  - ko: "**백업**에는 corosync.conf와 키도 들어가고, 멈춘 클러스터에만 복원할 수 있습니다. 서비스의 데이터는 들어 있지 않습니다."
    en: A **backup** also holds corosync.conf and the keys, and can be restored only to a stopped cluster. Your services'
      data is not in it.
  - type: |
      node1# pcs config backup /root/cluster
      node1# pcs cluster stop --all; pcs config restore /root/cluster.tar.bz2; pcs cluster start --all --wait
explainers:
  - id: copy
    title: {ko: 사본과 실제 CIB, en: A copy and the live CIB}
    after: web
    story:
      ko: CIB를 파일로 저장한 뒤 node1의 web을 실수로 지웁니다.
      en: The CIB is saved to a file. Then web, on node1, is deleted by mistake.
    knob: {ko: 그다음 명령, en: The next command}
    play: |
      node1# pcs cluster cib saved.xml
      node1# pcs resource delete web
      node1# {{knob}}
      wait# 5
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: pcs resource refresh
        gives: ""
        because:
          ko: 삭제는 이미 모든 노드에 복제되었습니다. 복제는 백업이 아닙니다.
          en: The deletion has reached every node already. Replication is no backup.
      - value: pcs cluster cib-push saved.xml --config
        gives: node1
        because:
          ko: 설정이 제약 조건과 함께 돌아오고, 클러스터가 현실을 거기에 맞춥니다.
          en: The configuration is back, constraints and all, and the cluster makes it true.
      - value: pcs -f saved.xml resource enable web
        gives: ""
        because:
          ko: -f는 파일만 바꿉니다. push하기 전에는 클러스터가 모릅니다.
          en: -f changes only the file. The cluster knows nothing until it is pushed.
