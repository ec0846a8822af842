# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      VG   #PV #LV #SN Attr   VSize VFree
      data   2   1   0 wz--n- 5.98g 2.99g
  - |2-
      PV         VG   PSize Used
      /dev/sdb   data 1.99g    0
      /dev/sde   data 3.99g 2.99g
questions:
  storage-changes-partial: |-
    NAME SIZE
    sdb    2G
    sdc    2G
      Cannot use /dev/sdc: device is not in devices file
