- common: gfs2-quorum-ignored
  explains: [locking, safe]
  attempts:
    - replace:
        policy=freeze: policy=ignore

- common: too-few-journals
  when: >-
    [lvm('node1').vgs.vg_gfs2.lvs].exists(lvs, lvs.exists(lv,
    lvs[lv].filesystem == 'gfs2' && lvs[lv].superblock.journals < 3))
  explains: [mounted]
  attempts:
    - from: wrong/two-journals.sh

- common: disk-not-in-devices-file
  explains: [mounted]
  attempts:
    - replace:
        in node2 node3: in node2
