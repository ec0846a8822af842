topic: guests
area: guests
edition: 5
bases: [guest]
title:
  ko: 예비 노드가 부팅할 때 게스트를 시작합니다
  en: The spare node starts the guest at boot
explanation:
  ko: 누군가 {{b}}에 게스트를 정의하고 자동 시작을 켰습니다. 그 노드가 다음에 부팅하면 libvirt가 사용 중인 디스크로 게스트를 하나 더 시작합니다.
  en: Somebody defined the guest on {{b}} and turned on its autostart. At that node's next boot, libvirt starts a second copy on the disk that is in use.
breaks: [boot]
needs: [takeover]
change: b# virsh define /etc/pacemaker/{{group}}.xml; virsh autostart {{group}}
latent: true
clues:
  - look: b# virsh list --all --autostart
    shows: "{{group}}"
cure:
  - while: file('{{b}}', '/etc/libvirt/qemu/autostart/{{group}}.xml') != ''
    type: b# virsh undefine {{group}}
