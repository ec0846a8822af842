- common: one-system-id
  explains: [identity]
  attempts:
    - append: |
        node1-2# sed -i 's/^.*system_id_source = .*/system_id_source = "lvmlocal"/' /etc/lvm/lvm.conf
        node1-2# echo 'local { system_id = "ha_cluster_lab" }' > /etc/lvm/lvmlocal.conf

- common: system-id-too-late
  when: lvm('node3').systemId != '' && lvm('node3').vgs.ha_lvm_vg_sdc.systemId == ''
  explains: [volume]
  attempts:
    - from: wrong/late-id.sh

- common: fstab
  explains: [group, boot, weaknesses]
  attempts:
    - append: node3# echo '/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc /ha_sdc xfs defaults 0 0' >> /etc/fstab

- common: storage-not-ordered
  explains: [group]
  attempts:
    - replace:
        fstype=xfs --group ha_sdc_group: fstype=xfs --group ha_sdc_group --before ha_lvm_sdc

- common: fencing-off
  explains: [fencing]
  attempts:
    - append: node1# pcs property set stonith-enabled=false

- common: cloned-filesystem
  explains: [group, weaknesses]
  attempts:
    - append: node3# pcs resource clone ha_sdc_group

- common: monitors-disabled
  explains: [weaknesses]
  attempts:
    - append: node3# pcs resource update ha_fs_sdc op monitor interval=20s enabled=false
