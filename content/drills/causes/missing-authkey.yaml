topic: membership
area: corosync
bases: [web]
title:
  ko: 한 노드에 corosync 키가 없습니다
  en: A node lacks the corosync key
explanation:
  ko: "{{c}}의 /etc/corosync/authkey가 지워졌습니다. 실행 중인 corosync는 영향을 받지 않지만, 다음에 시작할 때 키를 읽지 못해 종료됩니다."
  en: >-
    /etc/corosync/authkey was deleted on {{c}}. A running corosync doesn't mind, but at its next start it can't read the key and
    exits.
breaks: [boot]
change: c# rm /etc/corosync/authkey
latent: true
incident:
  symptom: degraded
  needs: [fencing, quorum, boot]
  do: 'fault# {kind: power, machine: "{{c}}", action: reset}'
  clues:
    - look: a# pcs status nodes
      shows: "Offline: {{c}}"
    - look: c# journalctl -u corosync -o cat | tail
      shows: Could not open /etc/corosync/authkey
  log: Could not open .*authkey|exiting with status
clues:
  - look: c# ls -l /etc/corosync/authkey
    shows: No such file
cure:
  - while: file('{{c}}', '/etc/corosync/authkey') == ''
    type: >-
      c# sshpass -p centos scp -o StrictHostKeyChecking=no {{a}}:/etc/corosync/authkey /etc/corosync/; pcs cluster start --wait=120
