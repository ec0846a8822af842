topic: agents
area: labels
edition: 3
bases: [web, pair]
title:
  ko: 예비 노드의 페이지에 잘못된 SELinux 레이블이 있습니다
  en: A page on the spare node has the wrong SELinux label
explanation:
  ko: "{{b}}에서는 records.txt를 /root에 복사해 두었다가 mv로 제자리에 옮겼습니다. 옮긴 파일은 레이블 admin_home_t를 유지하므로 httpd가 읽을 수 없습니다. 서버 자체는 실행되므로 클러스터는 정상이라고 보고합니다."
  en: >-
    On {{b}}, records.txt was copied to /root and then put in place with mv. A moved file keeps its label, admin_home_t, which
    httpd may not read. The server itself runs, so the cluster reports that all is well.
breaks: [takeover]
change: b# cp {{directory}}/records.txt /root/; mv -f /root/records.txt {{directory}}/
latent: true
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
      shows: denied.*records\.txt
  log: "Actions: (Move|Start) +{{server}}"
clues:
  - look: b# ls -Z {{directory}}
    shows: admin_home_t
cure:
  - while: label('{{b}}', '{{directory}}/records.txt') == 'admin_home_t'
    type: b# restorecon -R {{directory}}
wrong:
  permissive: b# setenforce 0; sed -i s/^SELINUX=.*/SELINUX=permissive/ /etc/selinux/config; pcs node unstandby --all
