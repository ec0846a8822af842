after: fencing
text:
  - ko: XFS는 한 번에 한 노드만 마운트해야 합니다. **시스템 ID**는 볼륨 그룹에 주인의 이름을 적어 다른 노드가 건드리지 못하게 합니다. 여럿이 함께 쓰는 `--shared`와 lvmlockd는 다른
      방식이므로 섞지 않습니다.
    en: "XFS must be mounted by one node at a time. A **system ID** writes the owner's name on a volume group, and the other
      nodes leave it alone. `--shared` with lvmlockd is another method, for use by many: don't mix the two."
  - type: |
      node1-4# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf; lvm systemid
      node1# parted --script /dev/sdb mklabel gpt mkpart primary 0% 100% set 1 lvm on
      node1# vgcreate --setautoactivation n vg_ha_lvm /dev/sdb1; lvcreate -l 100%FREE -n lv_ha_lvm vg_ha_lvm
      node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_lvm; vgchange -an vg_ha_lvm; vgs -o+systemid
  - ko: 다른 노드에는 새 파티션을 알려 주고 LVM의 장치 목록에도 넣어야 합니다. 잊으면 첫 장애 조치 때에야 드러납니다.
    en: The other nodes must be told of the partition, and have it in LVM's list of devices. Forget that, and you find out
      at the first failover.
  - type: |
      node2-4# partprobe /dev/sdb; lvmdevices --adddev /dev/sdb1
      node1# pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --group ha_lvm_group
      node1# pcs resource create lvm_ha_mount Filesystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs --group ha_lvm_group --wait
explainers:
  - id: system-id
    title: {ko: 볼륨 그룹의 주인, en: Who owns the volume group}
    after: volume
    story:
      ko: 클러스터가 node1에서 볼륨 그룹 data를 활성화했습니다. 다음 후보는 node2입니다.
      en: The cluster has activated the volume group data on node1. node2 is next in line.
    knob: {ko: node2에서 입력하는 명령, en: Typed on node2}
    play: |
      node2# {{knob}}
      wait# 10
      node3# vgs --foreign --noheadings -o systemid data
    question:
      ko: 마지막에 시스템 ID는 무엇입니까?
      en: What is its system ID at the end?
    gauge: {kind: prints}
    settings:
      - value: vgchange -ay data
        gives: node1.example.com
        shows: Cannot access VG
        because:
          ko: LVM이 남의 볼륨 그룹이라며 거절합니다.
          en: "LVM refuses: the group is somebody else's."
      - value: pcs node standby node1
        gives: node2.example.com
        because:
          ko: node1이 놓은 뒤 에이전트가 node2에서 시작하면서 이름을 바꿔 씁니다.
          en: After node1 has let go, the agent writes the new name as it starts on node2.
      - value: pcs stonith fence node1
        gives: node2.example.com
        because:
          ko: 전 주인의 동의는 필요 없습니다. 그래서 시스템 ID는 펜싱을 대신하지 못합니다.
          en: The former owner needn't agree. That is why a system ID can't replace fencing.
