# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    o- iscsi [Targets: 1]
      o- iqn.2023-02.com.example:blocks [TPGs: 1]
        o- tpg1 [no-gen-acls, no-auth]
          o- acls [ACLs: 4]
          | o- iqn.2023-02.com.example:node1.init [Mapped LUNs: 3]
          | o- iqn.2023-02.com.example:node2.init [Mapped LUNs: 3]
          | o- iqn.2023-02.com.example:node3.init [Mapped LUNs: 3]
          | o- iqn.2023-02.com.example:node4.init [Mapped LUNs: 3]
          o- luns [LUNs: 3]
          | o- lun0 [fileio/sdb (/var/lib/iscsi_disks/sdb.img) (default_tg_pt_gp)]
          | o- lun1 [fileio/sdc (/var/lib/iscsi_disks/sdc.img) (default_tg_pt_gp)]
          | o- lun2 [fileio/sdd (/var/lib/iscsi_disks/sdd.img) (default_tg_pt_gp)]
          o- portals [Portals: 1]
            o- 0.0.0.0:3260 [OK]
questions: {}
