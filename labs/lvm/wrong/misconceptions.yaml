- when: lvm('node3').systemId != '' && lvm('node3').vgs.ha_lvm_vg_sdc.systemId == ''
  ko: >-
    `lvm.conf`에 시스템 ID를 설정하면 모든 볼륨 그룹이 보호될 것 같습니다.
    그러나 소유자는 볼륨 그룹을 만들 때 기록되며, 이 그룹에는 소유자가 없습니다.
    `vgchange`로 소유자를 지정하십시오.
  en: >-
    Setting the system ID in `lvm.conf` seems to protect every volume group.
    But a group gets its owner when it is created, and this one has none.
    Give it one with `vgchange`.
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
