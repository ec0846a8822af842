topic: drbd
area: replication
bases: [drbd]
title:
  ko: 한 노드에 DRBD 설정 파일이 없습니다
  en: A node lacks DRBD's resource file
explanation:
  ko: "{{b}}의 /etc/drbd.d/{{lv}}.res를 고치려고 이름을 바꾼 뒤 되돌리지 않았습니다. drbdadm이 리소스를 알지 못하므로 에이전트가 그 노드에서 실패합니다."
  en: >-
    /etc/drbd.d/{{lv}}.res was renamed on {{b}} for editing, and never renamed back. drbdadm doesn't know the resource, so the
    agent fails on that node.
breaks: [storage, takeover]
incident:
  symptom: degraded
  needs: [fencing, quorum, boot]
  do: b# pcs cluster stop --force; mv /etc/drbd.d/{{lv}}.res /etc/drbd.d/{{lv}}.res.bak; pcs cluster start
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|not defined|not found"
clues:
  - look: a# drbdadm status
    shows: Connecting
  - look: b# ls /etc/drbd.d
    shows: res\.bak
cure:
  - while: file('{{b}}', '/etc/drbd.d/{{lv}}.res') == ''
    type: b# mv /etc/drbd.d/{{lv}}.res.bak /etc/drbd.d/{{lv}}.res; pcs resource refresh mirror
