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
          | o- lun0 [fileio/data (/var/lib/iscsi_disks/data.img) (default_tg_pt_gp)]
          | o- lun1 [fileio/nfs (/var/lib/iscsi_disks/nfs.img) (default_tg_pt_gp)]
          | o- lun2 [fileio/gfs2 (/var/lib/iscsi_disks/gfs2.img) (default_tg_pt_gp)]
          o- portals [Portals: 1]
            o- 0.0.0.0:3260 [OK]
questions: {}
