topic: gfs2
area: order
bases: [gfs2]
title:
  ko: 볼륨이 잠금 관리자를 기다리지 않습니다
  en: The volume doesn't wait for the lock manager
explanation:
  ko: locking-clone과 shared-clone 사이의 순서 제약 조건이 지워졌습니다. 실행 중에는 표가 나지 않지만, 노드가 시작하거나 중지할 때 DLM이 없는 동안 볼륨을 다루다가 실패할 수 있습니다.
  en: >-
    The order constraint between locking-clone and shared-clone was deleted. Nothing shows while they run, but a node that starts
    or stops may handle the volume while the DLM isn't there, and fail.
breaks: [storage, stop, boot]
change: a# pcs constraint delete locking-first
latent: true
clues:
  - look: b# pcs constraint order
    shows: Ordering|then
    lacks: locking-clone
cure:
  - while: cib('{{b}}', "//clone[@id='locking-clone']") && !cib('{{b}}', "//rsc_order[@first='locking-clone']")
    type: b# pcs constraint order locking-clone then shared-clone
