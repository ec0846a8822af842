skill: lvm
minutes: 6
bases: [nfs]
title:
  ko: 운영 중에 새 디스크 쓰기
  en: Take a new disk into service
hint:
  ko: 볼륨 그룹을 소유한 노드에서 작업합니다. 다른 노드의 LVM도 새 디스크를 볼 수 있어야 합니다.
  en: Work on the node that owns the volume group. LVM on the other node must see the new disk too.
explanation:
  ko: 다른 노드의 devices 파일에 새 디스크가 없으면 다음 페일오버가 실패합니다. 그래서 볼륨 그룹을 늘리기 전에 디스크부터 등록합니다.
  en: >-
    If the other node's devices file lacks the new disk, the next failover fails. So add the disk there before you extend the
    group.
source: lvmdevices(8); lvextend(8); pvmove(8)
disks: [vdb]

request:
  ko: 두 노드에 새 공유 디스크 `/dev/vdb` 장치가 연결되었습니다. 작업 뒤에도 어느 노드든 서비스를 넘겨받을 수 있어야 합니다.
  en: Both nodes have a new shared disk, `/dev/vdb`. Either node must remain able to take over the service.
checks:
  - part: takeover
    takesOver: {resource: '{{server}}', on: all}

prepare: |
  a# pvcreate /dev/vdb
  b# lvmdevices --adddev /dev/vdb
  a# vgextend {{vg}} /dev/vdb

requirements:
  - id: grow
    explanation:
      ko: 볼륨은 마운트한 채로 늘릴 수 있습니다. 파일 시스템은 따로 늘려야 합니다.
      en: A mounted volume can grow. Its file system has to be grown as well.
    values: {size: [800, 1000, 1200]}
    request:
      ko: "`{{directory}}`의 공간이 부족합니다. 볼륨과 파일 시스템을 {{size}} MiB 이상으로 늘리십시오."
      en: "`{{directory}}` is running out of space. Grow its volume and file system to at least {{size}} MiB."
    live: &grown lvm(runs('{{fs}}')).vgs.{{vg}}.lvs.{{lv}}.filesystemMib >= {{size}}
    checks:
      - holds: *grown
        otherwise:
          ko: "{{directory}}에 {{size}} MiB 이상인 파일 시스템이 마운트되어 있지 않습니다."
          en: "No file system of at least {{size}} MiB is mounted on {{directory}}."
    solutions:
      - a# lvextend -r -L {{size}}M {{device}}
      - |
        a# lvextend -l +100%FREE {{device}}
        a# xfs_growfs {{directory}}
    mistake: a# lvextend -L {{size}}M {{device}}

  - id: replace
    explanation:
      ko: 볼륨은 마운트한 채로 옮길 수 있습니다. 비운 디스크는 볼륨 그룹에서 따로 빼야 합니다.
      en: A mounted volume can move. The emptied disk has to be taken out of the group.
    request:
      ko: 기존 디스크(`{{disk}}`)는 반납해야 합니다. 데이터를 옮겨 볼륨 그룹 `{{vg}}`에 새 디스크만 남게 하십시오.
      en: The old one, `{{disk}}`, has to be returned. Move the data, so that the volume group `{{vg}}` has only the new disk.
    live: &moved lvm(runs('{{fs}}')).vgs.{{vg}}.pvs.all(pv, pv.startsWith('/dev/vdb'))
    checks:
      - holds: *moved
        otherwise:
          ko: "{{directory}}에 새 디스크만 쓰는 볼륨 그룹의 볼륨이 마운트되어 있지 않습니다."
          en: "{{directory}} isn't mounted from a volume group that has only the new disk."
    solutions:
      - |
        a# pvmove {{disk}}
        a# vgreduce {{vg}} {{disk}}
      - |
        a# pvmove -n {{lv}} {{disk}} /dev/vdb
        a# vgreduce {{vg}} {{disk}}
    mistake: a# pvmove {{disk}}
