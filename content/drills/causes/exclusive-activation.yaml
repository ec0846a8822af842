topic: gfs2
area: parameters
bases: [gfs2]
title:
  ko: 공유 볼륨을 배타적으로 활성화합니다
  en: The shared volume is activated exclusively
explanation:
  ko: "{{lvm}} 리소스의 activation_mode가 exclusive로 바뀌었습니다. 먼저 잠금을 얻은 노드만 볼륨을 활성화하고 나머지 노드는 실패합니다."
  en: >-
    The activation_mode of {{lvm}} was changed to exclusive. The node that gets the lock first activates the volume, and the
    others fail.
breaks: [storage]
incident:
  symptom: degraded
  needs: [stop, takeover]
  do: a# pcs resource update {{lvm}} activation_mode=exclusive
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|locked by other"
clues:
  - look: b# pcs status
    shows: "{{lvm}} start on"
  - look: b# pcs resource config {{lvm}}
    shows: activation_mode=exclusive
cure:
  - while: resources('LVM-activate activation_mode=exclusive').size() > 0
    type: b# pcs resource update {{lvm}} activation_mode=shared; pcs resource cleanup
