after: practice-san
text:
  - ko: |
      디스크는 가득 차고 스토리지는 낡습니다. 한 노드에서만 활성화하는 LVM 볼륨이라면 두 경우 모두 서비스를 멈추지 않고 처리할 수 있습니다. 클러스터에서는 주의할 점이 하나 더 있습니다. 명령은 액티브 노드에서 실행하지만 그 결과는 **모든 노드**가 쓸 수 있어야 합니다. 패시브 노드가 디스크를 보는지는 서비스의 모니터 작업이 검사하지 않습니다.

      ### 모든 노드에 새 LUN 알리기

      여기서는 node1이 볼륨 그룹 `data`로 웹 사이트를 제공합니다. node4가 LUN을 하나 추가하면 각 노드는 세션을 끊지 않고 다시 스캔해서 찾습니다. `pvcreate` 명령은 디스크를 덮어쓰므로, 의도한 디스크이고 비어 있는지 모든 노드에서 `lsblk -o +WWN,FSTYPE` 결과로 먼저 확인하십시오.
    en: |
      Disks fill up, and arrays grow old. Neither has to stop a service whose LVM volume is active on one node. A cluster adds one concern: you type the commands on the active node, but **every node** must be able to use the result. The service's monitors don't check whether a passive node sees the disks.

      ### Show a new LUN to every node

      Here node1 serves a website from the volume group `data`. node4 adds a LUN, and each node finds it with a rescan, which leaves its session open. `pvcreate` overwrites the disk, so check with `lsblk -o +WWN,FSTYPE` on all nodes that it is the one you mean, and unused.
  - type: |
      node4# targetcli backstores/fileio create more /var/lib/iscsi_disks/more.img 4G
      node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/more; targetcli saveconfig
      node1-3# iscsiadm -m session --rescan
      node1# pvcreate /dev/sde
      node2-3# lvmdevices --adddev /dev/disk/by-path/*:blocks-lun-3
  - ko: |
      `pvcreate`는 실행한 노드의 장치 파일만 고치므로 다른 노드에서는 `lvmdevices`가 필요합니다. `sde` 같은 이름은 노드마다 다를 수 있지만 `by-path`의 iSCSI 링크는 타깃과 LUN으로 디스크를 가리킵니다.

      ### 볼륨 늘리기

      액티브 노드에서 볼륨 그룹, 논리 볼륨, 파일 시스템 순서로 늘립니다. `-r`은 파일 시스템도 함께 늘립니다. 빠뜨렸다면 `xfs_growfs`를 실행합니다. XFS는 다시 줄일 수 없으므로 필요한 만큼만 늘립니다.
    en: |
      `pvcreate` updates only its own node's devices file, so the others need `lvmdevices`. A name like `sde` can differ between nodes, while an iSCSI link in `by-path` names the target and the LUN.

      ### Grow the volume

      On the active node, grow the volume group, the logical volume and the file system, in that order. `-r` includes the file system; if you forgot it, run `xfs_growfs`. XFS can't be shrunk again, so take only what you need.
  - type: |
      node1# vgextend data /dev/sde
      node1# lvextend -r -L +1G data/www
  - show: node2# vgs --foreign
    notes:
      - at: data
        ko: 패시브 노드에서 본 모습입니다. 디스크가 빠져 있으면 경고가 나오고 속성에 `p`(partial)가 표시됩니다.
        en: The view from a passive node. A missing disk would give a warning, and a `p` for partial among the attributes.
  - ko: |
      ### 스토리지 교체하기

      `pvmove`는 사용 중인 볼륨의 익스텐트를 같은 볼륨 그룹의 다른 디스크로 옮깁니다. 그 디스크는 다른 스토리지에 있어도 됩니다. 논리 볼륨의 이름은 그대로이므로 리소스는 고칠 필요가 없습니다. 실제 환경에서는 몇 시간이 걸리고 서비스와 I/O를 나눠 쓰므로 백업을 해 두고 한가한 시간에 실행합니다.

      GFS2처럼 여러 노드가 함께 활성화한 볼륨은 사용 중에 옮길 수 없습니다. 모든 노드에서 마운트를 해제하고 비활성화한 뒤 `pvmove -n`으로 볼륨을 하나씩 옮깁니다.
    en: |
      ### Replace an array

      `pvmove` moves the extents of a volume that is in use to another disk of its volume group, which may be on another array. The logical volume keeps its name, so no resource changes. A real move can take hours and competes with the service for I/O: make a backup, and choose a quiet time.

      A volume that several nodes have active, as GFS2 does, can't be moved while in use. Unmount and deactivate it on every node, and move one volume at a time with `pvmove -n`.
  - diagram:
      ko: 논리 볼륨 아래에서 데이터가 옮겨 가므로 파일 시스템은 마운트된 채로 있습니다.
      en: The data moves underneath the logical volume, so the file system stays mounted.
    rows:
      - - {id: lv, text: /dev/data/www, tone: good}
      - - {id: old, text: {ko: "sdb\n예전 LUN", en: "sdb\nold LUN"}}
        - {id: new, text: {ko: "sde\n새 LUN", en: "sde\nnew LUN"}, tone: accent}
    links:
      - {from: lv, to: old, style: line}
      - {from: lv, to: new, style: line}
      - {from: old, to: new}
  - type: |
      node1# pvmove /dev/sdb /dev/sde
  - show: node1# pvs -o name,vg_name,size,used
    notes:
      - at: sdb
        ko: 예전 디스크는 비었지만 아직 볼륨 그룹에 속해 있습니다.
        en: The old disk is empty, but still belongs to the volume group.
  - type: |
      node1# vgreduce data /dev/sdb
      node1-3# lvmdevices --deldev /dev/disk/by-path/*:blocks-lun-0
  - ko: |
      예전 스토리지의 LUN을 모두 비웠으면 노드마다 `iscsiadm -m node -p ADDRESS --logout`으로 로그아웃하고, `--logout` 대신 `-o delete`를 써서 레코드도 지웁니다. 전원은 그다음에 끕니다. `pvmove`는 복사만 하므로 데이터는 그대로 남아 있습니다. 장비를 내보내기 전에 완전히 지워야 합니다.
    en: |
      Once all LUNs of the old array are empty, log out on every node with `iscsiadm -m node -p ADDRESS --logout`, and remove the record with `-o delete` in place of `--logout`. Only then switch the array off. `pvmove` only copies, so erase the array before it leaves your hands.
mistakes:
  ko: |
    - **액티브 노드만 준비하는 것.** 다음 페일오버 때까지는 아무 문제가 없어 보입니다.
    - **모든 노드에서 `--deldev /dev/sdb`를 실행하는 것.** 패시브 노드에서는 그 이름이 새 디스크일 수 있고, LVM은 묻지 않고 지웁니다.
    - **로컬 디스크로 늘리는 것.** 다른 노드는 그 볼륨 그룹을 활성화할 수 없습니다.
    - **펜싱을 잊는 것.** `fence_scsi`나 SBD에 디스크를 지정해 두었다면 그 목록도 고쳐야 합니다.
  en: |
    - **Preparing only the active node.** Everything looks fine until the next failover.
    - **Running `--deldev /dev/sdb` on every node.** On a passive node that name may be the new disk, which LVM drops without asking.
    - **Growing onto a local disk.** No other node can activate that volume group.
    - **Forgetting fencing.** If `fence_scsi` or SBD lists the disks, its list must change too.
summary:
  ko: |
    - 새 디스크는 볼륨 그룹에 넣기 전에 모든 노드에 알립니다.
    - 추가할 때는 아래 계층부터, 제거할 때는 위 계층부터 작업합니다.
  en: |
    - Show a new disk to every node before it joins the volume group.
    - Add storage from the bottom up, and remove it from the top down.
questions:
  - id: storage-changes-partial
    prepare: |
      node1# vgextend data /dev/sdc
    show: node2# lsblk -d -o NAME,SIZE /dev/sdb /dev/sdc; pvs /dev/sdc 2>&1 | tail -1
    ask:
      ko: node1이 sdc를 볼륨 그룹에 추가했습니다. node2가 넘겨받으려면 무엇이 필요합니까?
      en: node1 has added sdc to the volume group. What does node2 need before it can take over?
    choices:
      - ko: 장치 파일에 sdc 등록
        en: An entry for sdc in its devices file.
      - ko: iSCSI 세션 다시 스캔
        en: A rescan of its iSCSI session.
      - ko: node2에서도 pvcreate 실행
        en: A pvcreate of its own.
    evidence:
      at: devices file
      ko: 커널은 디스크를 보지만 LVM이 무시하고 있습니다.
      en: The kernel sees the disk, but LVM ignores it.
