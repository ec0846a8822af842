topic: iscsi
area: target
bases: [san]
title:
  ko: 타깃의 포털 그룹이 꺼졌습니다
  en: The target's portal group is disabled
explanation:
  ko: "{{store}}에서 다른 타깃을 정리하다가 사용 중인 포털 그룹(tpg1)을 끄고 저장했습니다. 두 경로가 함께 끊어져 어느 노드도 LUN에 접근하지 못합니다."
  en: >-
    While another target was being tidied up on {{store}}, the portal group in use, tpg1, was disabled and saved. Both paths
    failed at once, and no node reaches the LUN.
breaks: [storage]
incident:
  symptom: down
  needs: [quorum, boot, takeover]
  do: |
    store# targetcli iscsi/{{iqn}}:{{store}}/tpg1 disable; targetcli saveconfig
    fault# {kind: power, machine: "{{a}}", action: reset}
    fault# {kind: power, machine: "{{b}}", action: reset}
  undo: nodes# iscsiadm -m node --login; sleep 5; pcs resource cleanup
  clues:
    - look: b# iscsiadm -m session
      shows: No active sessions
  log: >-
    Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|login rejected|Connection refused|cannot make a connection
clues:
  - look: store# targetcli ls /iscsi
    shows: tpg1.*\[disabled\]
cure:
  - while: "file('{{store}}', '/etc/target/saveconfig.json').contains('\"enable\": false')"
    type: store# targetcli iscsi/{{iqn}}:{{store}}/tpg1 enable; targetcli saveconfig
