topic: agents
area: parameters
bases: [web, pair]
title:
  ko: 가상 IP에 없는 인터페이스가 지정되었습니다
  en: The virtual IP names an interface that doesn't exist
explanation:
  ko: "{{vip}} 리소스의 nic를 eth7로 바꾸었지만 그런 인터페이스는 없습니다. 에이전트가 설정 오류를 보고하면 클러스터는 어느 노드에서도 다시 시도하지 않습니다."
  en: >-
    The nic of {{vip}} was changed to eth7, which doesn't exist. When an agent reports a configuration error, the cluster tries no
    other node.
incident:
  symptom: down
  needs: [stop]
  do: a# pcs resource update {{vip}} nic=eth7
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|eth7"
clues:
  - look: b# pcs status
    shows: "{{vip}} start on.*([Nn]ot configured|[Ee]rror)"
  - look: b# pcs resource config {{vip}}
    shows: nic=eth7
cure:
  - while: resources('IPaddr2 nic=eth7').size() > 0
    type: b# pcs resource update {{vip}} nic=eth2; pcs resource cleanup
wrong:
  cleanup: b# pcs resource cleanup
