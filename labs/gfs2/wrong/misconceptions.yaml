- common: gfs2-quorum-ignored
  explains: [freeze, split]
  attempts:
    - replace:
        policy=freeze: policy=ignore

- common: too-few-journals
  when: lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals < 3
  explains: [filesystem, mounted]
  attempts:
    - from: wrong/two-journals.sh

- review: dlm-fencing-off
  ko: >-
    DLM의 펜싱을 끄면 멈추는 일이 없어져 더 좋아 보입니다.
    하지만 그렇게 하면 아직 디스크에 쓰고 있을지 모르는 노드의 잠금을 다른 노드에 넘깁니다.
    DLM이 펜싱을 기다리게 하십시오.
  en: >-
    Without its fencing, the DLM never hangs, which looks like an improvement.
    But it then hands out the locks of a node that may still be writing to the disk.
    Let it wait for fencing.
  explains: [fencing, unfenced, weaknesses]
  attempts:
    - from: wrong/dlm-without-fencing.sh

- when: >-
    [lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2].exists(lv, lv.filesystem == 'gfs2'
    && lv.superblock.lockproto == 'lock_dlm' && !lv.superblock.locktable.startsWith('ha_cluster_lab:'))
  ko: >-
    잠금 테이블의 이름은 마음대로 정해도 될 것 같습니다.
    그러나 콜론 앞부분은 클러스터의 이름이어야 하며, 이 파일 시스템에는 다른 이름이 적혀 있습니다.
    `tunegfs2 -l`로 확인하고 `ha_cluster_lab`으로 고치십시오.
  en: >-
    A lock table's name looks like a label that you may choose.
    But the part before the colon must be the cluster's name, and this file system has another.
    See it with `tunegfs2 -l`, and make it `ha_cluster_lab`.
  explains: [filesystem]
  attempts:
    - from: wrong/other-cluster.sh

- common: optional-order
  when: >-
    cib('node1', "//rsc_order[@then=//clone[.//@type='LVM-activate']/@id][@kind='Optional']")
    && !waitsFor('LVM-activate', 'heartbeat:lvmlockd')
  explains: [mounted]
  attempts:
    - replace: {then gfs2_vg-clone: then gfs2_vg-clone kind=Optional}

- common: fencing-off
  explains: [fencing]
  attempts:
    - append: node1# pcs property set stonith-enabled=false
