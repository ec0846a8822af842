topic: lvm
area: parameters
bases: [nfs, drbd]
title:
  ko: 파일 시스템 종류가 틀렸습니다
  en: The file system type is wrong
explanation:
  ko: "{{fs}} 리소스의 fstype을 ext4로 바꾸었지만 볼륨에는 XFS가 있습니다. 마운트가 실패할 뿐 데이터는 그대로입니다. mkfs를 실행하면 데이터를 잃습니다."
  en: >-
    The fstype of {{fs}} was changed to ext4, but the volume holds XFS. The mount fails and the data is intact: mkfs would destroy
    it.
breaks: [storage]
incident:
  symptom: down
  needs: [stop, takeover]
  do: a# pcs resource update {{fs}} fstype=ext4
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|Couldn't mount|wrong fs type"
clues:
  - look: b# pcs status
    shows: Couldn't mount
  - look: b# pcs resource config {{fs}}
    shows: fstype=ext4
cure:
  - while: resources('Filesystem fstype=ext4').size() > 0
    type: b# pcs resource update {{fs}} fstype=xfs; pcs resource cleanup
