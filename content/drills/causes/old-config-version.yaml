topic: membership
area: corosync
bases: [web]
title:
  ko: 한 노드의 corosync.conf가 옛 버전입니다
  en: A node has an older corosync.conf
explanation:
  ko: "{{c}} 노드가 중지된 동안 corosync.conf가 바뀌고 config_version이 올라갔습니다. 더 낮은 버전으로 합류하려는 corosync는 스스로 종료합니다."
  en: >-
    corosync.conf was changed, and its config_version raised, while {{c}} was stopped. A corosync that joins with a lower version
    exits.
setup: |
  nodes# sed -i 's/^totem {/totem {\n    config_version: 4/' /etc/corosync/corosync.conf
  a# corosync-cfgtool -R
incident:
  symptom: degraded
  needs: [fencing, quorum, boot]
  do: |
    c# pcs cluster stop
    a# sed -i 's/config_version: 4/config_version: 5/' /etc/corosync/corosync.conf
    b# sed -i 's/config_version: 4/config_version: 5/' /etc/corosync/corosync.conf; corosync-cfgtool -R
    c# pcs cluster start || true
  clues:
    - look: a# pcs status nodes
      shows: "Offline: {{c}}"
  log: config version
clues:
  - look: c# journalctl -u corosync -o cat | grep CMAP
    shows: config version
  - look: c# pcs cluster corosync {{a}} | diff - /etc/corosync/corosync.conf
    shows: config_version
cure:
  - while: file('{{c}}', '/etc/corosync/corosync.conf') != file('{{a}}', '/etc/corosync/corosync.conf')
    type: a# pcs cluster sync; pcs cluster start {{c}} --wait=120
