# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      PV         VG Fmt  Attr PSize PFree
      /dev/sdb1     lvm2 ---  1.98g 1.98g
  - |2-
      VG        VSize  System ID
      vg_ha_lvm <1.98g node1.example.com
  - |-
    NAME                    TYPE FSTYPE
    sdb                     disk
    └─sdb1                  part LVM2_member
      └─vg_ha_lvm-lv_ha_lvm lvm  xfs
  - "  Cannot access VG vg_ha_lvm with system ID node1.example.com with local system ID node2.example.com."
  - |2-
      VG        System ID
      vg_ha_lvm node3.example.com
    Filesystem                       Size  Used Avail Use% Mounted on
    /dev/mapper/vg_ha_lvm-lv_ha_lvm  2.0G   40M  2.0G   2% /home/lvm_directory
  - |-
    status 0
    No modify flag set, skipping filesystem flush and exiting.
questions:
  lvm-device: |2-
      * Resource Group: shop:
        * lvm	(ocf:heartbeat:LVM-activate):	 Started node1
        * fs	(ocf:heartbeat:Filesystem):	 Stopped

    Failed Resource Actions:
      * fs start on node1 returned 'not installed' (Couldn't find device [/dev/data/svr]. Expected /dev/??? to exist) at Mon May  8 00:02:34 2023 after 180ms
      * fs start on node3 returned 'not installed' (Couldn't find device [/dev/data/svr]. Expected /dev/??? to exist) at Mon May  8 00:02:36 2023 after 180ms
      * fs start on node2 returned 'not installed' (Couldn't find device [/dev/data/svr]. Expected /dev/??? to exist) at Mon May  8 00:02:35 2023 after 180ms
  lvm-foreign: |2-
      VG   System ID
      data node1.example.com
