after: fencing
text:
  - ko: |
      공유 디스크는 모든 노드에 보이지만 XFS 파일 시스템은 한 번에 한 노드만 마운트해야 안전합니다. 그러므로 모든 단계를 클러스터가 맡아야 합니다. 한 노드에서 볼륨을 활성화해 마운트하고, 다른 노드가 넘겨받기 전에 둘 다 해제합니다. 그 첫 단계를 담당하는 것이 LVM(Logical Volume Manager)입니다.

      ### LVM의 세 계층

      디스크에 바로 만든 파일 시스템은 그 디스크의 크기에 묶이고, `/dev/sdb1` 같은 이름은 노드마다 다를 수 있습니다. LVM은 그 사이에 세 계층을 둡니다.

      - **물리 볼륨**(physical volume, PV)은 LVM에 맡긴 디스크나 그 일부입니다.
      - **볼륨 그룹**(volume group, VG)은 하나 이상의 PV를 묶고 그 공간을 기본 크기가 4 MiB인 익스텐트(extent)로 나눕니다.
      - **논리 볼륨**(logical volume, LV)은 거기서 할당받은 익스텐트의 모음입니다. 디스크처럼 쓰이고, 나중에 늘릴 수 있으며, 모든 노드에서 이름이 같습니다.

      이 구성을 기록한 메타데이터는 PV 자체에 저장되므로 디스크가 보이는 노드라면 어디서나 읽을 수 있습니다.
    en: |
      All nodes can see the shared disk, but an XFS file system survives only if one node mounts it at a time. The cluster must therefore own every step: it makes the volume available on one node, mounts it there, and undoes both before another node takes over. The first step is the job of LVM, the Logical Volume Manager.

      ### The three layers of LVM

      A file system directly on a disk is tied to that disk's size, and a name such as `/dev/sdb1` may differ on the next node. LVM puts three layers in between.

      - A **physical volume** (PV) is a disk, or a part of one, that you have given to LVM.
      - A **volume group** (VG) pools one or more PVs, and divides their space into extents, of 4 MiB by default.
      - A **logical volume** (LV) is a set of extents from the pool. It acts as a disk, can grow later, and has the same name on every node.

      The description of all this, the metadata, is stored on the PVs themselves. Any node that sees the disk can read it.
  - diagram:
      ko: 아래에서 위로 한 계층씩 만듭니다.
      en: You build the layers from the bottom up.
    rows:
      - - {id: f, text: {ko: "파일 시스템\nXFS", en: "File system\nXFS"}, tone: good}
      - - {id: l, text: {ko: "논리 볼륨\nlv_ha_lvm", en: "Logical volume\nlv_ha_lvm"}, tone: accent}
      - - {id: v, text: {ko: "볼륨 그룹\nvg_ha_lvm", en: "Volume group\nvg_ha_lvm"}, tone: accent}
      - - {id: p, text: {ko: "물리 볼륨\n/dev/sdb1", en: "Physical volume\n/dev/sdb1"}, tone: accent}
    links:
      - {from: p, to: v, text: vgcreate}
      - {from: v, to: l, text: lvcreate}
      - {from: l, to: f, text: mkfs.xfs}
  - ko: |
      ### 활성화와 시스템 ID

      메타데이터를 읽었다고 볼륨을 쓸 수 있는 것은 아닙니다. 볼륨을 **활성화**(activate)해야 그 노드에 `/dev/VG/LV` 장치가 생깁니다. 보통은 모든 머신이 부팅할 때 자기에게 보이는 볼륨을 전부 활성화합니다. 공유 디스크에서 그렇게 하면 어느 노드에서든 `mount` 한 번으로 데이터가 손상될 수 있습니다.

      **시스템 ID**(system ID)가 이를 막아 줍니다. 볼륨 그룹에 소유자의 이름을 기록해 두면 다른 머신의 LVM은 그 볼륨 그룹을 무시합니다. 페일오버할 때는 LVM-activate 에이전트가 소유자를 바꾸고 볼륨을 활성화합니다. 이 구성을 HA-LVM이라고 합니다.
    en: |
      ### Activation and system IDs

      Reading the metadata doesn't make a volume usable. A node must **activate** it, which creates the device `/dev/VG/LV` on that node alone. Normally every machine activates all the volumes that it sees at boot. On a shared disk, each node would then be one `mount` away from corrupting the data.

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
  - figure: system-id
  - ko: |
      ### 볼륨 만들기

      볼륨 그룹의 소유자는 만들 때 정해집니다. 그러므로 먼저 모든 노드가 호스트 이름을 시스템 ID로 쓰게 합니다. 시스템 ID가 같은 두 노드는 볼륨을 함께 활성화할 수 있으므로 호스트 이름이 서로 달라야 합니다.
    en: |
      ### Build the volume

      A volume group gets its owner when it is created. So first make every node use its host name as its system ID. Two nodes with the same system ID can both activate the volume, so their host names must differ.
  - type: |
      node1-4# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf; lvm systemid
  - ko: |
      나머지는 공유 디스크에 기록되므로 한 노드에서만 합니다. `/dev/sdb1`을 만들고 물리 볼륨으로 초기화합니다. `parted --script`는 묻지 않고 덮어쓰므로 먼저 `lsblk -f`로 빈 디스크인지 확인합니다.
    en: |
      The rest is written to the shared disk, so do it on one node only. Create `/dev/sdb1`, and make it a physical volume. `parted --script` overwrites without asking, so check with `lsblk -f` that the disk is empty.
  - type: |
      node1# parted --script /dev/sdb mklabel gpt mkpart primary 0% 100% set 1 lvm on
      node1# pvcreate /dev/sdb1
  - show: node1# pvs
    notes:
      - at: sdb1
        ko: VG 열이 비어 있고 공간이 모두 남아 있습니다.
        en: The column VG is empty, and all the space is free.
  - ko: |
      이 PV로 볼륨 그룹을 만듭니다. `--setautoactivation n`을 주면 소유자도 부팅할 때 활성화하지 않습니다.
    en: |
      Put it into a new volume group. `--setautoactivation n` keeps even the owner from activating it at boot.
  - type: |
      node1# vgcreate --setautoactivation n vg_ha_lvm /dev/sdb1
  - show: node1# vgs -o vg_name,vg_size,systemid
    notes:
      - at: vg_ha_lvm
        ko: node1이 소유자입니다. 마지막 열이 비어 있다면 lvm.conf를 너무 늦게 고친 것입니다.
        en: node1 owns the group. An empty last column means that lvm.conf was changed too late.
  - ko: |
      논리 볼륨을 할당하고 포맷합니다. `-l 100%FREE`는 남은 익스텐트를 모두 씁니다. 크기로 지정하려면 `-L 500M`처럼 적습니다. 새 볼륨은 만든 노드에서 활성 상태가 됩니다.
    en: |
      Allocate a logical volume, and format it. `-l 100%FREE` takes all free extents, whereas `-L 500M` would ask for a size. A new volume is active where it was created.
  - type: |
      node1# lvcreate -l 100%FREE -n lv_ha_lvm vg_ha_lvm
      node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_lvm
  - show: node1# lsblk -o NAME,TYPE,FSTYPE /dev/sdb
    notes:
      - at: LVM2_member
        ko: 물리 볼륨입니다.
        en: The physical volume.
      - at: xfs
        ko: 논리 볼륨과 그 파일 시스템입니다. 이 줄은 볼륨이 활성화된 노드에서만 보입니다.
        en: The logical volume with its file system. This line exists only where the volume is active.
  - ko: |
      ### 다른 노드에 알리기

      다른 노드의 커널은 아직 `/dev/sdb1`을 모릅니다. `partprobe`로 디스크를 다시 읽게 하고, `lvmdevices`로 각 노드의 LVM이 사용할 장치 목록에 추가합니다.
    en: |
      ### Show it to the other nodes

      Their kernels don't know `/dev/sdb1` yet: `partprobe` makes them look at the disk again. `lvmdevices` adds it to each node's list of the devices that LVM may use.
  - type: |
      node2-4# partprobe /dev/sdb; lvmdevices --adddev /dev/sdb1
  - show: node2# vgchange -ay vg_ha_lvm
    notes:
      - at: Cannot access
        ko: node2는 볼륨 그룹을 찾았지만 활성화할 수는 없습니다. 시스템 ID가 막은 것입니다.
        en: node2 finds the group, but may not activate it. That is the system ID at work.
  - question: lvm-unprepared
  - ko: |
      ### 클러스터에 넘기기

      볼륨 그룹을 비활성화합니다. 그런 다음 활성화하는 리소스와 마운트하는 리소스를 차례로 만들고 다른 노드로 옮겨 봅니다.
    en: |
      ### Hand it to the cluster

      Deactivate the volume group. Then create one resource that activates it and one that mounts it, in that order, and try a move.
  - type: |
      node1# vgchange -an vg_ha_lvm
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
      ### XFS 검사와 복구

      시스템 ID는 실수를 막아 줄 뿐이고, 에이전트는 다른 노드가 아직 쓰고 있는 볼륨 그룹도 가져올 수 있습니다. 이를 안전하게 만드는 것은 펜싱뿐입니다.

      노드가 갑자기 죽기만 했다면 보통은 복구할 필요가 없습니다. XFS는 구조의 변경을 로그에 먼저 적어 두고 다음 마운트 때 재생합니다. 두 노드가 함께 썼다면 사정이 다릅니다. 같은 블록을 각자 할당하여 서로의 데이터를 덮어씁니다. **이 손상은 대개 오류 없이 생기고, 되돌릴 수 없습니다.** 파일이 사라지거나 다른 파일의 내용이 들어 있어도 XFS는 대개 정상적으로 마운트되고, 검사에서도 아무것도 나오지 않습니다. 덮어쓴 데이터는 복구 도구로 되살릴 수 없습니다.
    en: |
      ### Check and repair XFS

      A system ID guards against mistakes, but the agent can take a group from a node that is still using it. Only fencing makes that safe.

      A crash alone normally needs no repair. XFS notes changes to its structure in a log first, and the next mount replays that log. Two writers are another matter: they hand out the same blocks, and overwrite each other's data. **That damage is usually silent, and it is final.** Files vanish or hold another file's data, yet XFS mounts as usual, and a check finds nothing. No repair brings back what was overwritten.
  - figure: two-writers
  - ko: |
      정상인 볼륨으로 검사를 연습해 봅니다. 볼륨은 활성 상태이되 마운트되어 있지 않아야 하므로 마운트 리소스만 비활성화합니다. `-n`을 주면 `xfs_repair`는 아무것도 고치지 않습니다.
    en: |
      Practice the check on your healthy volume. It must be active but not mounted, so disable only the mount. With `-n`, `xfs_repair` changes nothing.
  - type: |
      node3# pcs resource disable lvm_ha_mount --wait
  - show: node3# xfs_repair -n /dev/vg_ha_lvm/lv_ha_lvm &> report; echo status $?; tail -1 report
    notes:
      - at: status 0
        ko: 구조에는 손상이 없습니다. 있었다면 종료 상태가 1입니다. 파일의 내용은 검사하지 않습니다.
        en: The structure is intact, or the status would be 1. The contents of files are not checked.
  - type: |
      node3# pcs resource enable lvm_ha_mount --wait
  - ko: |
      두 노드가 함께 썼거나 마운트가 실패한다면 다음 순서로 진행합니다.

      1. **모든** 노드에서 마운트를 해제합니다. 클러스터가 해제하지 않은 곳에서는 `umount`를 씁니다. 공간이 있으면 장치를 복사해 둡니다.
      2. 한 노드에서 그 장치에 `xfs_repair`를 실행합니다. 로그를 재생하라고 하면 한 번 `mount`했다가 해제하고 다시 실행합니다.
      3. 그 마운트마저 실패할 때만 `xfs_repair -L`을 씁니다. 로그를 버리므로 최근 변경을 잃고, 예전 파일까지 손상될 수 있습니다.
      4. 복구되는 것은 구조뿐입니다. 한 노드에서 마운트해 파일의 이름과 내용을 백업이나 다른 기록과 대조합니다. 이름을 잃은 파일은 `lost+found`에 있을 수 있지만 덮어쓴 파일은 백업에서 가져와야 합니다(예: `tar -xf`). 끝나면 마운트를 해제합니다. 그러면 `sync`를 실행했을 때처럼 파일이 메모리에서 디스크로 기록됩니다.
      5. 펜싱이 동작하게 한 다음 `pcs resource cleanup`으로 서비스를 다시 시작합니다.
    en: |
      After two writers, or if it no longer mounts, proceed in this order:

      1. Unmount it on **every** node, with `umount` where the cluster hasn't. Copy the device if you have the space.
      2. Run `xfs_repair` on the device, from one node. If it asks for the log to be replayed, `mount` and unmount the device once, and try again.
      3. Only if that mount fails, use `xfs_repair -L`. It discards the log with the latest changes, and can damage older files too.
      4. A repair restores only the structure. Mount it on one node, and compare the names and contents with a backup or other records. Files that have lost their names may be in `lost+found`, but overwritten ones must come from a backup, for example with `tar -xf`. Then unmount it. Like `sync`, that writes the files from memory to the disk.
      5. Make fencing work, and then restart the service with `pcs resource cleanup`.
  - slides:
      ko: "`vgcreate --shared`와 lvmlockd는 여러 노드가 동시에 쓰는 볼륨을 위한 다른 방식입니다. 시스템 ID와 섞어 쓰지 마십시오."
      en: "`vgcreate --shared` with lvmlockd is a different method, for volumes that several nodes use at once. Don't combine it with system IDs."
  - ko: |
      데이터는 볼륨이 마운트된 노드에서 넣습니다. 예를 들어 `dnf reposync`로 패키지 저장소를 복사할 때 다른 노드에서 실행하면 파일이 그 노드의 로컬 디스크에 남습니다.
    en: |
      Fill the volume on the node that has it mounted. If you copy a package repository with `dnf reposync` on another node, for example, the files land on that node's own disk.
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
    knob: {ko: node2의 시도, en: node2 tries}
    stops:
      - {value: "vgchange -ay data", label: {ko: "활성화", en: "activating"}}
      - {value: "pcs node standby node1", label: {ko: "스탠바이", en: "standby"}}
      - {value: "pcs stonith fence node1", label: {ko: "펜싱", en: "fencing"}}
    draws: [storage]
    play: |
      node2# {{knob}}
      wait# 10
      node3# vgs --foreign --noheadings -o systemid data
    question:
      ko: 마지막에 볼륨 그룹의 시스템 ID는 무엇입니까?
      en: What is the system ID afterwards?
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
  - id: two-writers
    title: {ko: 디스크 하나에 쓰는 두 노드, en: Two writers on one disk}
    after: shop-volume
    customers: true
    story:
      ko: node1이 공유 볼륨에 주문을 기록하는 중에 링크가 끊기고 펜싱도 실패합니다. 관리자는 `pcs stonith confirm`으로 node1이 꺼졌다고 node2에 알릴 수 있습니다. 관리자의 대응에 따라 디스크의 주문이 어떻게 되는지 보십시오.
      en: node1 is writing orders to a shared volume when the link fails, and fencing fails too. With `pcs stonith confirm`, the administrator can tell node2 that node1 is off. Choose what to do, and watch the orders on the disk.
    knob: {ko: 대응, en: You}
    stops:
      - {value: "", label: {ko: 기다리기, en: wait}}
      - {value: "node2# pcs stonith confirm node1 --force", label: {ko: 알리기만, en: just confirm}}
      - {value: "host# virsh destroy node1\nnode2# pcs stonith confirm node1 --force", label: {ko: 먼저 끄기, en: stop node1 first}}
    draws: [orders]
    play: |
      split# node1
      wait# 8
      {{knob}}
      wait# 10
    question:
      ko: 어느 노드가 볼륨을 마운트하고 있습니까?
      en: Where is the volume mounted?
    gauge: {kind: runs, resource: fs, nodes: 2}
    settings:
      - value: ""
        gives: node1
        because:
          ko: node2는 node1이 꺼졌는지 알 수 없어 볼륨을 건드리지 않습니다. 쓰는 노드는 하나뿐입니다.
          en: node2 doesn't know whether node1 is off, so it leaves the volume alone. There is only one writer.
      - value: "host# virsh destroy node1\nnode2# pcs stonith confirm node1 --force"
        gives: node2
        because:
          ko: node1이 정말 꺼져 있으므로 안전합니다. node2는 마운트할 때 로그를 재생하고 이어서 기록합니다.
          en: node1 really is off, so this is safe. node2 replays the log when it mounts the volume, and carries on.
      - value: "node2# pcs stonith confirm node1 --force"
        gives: node1 node2
        because:
          ko: 에이전트는 시스템 ID를 바꾸고 마운트하지만 node1도 계속 씁니다. 두 노드가 서로의 주문을 덮어씁니다. 어느 노드에도 오류는 나지 않고, 사라진 주문은 복구 도구로 되살릴 수 없습니다.
          en: The agent changes the system ID, and node2 mounts the volume while node1 keeps writing. They overwrite each other's orders. Neither sees an error, and no repair brings those orders back.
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
    task:
      ko: 다른 클러스터에서 node1이 공유 디스크 `/dev/sdb`의 볼륨 그룹 `data`를 쓰고 있습니다. node2에서는 디스크는 보이지만 `vgs --foreign`에 이 그룹이 나오지 않습니다. node2가 넘겨받을 수 있게 준비하십시오.
      en: In another cluster, node1 uses the volume group `data` on the shared disk `/dev/sdb`. node2 sees the disk, but `vgs --foreign` doesn't list the group there. Prepare node2 to take it over.
    machine: node2
    solution: lvmdevices --adddev /dev/sdb
    wrong: partprobe /dev/sdb
    check: |
      node1# pcs node standby node1; sleep 30
      node2# findmnt /srv
    because:
      ko: 이제 node2의 LVM이 이 디스크를 사용할 수 있습니다. 시험 삼아 node1을 스탠바이로 바꾸자 node2가 볼륨을 마운트했습니다.
      en: LVM on node2 may now use the disk. When node1 was put in standby as a test, node2 mounted the volume.
