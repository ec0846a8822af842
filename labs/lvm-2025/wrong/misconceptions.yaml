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
