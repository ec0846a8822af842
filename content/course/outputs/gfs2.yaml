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
questions:
  gfs2-hang: |-
    dlm lockspaces
    name          data
    id            0xaa5ad063
    flags         0x00000004 kern_stop
    change        member 3 joined 1 remove 0 failed 0 seq 2,2
    members       1 2 3
    new change    member 2 joined 0 remove 1 failed 1 seq 3,3
    new status    wait fencing
    new members   2 3
