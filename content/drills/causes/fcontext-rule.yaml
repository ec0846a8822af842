topic: agents
area: labels
edition: 3
bases: [web, san, drbd]
title:
  ko: 한 노드의 SELinux 규칙이 웹 페이지의 레이블을 바꿨습니다
  en: One node's SELinux rule relabelled the pages
explanation:
  ko: "{{a}}에는 페이지를 Samba로 공유하려고 추가한 semanage fcontext 규칙이 있습니다. 규칙만으로는 아무것도 바뀌지 않다가, 나중에 실행한 restorecon이 파일을 httpd가 읽을 수 없는 samba_share_t 타입으로 바꿨습니다. 규칙을 지우기 전에는 그 노드에서 restorecon을 실행해도 소용없습니다."
  en: >-
    {{a}} has a semanage fcontext rule that was meant to share the pages by Samba. It changed nothing until a later restorecon gave the
    files the type samba_share_t, which httpd may not read. Running restorecon there doesn't help until the rule is deleted.
breaks: [takeover]
needs: [repository]
change: a# dnf -y install policycoreutils-python-utils; semanage fcontext -a -t samba_share_t '{{directory}}(/.*)?'
incident:
  symptom: down
  needs: [storage]
  do: |
    a# restorecon -Rv /var/www | logger -t restorecon
    client# curl -s http://{{address}}/records.txt
  clues:
    - look: client# curl -sI http://{{address}}/records.txt
      shows: 403 Forbidden
    - look: a# ausearch -m avc
      shows: denied.*samba_share_t
  log: Relabeled
clues:
  - look: a# matchpathcon {{directory}}
    shows: samba_share_t
cure:
  - while: label('{{a}}', '{{directory}}/records.txt') == 'samba_share_t'
    type: a# semanage fcontext -d '{{directory}}(/.*)?'; restorecon -R {{directory}}
wrong:
  restorecon-only: a# restorecon -R {{directory}}
