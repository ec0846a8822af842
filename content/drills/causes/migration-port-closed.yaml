topic: guests
area: migration
edition: 5
bases: [guest]
title:
  ko: 예비 노드의 방화벽이 마이그레이션을 막습니다
  en: The spare node's firewall blocks migrations
explanation:
  ko: 대기 중인 프로그램이 없다는 이유로 {{b}}의 49152~49215번 포트를 닫았습니다. QEMU는 게스트를 받는 동안에만 이 포트를 씁니다. 이제 그 노드로 옮길 때마다 게스트가 재부팅됩니다.
  en: The ports 49152 to 49215 were closed on {{b}}, because nothing listened there. QEMU uses them only while it receives a guest. Now each move to that node reboots the guest.
breaks: [stop]
change: b# firewall-cmd --permanent --remove-port=49152-49215/tcp; firewall-cmd --reload
latent: true
clues:
  - look: b# firewall-cmd --list-all
    shows: high-availability
    lacks: '49152'
cure:
  - while: "!allows('{{b}}', '{{addressA}}', 49152)"
    type: b# firewall-cmd --permanent --add-port=49152-49215/tcp; firewall-cmd --reload
wrong:
  no-migration: b# pcs resource meta {{server}} allow-migrate=false
