skill: gfs2
minutes: 6
bases: [gfs2]
title:
  ko: 운영 중에 GFS2 확장하기
  en: Extend GFS2 in service
hint:
  ko: GFS2의 크기와 저널 수는 마운트한 상태에서 한 노드에서만 바꿉니다.
  en: GFS2 gains space and journals while it is mounted, from one node.
source: gfs2_grow(8); gfs2_jadd(8); lvmdevices(8)
disks: [vdb]
checks:
  - holds: size(resource('{{fs}}').machines) == 3
    otherwise:
      ko: 재시작한 뒤 파일 시스템을 마운트하지 못한 노드가 있습니다.
      en: After the restart, not every node has mounted the file system.

requirements:
  - id: more-nodes
    explanation:
      ko: GFS2는 마운트하는 노드마다 저널이 하나 필요하며, gfs2_jadd에는 추가할 개수를 줍니다.
      en: GFS2 needs a journal for each node that mounts it, and gfs2_jadd takes the number to add.
    values: {count: [4, 5]}
    request:
      ko: 다음 달에 클러스터가 {{count}}노드로 늘어납니다. 정확히 그만큼의 노드가 동시에 마운트할 수 있도록 `{{directory}}`의 파일 시스템을 준비하십시오.
      en: >-
        Next month the cluster grows to {{count}} nodes. Prepare the file system on `{{directory}}` so that exactly that many can
        mount it at once.
    live: &journals lvm('{{a}}').vgs.{{vg}}.lvs.{{lv}}.superblock.journals == {{count}}
    checks:
      - holds: *journals
        otherwise:
          ko: 파일 시스템의 저널이 {{count}}개가 아닙니다.
          en: The file system doesn't have {{count}} journals.
    solutions:
      - a# gfs2_jadd -J 8 -j $(({{count}} - 3)) {{directory}}
      - b# for journal in $(seq 4 {{count}}); do gfs2_jadd -J 16 {{directory}}; done
    mistake: a# gfs2_jadd -J 8 -j {{count}} {{directory}}

  - id: more-space
    explanation:
      ko: 공간을 늘릴 때는 볼륨을 늘린 뒤 gfs2_grow를 실행합니다. 새 디스크는 볼륨 그룹에 넣기 전에 모든 노드가 볼 수 있어야 합니다.
      en: For more space, extend the volume and then run gfs2_grow. Every node must see the new disk before it joins the volume group.
    values: {size: [900, 1200]}
    request:
      ko: "`{{directory}}`의 공간이 부족합니다. 새 공유 디스크 `/dev/vdb` 장치로 파일 시스템을 {{size}} MiB 이상으로 늘리십시오."
      en: "`{{directory}}` is running out of space. Use the new shared disk `/dev/vdb` to grow its file system to at least {{size}} MiB."
    live: &grown lvm('{{a}}').vgs.{{vg}}.lvs.{{lv}}.filesystemMib >= {{size}}
    checks:
      - holds: *grown
        otherwise:
          ko: 파일 시스템이 {{size}} MiB보다 작습니다.
          en: The file system is smaller than {{size}} MiB.
    prepare: |
      a# pvcreate /dev/vdb
      others# lvmdevices --adddev /dev/vdb
      a# vgextend {{vg}} /dev/vdb
    solutions:
      - |
        a# lvextend -l +100%FREE {{device}}
        a# gfs2_grow {{directory}}
      - |
        b# lvextend -L 1400M {{device}}
        b# gfs2_grow {{device}}
    mistake: a# lvextend -l +100%FREE {{device}}
