- common: disk-not-in-devices-file
  explains: [volume]
  attempts:
    - without: node2# lvmdevices

- common: mount-only-colocated
  explains: [mounted]
  attempts:
    - append: |
        node3# pcs resource ungroup sdc_group
        node3# pcs constraint colocation add sdc_fs with sdc_lvm

- common: fencing-off
  explains: [safe]
  attempts:
    - append: node1# pcs property set stonith-enabled=false

- common: cloned-filesystem
  explains: [mounted]
  attempts:
    - append: node3# pcs resource clone sdc_group

- common: monitors-disabled
  explains: [review, weaknesses]
  attempts:
    - append: node3# pcs resource update sdc_fs op monitor interval=20s enabled=false
