- when: same(option('no-quorum-policy'), 'ignore')
  ko: >-
    `ignore`도 `freeze`처럼 성공할 수 없는 GFS2 중지를 피하게 해 줍니다.
    그러나 소수 쪽이 리소스를 시작하고 다수 쪽을 펜싱하는 것까지 허용합니다.
    쿼럼을 잃은 노드는 모든 것을 그대로 두어야 합니다.
  en: >-
    Like `freeze`, `ignore` spares GFS2 a stop that can't succeed.
    But it also lets a minority start resources and fence the majority.
    A node without quorum must leave everything as it is.
  explains: [freeze, split]
  attempts:
    - replace:
        policy=freeze: policy=ignore

- when: lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals < 3
  ko: >-
    파일 시스템을 공유하므로 저널도 함께 쓸 수 있을 것 같습니다.
    그러나 GFS2를 마운트하는 노드마다 저널이 하나씩 필요하고, 남은 저널이 없는 노드는 마운트하지 못합니다.
    노드 수만큼 저널을 두십시오.
  en: >-
    The nodes share one file system, so it seems that they can share its journals.
    But each node that mounts GFS2 needs one of its own, and a node that finds none can't mount.
    Provide one for each node.
  explains: [filesystem, mounted]
  attempts:
    - from: wrong/two-journals.sh

- review: dlm-fencing-off
  ko: >-
    DLM의 펜싱을 끄면 멈추는 일이 없어져 더 좋아 보입니다.
    그러나 그러면 아직 디스크에 쓰고 있을지 모르는 노드의 잠금을 다른 노드에 넘깁니다.
    DLM이 펜싱을 기다리게 하십시오.
  en: >-
    Without its fencing, the DLM never hangs, which looks like an improvement.
    But it then hands out the locks of a node that may still be writing to the disk.
    Let it wait for fencing.
  explains: [fencing, unfenced, weaknesses]
  attempts:
    - from: wrong/dlm-without-fencing.sh
