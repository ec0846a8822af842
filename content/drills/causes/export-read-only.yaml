topic: nfs
area: client-path
bases: [nfs]
title:
  ko: 내보내기가 읽기 전용입니다
  en: The export is read-only
explanation:
  ko: "{{export}} 리소스의 options를 고치면서 rw가 빠졌습니다. 내보내기의 기본값은 읽기 전용이므로 클라이언트가 쓰지 못합니다."
  en: >-
    rw was lost when the options of {{export}} were edited. An export is read-only by default, so clients can't write.
incident:
  symptom: down
  needs: [stop]
  do: a# pcs resource update {{export}} options=sync,no_root_squash
  log: "Actions: Restart +{{export}}|exporting"
clues:
  - look: client# mount {{address}}:/ /mnt && touch /mnt/test; umount /mnt
    shows: Read-only file system
  - look: a# exportfs -v
    shows: \bro,
cure:
  - while: resources('exportfs options=sync,no_root_squash').size() > 0
    type: b# pcs resource update {{export}} options=rw,sync,no_root_squash
