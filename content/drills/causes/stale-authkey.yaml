topic: membership
area: corosync
bases: [web]
title:
  ko: 한 노드의 corosync 키가 다릅니다
  en: A node has another corosync key
explanation:
  ko: "{{c}}에서 corosync-keygen을 실행하여 그 노드의 키만 바뀌었습니다. 키가 다른 노드의 패킷은 복호화되지 않으므로 노드는 혼자 남습니다."
  en: >-
    corosync-keygen was run on {{c}}, so only that node has a new key. Packets under another key can't be decrypted, and the node
    stays alone.
incident:
  symptom: degraded
  needs: [fencing, quorum, boot]
  do: |
    c# pcs cluster stop
    c# corosync-keygen; pcs cluster start
  clues:
    - look: a# pcs status nodes
      shows: "Offline: {{c}}"
  log: Unable to decrypt|Packet rejected|unable to decrypt
clues:
  - look: a# journalctl -u corosync -o cat | tail
    shows: "[Uu]nable to decrypt|Packet rejected"
cure:
  - while: file('{{c}}', '/etc/corosync/authkey') != file('{{a}}', '/etc/corosync/authkey')
    type: >-
      c# pcs cluster stop --force; sshpass -p centos scp -o StrictHostKeyChecking=no {{a}}:/etc/corosync/authkey /etc/corosync/;
      pcs cluster start --wait=120
