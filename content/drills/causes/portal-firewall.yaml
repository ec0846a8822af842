topic: iscsi
area: target
bases: [san]
title:
  ko: 타깃의 포트가 임시로만 열려 있습니다
  en: The target's port is open only until the next boot
explanation:
  ko: "{{store}}의 방화벽은 iscsi-target 서비스를 런타임 설정에서만 허용합니다. 재부팅하면 포트 3260이 닫혀 어느 노드도 로그인하지 못합니다."
  en: >-
    The firewall of {{store}} allows iscsi-target only in its runtime configuration. After a reboot port 3260 is closed, and no
    node can log in.
breaks: [storage]
change: store# firewall-cmd --permanent --remove-service=iscsi-target
latent: true
clues:
  - look: store# firewall-cmd --permanent --query-service=iscsi-target
    shows: ^no$
cure:
  - while: "!allows('{{store}}', '{{portal1}}', 3260)"
    type: store# firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
