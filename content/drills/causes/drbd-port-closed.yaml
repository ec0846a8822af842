topic: drbd
area: replication
bases: [drbd]
title:
  ko: 복제 포트가 임시로만 열려 있습니다
  en: The replication port is open only until the next boot
explanation:
  ko: 두 노드의 방화벽은 7788/tcp를 런타임 설정에서만 허용합니다. 두 노드가 모두 재부팅하거나 방화벽을 다시 읽고 나면 DRBD가 다시 연결하지 못해 복제가 멈춥니다.
  en: >-
    The firewalls of both nodes allow 7788/tcp only in their runtime configuration. Once both have rebooted or
    reloaded them, DRBD can't connect again, and replication stops.
breaks: [storage]
change: nodes# firewall-cmd --permanent --remove-port=7788/tcp
latent: true
clues:
  - look: b# firewall-cmd --permanent --query-port=7788/tcp
    shows: ^no$
cure:
  - while: "!allows('{{b}}', '{{addressA}}', 7788)"
    type: >-
      b# for node in {{nodes}}; do sshpass -p centos ssh -o StrictHostKeyChecking=no $node "firewall-cmd --permanent
      --add-port=7788/tcp; firewall-cmd --reload"; done
