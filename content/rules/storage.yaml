# iSCSI, multipath, LVM, file systems and DRBD. src/explain/rules/README.md describes the fields.

iscsi-server:
  - key: (target|backstore) **|saveconfig
    when: unsaved
    ko: 재부팅한 타깃에는 `saveconfig` 등으로 마지막에 저장한 내용만, 그것도 `target.service`가 활성화되어 있을 때만 복원됩니다.
    en: After a reboot, a target has only what was last saved, as by `saveconfig`, and only if `target.service` is enabled.

  - key: saveconfig|service target (running|enabled)
    ko: 저장된 타깃은 부팅할 때 `target.service`가 복원합니다. 이 서비스를 활성화하고 마지막 변경까지 저장해야 합니다.
    en: "`target.service` restores the saved targets at boot, so it must be enabled, and the last change saved."

  - key: backstore ramdisk/*
    ko: ramdisk 백스토어는 메모리에 있으므로 서버를 재부팅하면 데이터가 사라집니다.
    en: A ramdisk backstore lives in memory, so its data is gone when the server reboots.

  - key: backstore *|target * lun **
    has: .+
    wants: .+
    ko: LUN의 크기는 백스토어의 크기이며, 이미 있는 파일로 만든 백스토어는 그 파일의 크기를 따릅니다.
    en: A LUN is as large as its backstore, and a backstore on an existing file keeps that file's size.

  - key: target * lun **
    wants: .+
    ko: 백스토어는 타깃의 LUN으로 연결해야 이니시에이터에 디스크로 보입니다.
    en: Initiators see a backstore as a disk only once it is a LUN of their target.

  - key: target * acl *
    has: .+
    wants: .+
    ko: 이니시에이터는 자기 ACL에 매핑된 LUN만 받으며, 매핑마다 쓰기 금지를 설정할 수 있습니다.
    en: An initiator gets only the LUNs that are mapped in its ACL, and each mapping can be write-protected.

  - key: target * acl *|initiator name
    ko: 기본 설정의 타깃은 ACL에 이름이 정확히 있는 이니시에이터만 받아들입니다. 이름은 노드마다 달라야 합니다.
    en: By default, a target admits an initiator only if an ACL has exactly its name. Each node needs its own name.

  - key: target * portal *
    wants: .+
    ko: 타깃은 포털의 주소와 포트에서만 로그인을 받습니다.
    en: A target accepts logins only at its portals' addresses and ports.

  - key: target * (generate_node_acls|cache_dynamic_acls|demo_mode_write_protect)
    ko: "`generate_node_acls=1`이면 포털에 닿는 모든 이니시에이터가 ACL 없이 로그인할 수 있습니다."
    en: With `generate_node_acls=1`, any initiator that reaches the portal may log in without an ACL.

iscsi-client:
  - key: target ** (authentication|(mutual_)?(userid|password))|setting iscsid node.session.auth.*
    ko: CHAP을 쓰면 이니시에이터의 노드 레코드에 타깃과 같은 사용자 이름과 암호가 있어야 합니다.
    en: With CHAP, the initiator's node record must have the same user name and password as the target.

  - key: setting iscsid **
    when: unapplied
    ko: iscsid.conf의 값은 검색할 때 노드 레코드에 복사되므로, 나중에 편집해도 기존 레코드는 바뀌지 않습니다.
    en: iscsid.conf is copied into a node record at discovery, so a later edit doesn't change existing records.

  - key: initiator name
    when: unapplied
    ko: iscsid는 시작할 때만 이니시에이터 이름을 읽으므로, 이름을 바꾸면 재시작해야 합니다.
    en: iscsid reads the initiator's name only when it starts, so a new name needs a restart.

  - key: session **
    when: unsaved
    ko: 노드는 부팅할 때 이전 세션과 상관없이 `node.startup=automatic`인 레코드에만 로그인합니다.
    en: At boot, a node logs in to exactly those records that have `node.startup=automatic`, whatever sessions it had before.

  - key: disk /dev/sd[a-z]+
    ko: 새로 만들거나 크기를 바꾼 LUN은 노드가 로그인하거나 세션을 다시 스캔해야 보입니다.
    en: A node sees a target's new or resized LUN only after it logs in, or rescans its session.

  - key: disk (/dev/[sv]d[a-z]+\d+|* table)
    ko: 공유 디스크의 파티션은 한 번만 만듭니다. 다른 노드에는 `partprobe` 등으로 테이블을 다시 읽어야 보입니다.
    en: A shared disk is partitioned once. The other nodes see the partitions only after rereading its table, as with `partprobe`.

multipath:
  - key: disk (* paths|/dev/mapper/*)|service multipathd running
    ko: iSCSI 세션마다 경로가 하나 생깁니다. WWID가 같은 경로를 묶는 multipathd는 노드마다 필요합니다.
    en: Each iSCSI session gives one path. Every node needs its own multipathd, which joins the paths with one WWID.

  - key: setting multipath */path_grouping_policy
    ko: "`failover`는 한 번에 경로 하나를 쓰고, `multibus`는 모든 경로를 함께 씁니다."
    en: "`failover` uses one path at a time, and `multibus` all of them together."

  - key: setting multipath */(alias|wwid|user_friendly_names)
    ko: multipath.conf의 항목과 그 `alias`는 `wwid`가 정확히 같은 디스크에만 적용됩니다.
    en: An entry of multipath.conf, with its `alias`, applies only to the disk with exactly that `wwid`.

  - key: setting multipath */no_path_retry
    ko: "`no_path_retry`는 모든 경로가 끊겼을 때 I/O를 대기시킬지 실패시킬지 정합니다."
    en: "`no_path_retry` decides whether I/O waits or fails when all paths are gone."

  - key: setting multipath */(find_multipaths|devnode)
    ko: multipathd는 블랙리스트의 디스크를 제외하며, `find_multipaths yes`이면 경로가 하나뿐인 새 디스크도 제외합니다.
    en: multipathd leaves out blacklisted disks, and with `find_multipaths yes` also new ones that have only one path.

lvm:
  - key: setting lvm (global/system_id_source|local/system_id)
    ko: 노드는 시스템 ID가 있어야 볼륨 그룹을 소유할 수 있으며, `global` 섹션의 `system_id_source = "uname"`이 이를 부여합니다.
    en: A node can own a volume group only with a system ID, which `system_id_source = "uname"` in `global` gives it.

  - key: setting lvm activation/*list
    ko: 자동 활성화를 끄지 않으면 LVM은 부팅할 때 클러스터가 결정하기 전에 볼륨을 활성화합니다.
    en: LVM activates volumes at boot, before the cluster decides, unless autoactivation is switched off for them.

  - key: volume * owner
    ko: 볼륨 그룹은 만들 때 그 노드의 시스템 ID를 받습니다. 시스템 ID가 없으면 어느 노드나 활성화할 수 있습니다.
    en: A volume group gets its node's system ID when it is created. Without one, any node can activate it.

  - key: file /etc/lvm/devices**|setting lvm devices/use_devicesfile
    review: disk-not-in-devices-file

  - key: volume * size
    ko: "`-L`에는 크기를, `-l`에는 익스텐트 수나 비율을 씁니다. `+`를 붙이면 현재 크기에 더합니다."
    en: "`-L` takes a size and `-l` extents or a percentage. With `+`, the amount is added to the present size."

  - key: volume * size
    has: ""
    ko: 볼륨의 장치(/dev/그룹/이름)는 `lvcreate`로 바로 그 이름의 볼륨을 만들어야 생깁니다.
    en: A volume's device, /dev/GROUP/NAME, exists only once `lvcreate` has made it under exactly that name.

  - key: volume * active
    ko: 볼륨의 장치는 활성화된 노드에만 있으며, 클러스터의 볼륨은 클러스터만 활성화해야 합니다.
    en: A volume has a device only where it is active, and only the cluster should activate a clustered one.

  - key: disk * format
    wants: LVM2_member
    ko: LVM은 물리 볼륨으로 만들어 볼륨 그룹에 넣은 디스크에만 데이터를 저장합니다.
    en: LVM stores data only on disks that were made physical volumes and added to a volume group.

  - key: (disk|volume) * (format|filesystem)|parameter fstype
    ko: 마운트는 포맷을 하지 않습니다. 마운트에 지정한 종류의 파일 시스템을 `mkfs`로 미리 만들어 두어야 합니다.
    en: "Mounting formats nothing: `mkfs` must have made a file system there, of the type that the mount names."

  - key: parameter (vgname|lvname)
    ko: "`LVM-activate`는 `{name}` 값을 `lvs`에 나오는 이름 그대로 찾으며, 없으면 시작에 실패합니다."
    en: "`LVM-activate` looks for exactly the name in `{name}`, as `lvs` shows it, and fails to start without it."

  - key: parameter vg_access_mode
    ko: "`vg_access_mode`는 볼륨 그룹과 맞아야 합니다. 소유자가 있으면 `system_id`, 공유 볼륨 그룹이면 `lvmlockd`입니다."
    en: "`vg_access_mode` must match the volume group: `system_id` for one with an owner, `lvmlockd` for a shared one."

  - key: parameter device
    agent: Filesystem
    ko: "`Filesystem`은 `device`에 적힌 장치를 그대로 마운트하며, 이는 모든 노드에서 같은 데이터를 가리켜야 합니다."
    en: "`Filesystem` mounts exactly `device`, which must lead to the same data on every node."

  - key: parameter directory
    agent: Filesystem
    ko: "`directory`는 마운트 지점입니다. 그 아래의 파일만 볼륨에 저장되어 함께 옮겨집니다."
    en: "`directory` is the mount point. Only files below it are on the volume, and move with it."

  - key: parameter options|mount ** read-only
    agent: "|Filesystem"
    ko: 마운트 옵션은 파일 시스템 전체에 적용됩니다. `ro`이면 아무도 쓸 수 없습니다.
    en: "Mount options apply to the whole file system: with `ro`, nobody can write to it."

  - key: mount **
    when: clustered
    wants: ""
    ko: 클러스터의 파일 시스템은 클러스터만 마운트해야 합니다. 직접 또는 /etc/fstab으로 마운트하면 통제를 벗어납니다.
    en: Only the cluster may mount its file systems. A mount by hand or from /etc/fstab bypasses its control.

  - key: mount * missing
    ko: "`nofail`이나 `noauto`가 없으면 부팅은 /etc/fstab의 장치를 기다리며, 로컬 장치를 찾지 못하면 실패합니다."
    en: Without `nofail` or `noauto`, a boot waits for a device in /etc/fstab, and fails if a local one is missing.

  - key: file **|mount * hides
    when: outside-mount
    ko: 파일은 그 순간 볼륨이 마운트된 노드에서 써야 볼륨에 저장됩니다. 아니면 그 노드의 로컬 디스크에 남습니다.
    en: A file reaches the volume only where that is mounted at the time. Otherwise it lands on the node's own disk.

storage-changes:
  - key: volume * unused
    ko: "`lvextend`는 볼륨만 늘립니다. XFS는 `-r`이나 `xfs_growfs`로, ext4는 `-r`이나 `resize2fs`로, GFS2는 `gfs2_grow`로 늘립니다."
    en: "`lvextend` grows only the volume. XFS needs `-r` or `xfs_growfs`, ext4 `-r` or `resize2fs`, and GFS2 `gfs2_grow`."

  - key: volume * disks
    has: .+
    wants: .+
    ko: 디스크는 `vgextend`부터 `vgreduce`까지 볼륨 그룹에 속합니다. `pvmove`는 디스크를 비울 뿐입니다.
    en: A disk belongs to a volume group from `vgextend` until `vgreduce`. `pvmove` only empties it.

gfs2:
  - key: volume * journals
    ko: GFS2를 마운트하는 노드마다 저널이 필요합니다. `mkfs.gfs2 -j`는 전체 개수이고 `gfs2_jadd -j`는 추가할 개수입니다.
    en: Each node that mounts a GFS2 needs a journal. `mkfs.gfs2 -j` sets their number, and `gfs2_jadd -j` adds that many.

  - key: volume * locktable
    ko: GFS2는 마운트 옵션으로 바꾸지 않는 한 잠금 테이블(`클러스터:이름`)에 적힌 클러스터에서만 마운트됩니다.
    en: Unless a mount option overrides it, a GFS2 mounts only in the cluster that its lock table, `CLUSTER:NAME`, names.

  - key: volume * shared|setting lvm global/use_lvmlockd
    ko: 볼륨 그룹을 여러 노드가 함께 쓰려면 `--shared`로 만들거나 `--lock-type`으로 전환하고, 노드마다 `use_lvmlockd = 1`을 설정해야 합니다.
    en: To share a volume group, create it with `--shared` or convert it with `--lock-type`. Each node needs `use_lvmlockd = 1`.

  - key: parameter activation_mode
    ko: 볼륨은 `activation_mode=shared`일 때만 여러 노드에서 활성화됩니다. 기본값은 `exclusive`입니다.
    en: A volume is active on several nodes only with `activation_mode=shared`. The default is `exclusive`.

  - key: parameter (args|allow_stonith_disabled)|file /etc/dlm**
    agent: "|controld"
    ko: DLM이 펜싱을 기다리지 않으면 아직 쓰고 있을지 모르는 노드의 잠금을 다른 노드에 넘겨줍니다.
    en: Unless it waits for fencing, the DLM hands out the locks of a node that may still be writing.

drbd:
  - key: setting drbd */address
    ko: "`on` 섹션마다 그 호스트의 이름, 주소, 포트를 적으며, 두 노드에 같은 내용이 있어야 합니다."
    en: Each `on` section has that host's name, own address and port, and both nodes need the same sections.

  - key: setting drbd */(disk|device)
    ko: "`disk`는 로컬 스토리지이고 `device`는 그 위의 미러입니다. `device`에 쓴 내용만 복제됩니다."
    en: "`disk` is the local storage and `device` the mirror above it. Only writes to `device` are replicated."

  - key: setting drbd */protocol
    ko: 프로토콜 C만 두 디스크에 기록된 뒤에 쓰기를 완료합니다. A나 B에서는 완료된 쓰기를 잃을 수 있습니다.
    en: Only protocol C confirms a write after both disks have it. With A or B, confirmed writes can be lost.

  - key: drbd * role
    ko: DRBD 리소스는 두 노드에서 모두 올려야 하며, Primary인 노드에서만 쓸 수 있습니다.
    en: A DRBD resource must be up on both nodes, and can be written only where it is Primary.

  - key: drbd * disk
    ko: DRBD는 `--force`가 없으면 `UpToDate` 데이터가 있어야 승격합니다. 새 미러에는 한쪽을 원본으로 지정하기 전까지 그런 데이터가 없습니다.
    en: Without `--force`, DRBD promotes only with `UpToDate` data. A new mirror has none until one side is declared the source.

  - key: parameter drbd_resource
    ko: "`drbd_resource`는 파일이나 장치의 이름이 아니라 DRBD 설정에서 `resource` 뒤에 적은 이름입니다."
    en: "`drbd_resource` is the name after `resource` in DRBD's configuration, not that of its file or device."

drbd-cluster:
  - key: drbd * connection
    has: StandAlone
    ko: "`StandAlone` 상태에서는 스스로 다시 연결하지 않습니다. 스플릿 브레인 뒤에는 한쪽이 `--discard-my-data`로 연결해야 합니다."
    en: A `StandAlone` side never reconnects by itself. After a split brain, one side must connect with `--discard-my-data`.

  - key: drbd * connection
    ko: DRBD는 양쪽 모두 연결을 시도하고 복제 포트로 통신할 수 있을 때만 복제합니다.
    en: DRBD replicates only while both sides are told to connect, and can communicate over its port.

  - key: setting drbd */(fencing|fence-peer)
    ko: Pacemaker는 복제 링크의 단절을 모릅니다. DRBD의 `fencing` 정책과 `fence-peer` 핸들러가 함께 있어야 뒤처진 쪽의 승격을 막습니다.
    en: Pacemaker doesn't see a broken replication link. DRBD's `fencing` policy and `fence-peer` handler together keep the stale side from promotion.

  - key: setting drbd */(unfence-peer|after-resync-target)
    ko: "`fence-peer` 핸들러가 만든 제약 조건은 재동기화 뒤에 unfence 핸들러가 지울 때까지 남습니다."
    en: The `fence-peer` handler's constraint stays until an unfence handler removes it after the resync.

  - key: setting drbd */after-sb-*
    ko: "`after-sb` 정책은 스플릿 브레인을 막지 못하고, 생긴 뒤에 동작합니다. `discard-least-changes` 같은 일부 정책은 묻지 않고 쓰기를 버립니다."
    en: An `after-sb` policy doesn't prevent a split brain, but acts afterwards. Some, such as `discard-least-changes`, drop writes without asking.

  - key: setting drbd */allow-two-primaries
    ko: "`allow-two-primaries`를 켜면 두 노드가 동시에 쓸 수 있어 일반 파일 시스템이 손상됩니다."
    en: With `allow-two-primaries`, both nodes may write at once, which corrupts an ordinary file system.

  - command: drbdadm .*(discard-my-data|invalidate\b(?!-)).*
    error: ""
    ko: 데이터를 버리는 명령을 입력한 노드가 자신의 변경을 잃고 상대의 데이터를 받습니다.
    en: The node on which you discard loses its own changes, and gets the other's data.

ha-target:
  - key: parameter (iqn|target_iqn)
    ko: 논리 장치는 `iqn`이 자신의 `target_iqn`과 같은 타깃에 연결되며, 이니시에이터도 그 이름에 로그인합니다.
    en: A logical unit joins the target whose `iqn` equals its `target_iqn`, and initiators log in to that name.

  - key: parameter allowed_initiators
    ko: "`allowed_initiators`에 있는 이름만 로그인할 수 있습니다. 이 파라미터가 없으면 누구나 로그인합니다."
    en: Only the names in `allowed_initiators` may log in. Without the parameter, anyone may.

  - key: parameter portals
    ko: 타깃은 `portals`의 주소에서 수신하며, 타깃을 따라 다른 노드로 옮겨지는 주소는 가상 IP뿐입니다.
    en: A target listens at its `portals`, and only the virtual IP follows it to another node.

  - key: parameter (lun|path)
    agent: iSCSILogicalUnit
    ko: 논리 장치는 `path`의 장치를 `lun` 번호로 제공합니다. 두 노드에서 그 장치의 데이터가 같아야 합니다.
    en: A logical unit offers the device in `path` under the number `lun`. Both nodes need the same data there.

  - key: agent|parameter (action|ip|portno|protocol)
    agent: portblock
    ko: "`portblock` 하나가 서비스가 시작되는 동안 클라이언트를 막고, 주소와 포트가 같은 두 번째 리소스가 이를 풉니다."
    en: One `portblock` holds clients back while the service starts, and a second, for the same address and port, unblocks them.
