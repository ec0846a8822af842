# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      PV         VG      LockType System ID
      /dev/sdd   vg_gfs2 dlm
  - |-
    Lock protocol: lock_dlm
    Lock table: ha_cluster_lab:gfs2disk
  - |-
    hello
    dlm lockspaces
    name          gfs2disk
    id            0x75de3183
    flags         0x00000000
    change        member 4 joined 1 remove 0 failed 0 seq 2,2
    members       1 2 3 4
questions: {}
