topic: agents
area: labels
edition: 3
bases: [san, drbd, gfs2]
title:
  ko: permissive 모드인 노드가 잘못된 레이블을 가렸습니다
  en: A permissive node hid a wrong label
explanation:
  ko: "백업에서 cp -a로 복원한 파일에는 /root의 레이블이 따라왔습니다. 담당자는 {{a}}에서 setenforce 0으로 오류를 없앴습니다. 레이블은 볼륨을 따라가지만 모드는 따라가지 않으므로, {{b}}에서는 httpd가 파일을 읽을 수 없습니다."
  en: >-
    Files that were restored with cp -a brought along their label from /root. Somebody silenced the error with setenforce 0 on {{a}}.
    Labels travel with the volume and the mode doesn't, so httpd on {{b}} may not read the files.
breaks: [takeover]
change: a# setenforce 0; mkdir /root/backup; cp {{directory}}/records.txt /root/backup/; cp -af /root/backup/. {{directory}}/
incident:
  symptom: down
  needs: [stop, storage]
  do: |
    b# pcs node standby {{a}} --wait
    client# curl -s http://{{address}}/records.txt
  undo: b# pcs node unstandby {{a}}
  clues:
    - look: client# curl -sI http://{{address}}/records.txt
      shows: 403 Forbidden
    - look: b# ausearch -m avc
      shows: denied.*admin_home_t
  log: "Actions: (Move|Start) +{{server}}"
clues:
  - look: a# getenforce
    shows: Permissive
cure:
  - while: label('{{b}}', '{{directory}}/records.txt') == 'admin_home_t'
    type: b# restorecon -R {{directory}}
  - while: file('{{a}}', '/sys/fs/selinux/enforce') == '0'
    type: a# setenforce 1
wrong:
  move-back: b# pcs node unstandby {{a}}; pcs resource move {{group}} {{a}}
