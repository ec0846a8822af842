topic: guests
area: guests
edition: 5
bases: [guest]
title:
  ko: 실패한 백업이 게스트를 일시 정지한 채로 두었습니다
  en: A failed backup left the guest paused
explanation:
  ko: 누군가 디스크를 복사하려고 게스트를 일시 정지했는데 복사가 실패하여 재개하지 못했습니다. 에이전트는 일시 정지된 게스트도 실행 중으로 보므로 pcs status는 정상입니다.
  en: Somebody paused the guest to copy its disk. The copy failed, and the guest was never resumed. The agent counts a paused guest as running, so pcs status shows nothing wrong.
incident:
  symptom: down
  do: a# logger -t backup 'pausing {{group}}'; virsh suspend {{group}} && qemu-img convert -U -O qcow2 {{disk}} /backup/{{group}}.qcow2 && virsh resume {{group}} || logger -t backup 'copy of {{group}} failed'
  log: ^pausing|^copy of
clues:
  - look: a# virsh list
    shows: "{{group}} +paused"
cure:
  - while: machines.{{node}}.guests['{{group}}'] == 'paused'
    type: a# virsh resume {{group}}
