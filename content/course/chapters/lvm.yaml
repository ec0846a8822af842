after: fencing
text:
  - ko: |
      공유 디스크는 모든 노드에 보이지만 XFS 파일 시스템은 한 번에 한 노드만 마운트해야 안전합니다. 그러므로 모든 단계를 클러스터가 맡아야 합니다. 한 노드에서 볼륨을 활성화해 마운트하고, 다른 노드가 넘겨받기 전에 둘 다 해제합니다.

      ### 볼륨 그룹과 시스템 ID

      LVM은 디스크를 **볼륨 그룹**(volume group)으로 묶고 거기서 논리 볼륨을 할당합니다. 볼륨은 활성화해야 마운트할 수 있는데, 보통은 그 볼륨이 보이는 모든 머신이 부팅할 때 활성화합니다.

      **시스템 ID**(system ID)가 이를 막아 줍니다. 볼륨 그룹에 소유자의 이름을 기록해 두면 다른 머신의 LVM은 그 볼륨 그룹을 무시합니다. 페일오버할 때는 LVM-activate 에이전트가 소유자를 바꾸고 볼륨을 활성화합니다. 이 구성을 HA-LVM이라고 합니다.
    en: |
      All nodes can see the shared disk, but an XFS file system survives only if one node mounts it at a time. The cluster must therefore own every step: it makes the volume available on one node, mounts it there, and undoes both before another node takes over.

      ### Volume groups and system IDs

      LVM pools disks into a **volume group**, from which you allocate logical volumes. A volume must be activated before it can be mounted, and normally every machine that sees it activates it at boot.

      A **system ID** prevents that. It records the owner's name in the volume group, and LVM on other machines ignores the group. At a failover, the agent LVM-activate changes the owner and activates the volumes. This arrangement is called HA-LVM.
  - diagram:
      ko: 디스크는 두 노드에 모두 보이지만 소유자만 볼륨 그룹을 활성화합니다.
      en: Both nodes see the disk, but only the owner activates the volume group.
    rows:
      - - {id: a, text: "node1\n1. LVM-activate\n2. Filesystem", tone: good}
        - {id: b, text: {ko: "node2\n남의 볼륨 그룹은 무시", en: "node2\nignores the foreign volume group"}, tone: idle}
      - - {id: d, text: {ko: "공유 디스크의 볼륨 그룹\n시스템 ID: node1", en: "Volume group on the shared disk\nsystem ID: node1"}, tone: accent}
    links:
      - {from: a, to: d}
      - {from: b, to: d, style: cut}
  - ko: |
      ### 볼륨 준비

      모든 노드가 호스트 이름을 시스템 ID로 쓰게 합니다. 그런 다음 한 노드에서만 파티션, 볼륨 그룹, 논리 볼륨, 파일 시스템을 차례로 만듭니다. `--setautoactivation n`은 부팅할 때 활성화되지 않게 합니다. 끝으로 볼륨 그룹을 비활성화해 클러스터에 넘깁니다. `parted --script`는 묻지 않고 파티션 테이블을 덮어쓰므로, 먼저 `lsblk -f`로 빈 디스크인지 확인합니다.
    en: |
      ### Prepare the volume

      Make every node use its host name as its system ID. Then, on one node only, create a partition, a volume group, a logical volume and a file system. `--setautoactivation n` prevents activation at boot. Finally, deactivate the group to hand it to the cluster. `parted --script` replaces a partition table without asking, so check with `lsblk -f` that the disk is empty.
  - type: |
      node1-4# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf; lvm systemid
      node1# parted --script /dev/sdb mklabel gpt mkpart primary 0% 100% set 1 lvm on
      node1# vgcreate --setautoactivation n vg_ha_lvm /dev/sdb1; lvcreate -l 100%FREE -n lv_ha_lvm vg_ha_lvm
      node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_lvm; vgchange -an vg_ha_lvm
  - show: node1# vgs -o vg_name,vg_size,systemid
    notes:
      - at: vg_ha_lvm
        ko: node1이 소유자입니다. 마지막 열이 비어 있다면 lvm.conf를 너무 늦게 고친 것입니다.
        en: node1 owns the group. An empty last column means that lvm.conf was changed too late.
  - ko: |
      나머지 노드는 파티션 테이블을 다시 읽고 LVM이 사용할 장치 목록에 그 파티션을 추가해야 합니다. 그런 다음 볼륨, 파일 시스템의 순서로 리소스 두 개를 만듭니다.
    en: |
      The other nodes must reread the partition table, and add the partition to LVM's list of usable devices. Then create the two resources, volume first.
  - type: |
      node2-4# partprobe /dev/sdb; lvmdevices --adddev /dev/sdb1
      node1# pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --group ha_lvm_group
      node1# pcs resource create lvm_ha_mount Filesystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs --group ha_lvm_group --wait
      node1# pcs resource move ha_lvm_group node3.example.com
  - show: node3# vgs -o vg_name,systemid; df -h /home/lvm_directory
    notes:
      - at: node3
        ko: 에이전트가 소유자를 node3으로 바꾸었습니다.
        en: The agent made node3 the owner.
      - at: lvm_directory
        ko: 같은 파일 시스템이 이제 여기에 마운트되어 있습니다.
        en: The same file system is now mounted here.
  - ko: |
      ### 두 노드가 마운트해 버렸다면

      시스템 ID는 실수를 막아 줄 뿐이고, 에이전트는 다른 노드가 아직 쓰고 있는 볼륨 그룹도 가져올 수 있습니다. 이를 안전하게 만드는 것은 펜싱뿐입니다. 스플릿 브레인을 겪은 XFS는 마운트되지 않을 수 있습니다. 모든 노드에서 `umount`로 마운트를 해제하고 한 노드에서 그 장치에 `xfs_repair`를 실행합니다. 로그까지 손상되었다면 `xfs_repair -L`로 로그를 버려야 하며 최근 변경도 함께 잃습니다. 이름을 잃은 파일은 `lost+found`에 모이므로 한 노드에서 `mount`해 이름을 되돌린 뒤 다시 마운트를 해제합니다. 펜싱을 먼저 설정한 다음 `pcs resource cleanup`으로 서비스를 다시 시작하십시오.
    en: |
      ### If two nodes have mounted it

      A system ID guards against mistakes, but the agent can take a group from a node that is still using it. Only fencing makes that safe. After a split brain, XFS may refuse to mount. Unmount it everywhere with `umount`, and run `xfs_repair` on the device from one node. If the log is damaged too, `xfs_repair -L` discards it, along with the latest changes. Files that have lost their names end up in `lost+found`: `mount` the device on one node to rename them, and unmount it again. Configure fencing before you restart the service with `pcs resource cleanup`.
  - slides:
      ko: "`vgcreate --shared`와 lvmlockd는 여러 노드가 동시에 쓰는 볼륨을 위한 다른 방식입니다. 시스템 ID와 섞어 쓰지 마십시오."
      en: "`vgcreate --shared` with lvmlockd is a different method, for volumes that several nodes use at once. Don't combine it with system IDs."
mistakes:
  ko: |
    - **첫 노드만 준비하는 것.** 그 노드에서는 시작되지만 첫 페일오버에서 실패합니다. 모든 노드로 한 번씩 옮겨 보십시오.
    - **`/etc/fstab`으로 마운트하는 것.** 마운트는 클러스터만 해야 합니다.
  en: |
    - **Preparing only the first node.** The group starts there, and fails at the first failover. Move it to every node once.
    - **Mounting the file system in `/etc/fstab`.** Only the cluster may mount it.
summary:
  ko: |
    - LVM-activate와 Filesystem을 이 순서로 묶어 볼륨을 노드 사이에서 옮깁니다.
    - 시스템 ID는 현재 소유자를 나타내며 펜싱을 대신하지 못합니다.
  en: |
    - LVM-activate and Filesystem, in that order, move a volume between nodes.
    - The system ID names the current owner, and doesn't replace fencing.
explainers:
  - id: system-id
    title: {ko: 볼륨 그룹의 소유자, en: Who owns the volume group?}
    after: volume
    story:
      ko: 클러스터가 node1에서 data 볼륨 그룹을 활성화했습니다. 다음 후보는 node2입니다.
      en: The cluster has activated the volume group data on node1. The second choice is node2.
    knob: {ko: node2에서 실행하는 명령, en: Command run on node2}
    play: |
      node2# {{knob}}
      wait# 10
      node3# vgs --foreign --noheadings -o systemid data
    question:
      ko: 마지막에 볼륨 그룹의 시스템 ID는 무엇입니까?
      en: What is the group's system ID at the end?
    gauge: {kind: prints}
    settings:
      - value: vgchange -ay data
        gives: node1.example.com
        shows: Cannot access VG
        because:
          ko: LVM은 다른 노드가 소유한 볼륨 그룹의 활성화를 거부합니다.
          en: LVM refuses to activate a volume group that another node owns.
      - value: pcs node standby node1
        gives: node2.example.com
        because:
          ko: node1이 볼륨 그룹을 비활성화한 뒤 node2의 에이전트가 소유자를 바꿉니다.
          en: node1 deactivates the group. The agent on node2 then changes the owner.
      - value: pcs stonith fence node1
        gives: node2.example.com
        because:
          ko: 에이전트는 이전 소유자의 동의 없이 가져옵니다. node1이 펜싱되었기 때문에 안전한 것입니다.
          en: The agent takes over without the old owner's consent. That is safe only because node1 was fenced.
questions:
  - id: lvm-device
    after: volume
    prepare: |
      node1# pcs resource update fs device=/dev/data/svr
      wait# 15
    show: node1# pcs status | sed -n '/Resource Group/,/Daemon/p' | grep -v Daemon
    ask:
      ko: 가장 가능성이 높은 원인은 무엇입니까?
      en: What is the most likely cause?
    choices:
      - ko: fs의 device 파라미터에 오타가 있습니다.
        en: The device parameter of fs is misspelled.
      - ko: 볼륨 그룹을 활성화할 수 없습니다.
        en: The volume group can't be activated.
      - ko: 파일 시스템이 손상되었습니다.
        en: The file system is corrupted.
    evidence:
      at: svr
      ko: lvm이 시작되었으므로 볼륨 그룹은 활성 상태입니다. 에이전트가 어느 노드에서도 이 경로를 찾지 못합니다.
      en: lvm has started, so the volume group is active. The agent can't find this path on any node.
  - id: lvm-foreign
    after: volume
    show: node2# vgs; vgs --foreign -o vg_name,systemid
    ask:
      ko: node2에서 `vgs`에 볼륨 그룹 data가 보이지 않습니다. 무엇을 해야 합니까?
      en: On node2, plain `vgs` does not list the volume group data. What should you do?
    choices:
      - ko: 아무것도 하지 않습니다. 지금은 node1의 것입니다.
        en: "Nothing: it belongs to node1 at present."
      - ko: node2에서 `vgcreate`를 다시 실행합니다.
        en: Run `vgcreate` again on node2.
      - ko: "`lvmdevices`로 디스크를 node2에 추가합니다."
        en: Add the disk on node2 with `lvmdevices`.
    evidence:
      at: data +node1
      ko: "`--foreign`으로는 보이므로 node2는 디스크를 찾았습니다. 페일오버 때 에이전트가 소유자를 바꿉니다."
      en: "`--foreign` shows it, so node2 does see the disk. The agent changes the owner at a failover."
  - id: lvm-unprepared
    after: volume
    prepare: |
      node2# lvmdevices -y --deldev /dev/sdb
      node1# pcs node standby node1; sleep 30
    show: node1# pcs status | grep -E 'lvm' | sed 's/ at .*//'
    ask:
      ko: 그룹이 node2를 건너뛰고 node3에서 시작되었습니다. node2에서 무엇을 확인해야 합니까?
      en: The group skipped node2 and started on node3. What should you check on node2?
    choices:
      - ko: 디스크가 LVM의 장치 목록에 있는지
        en: That the disk is in LVM's list of devices
      - ko: 마운트 지점이 있는지
        en: That the mount point exists
      - ko: 볼륨 그룹의 시스템 ID가 node2인지
        en: That the volume group's system ID is node2
    evidence:
      at: not visible
      ko: 에이전트가 볼륨 그룹 자체를 찾지 못합니다. 시스템 ID는 에이전트가 바꾸며, 마운트는 그다음 단계입니다.
      en: The agent cannot find the volume group at all. It changes the system ID itself, and mounting comes later.
