/** What is said about each kind of mistake. The page lists these without loading the code that recognises them. */
export const KINDS = {
  'repository-name': {
    title: { ko: '저장소 이름', en: 'A repository’s name' },
    why: {
      ko: 'CentOS Stream 9에는 이 이름의 저장소가 없습니다. 클러스터 패키지는 `highavailability`와 `resilientstorage`에, 개발용 패키지는 `crb`에 있습니다.',
      en: 'CentOS Stream 9 has no repository of this name. Cluster packages are in `highavailability` and `resilientstorage`, and development packages in `crb`.',
    },
  },
  'repository-disabled': {
    title: { ko: '꺼져 있는 저장소', en: 'A disabled repository' },
    why: {
      ko: '이 패키지는 기본으로 꺼져 있는 저장소에 있으므로 `--enablerepo`가 필요합니다. 패키지를 하나라도 찾지 못하면 dnf는 아무것도 설치하지 않습니다.',
      en: 'The package is in a repository that is disabled by default, so dnf needs `--enablerepo`. If one package is missing, it installs none.',
    },
  },
  'not-installed-yet': {
    title: { ko: '설치하기 전에 시작한 서비스', en: 'A service before its package' },
    why: {
      ko: '이 머신에는 그 유닛을 제공하는 패키지가 아직 없습니다. 먼저 설치합니다.',
      en: 'The package with that unit isn’t on this machine yet. Install it first.',
    },
  },
  'build-dependencies': {
    title: { ko: '빌드에 필요한 패키지', en: 'Packages for a build' },
    why: {
      ko: 'pip는 libvirt-python을 소스에서 빌드합니다. libvirt-devel, python3-devel, gcc를 먼저 설치해야 합니다.',
      en: 'pip builds libvirt-python from source. That needs libvirt-devel, python3-devel and gcc.',
    },
  },
  'old-pcs': {
    title: { ko: 'pcs 0.9의 문법', en: 'Syntax of pcs 0.9' },
    why: {
      ko: 'CentOS 7의 pcs 0.9와 Pacemaker 1.1에서 쓰던 문법으로, 이후 버전에서 제거되었습니다.',
      en: 'This syntax is from pcs 0.9 and Pacemaker 1.1, as in CentOS 7, and has since been removed.',
    },
  },
  'start-stop': {
    title: { ko: '리소스의 시작과 중지', en: 'Starting and stopping a resource' },
    why: {
      ko: '`pcs resource`에는 `start`와 `stop`이 없습니다. `enable`이나 `disable`로 원하는 상태를 정하면 클러스터가 시작하거나 중지합니다.',
      en: '`pcs resource` has no `start` or `stop`. You set the wanted state with `enable` or `disable`, and the cluster acts on it.',
    },
  },
  'ticket-list': {
    title: { ko: '티켓 목록', en: 'Listing tickets' },
    why: {
      ko: '`pcs booth ticket`에는 목록을 보는 명령이 없습니다. Booth가 실행 중이면 `pcs booth status`나 `booth list`로 봅니다.',
      en: '`pcs booth ticket` has no command that lists tickets. Once Booth runs, use `pcs booth status` or `booth list`.',
    },
  },
  'ticket-rule': {
    title: { ko: '규칙에 쓴 티켓', en: 'A ticket in a rule' },
    why: {
      ko: '위치 규칙으로는 티켓을 검사할 수 없습니다. 두 사이트 모두에 `pcs constraint ticket add`가 필요하며, 없으면 양쪽이 서비스를 시작합니다.',
      en: 'A location rule can’t test a ticket. Each site needs `pcs constraint ticket add`, or both start the service.',
    },
  },
  'colocation-with': {
    title: { ko: 'with가 빠진 제약 조건', en: 'A colocation without “with”' },
    why: {
      ko: '`colocation add`의 두 리소스 사이에는 `with`가 필요합니다. 앞의 리소스가 뒤의 리소스를 따라갑니다.',
      en: '`colocation add` needs `with` between its two resources. The first follows the second.',
    },
  },
  'operation-order': {
    title: { ko: 'op의 위치', en: 'Where “op” goes' },
    why: {
      ko: '`group`이나 `clone` 뒤의 내용은 그 그룹이나 클론의 설정입니다. 리소스의 `op`는 그 앞에 적습니다.',
      en: 'What follows `group` or `clone` belongs to that group or clone. The resource’s `op` must come before it.',
    },
  },
  'piped-alternatives': {
    title: { ko: '둘 중 하나를 뜻하는 세로줄', en: 'A bar that means “or”' },
    why: {
      ko: '사용법에 나오는 `|` 기호는 둘 중 하나를 고르라는 뜻이지만, 셸은 파이프로 해석합니다. 하위 명령을 하나만 입력합니다.',
      en: 'In a synopsis, `|` separates alternatives, but the shell takes it for a pipe. Type only one of the subcommands.',
    },
  },
  'pcs-command': {
    title: { ko: '없는 pcs 명령', en: 'No such pcs command' },
    why: {
      ko: '하위 명령의 철자가 틀렸거나 다른 명령 아래에 있습니다. 예를 들어 노드의 추가와 제거는 `pcs cluster node` 아래에 있습니다. 필요한 인자는 `--help`로 확인합니다.',
      en: 'The subcommand is misspelled, or belongs under another command. For example, nodes are added and removed under `pcs cluster node`. `--help` lists the arguments.',
    },
  },
  'program-name': {
    title: { ko: '프로그램 이름', en: 'A program’s name' },
    why: {
      ko: '이 이름의 프로그램은 없고, 이름이 거의 같은 프로그램이 설치되어 있습니다. 예를 들어 `corosync-cfgtool`과 `dlm_tool`은 끝에 s가 없습니다.',
      en: 'There is no such program, but one with nearly this name is installed. For example, `corosync-cfgtool` and `dlm_tool` have no final s.',
    },
  },
  'short-node-name': {
    title: { ko: '짧은 노드 이름', en: 'A short node name' },
    why: {
      ko: '노드는 인증하고 클러스터를 구성할 때 쓴 이름 그대로 적어야 합니다. `/etc/hosts`의 별칭은 쓸 수 없습니다.',
      en: 'A node must be named exactly as it was when you authenticated it and set up the cluster. An alias from `/etc/hosts` won’t do.',
    },
  },
  'node-exists': {
    title: { ko: '이미 멤버인 노드', en: 'A node that is already a member' },
    why: {
      ko: '이 노드는 이미 클러스터에 있습니다. `pcs cluster node add`에는 새 노드의 이름을 적습니다.',
      en: 'This node is already in the cluster. `pcs cluster node add` takes the name of the new node.',
    },
  },
  'resource-name': {
    title: { ko: '없는 리소스 ID', en: 'No such resource' },
    why: {
      ko: '이 ID의 리소스는 없습니다. 만들 때 쓴 ID를 대소문자까지 그대로 적어야 합니다.',
      en: 'No resource has this id. Write it exactly as you did when you created the resource, in the same case.',
    },
  },
  'duplicate-id': {
    title: { ko: '두 번 쓴 ID', en: 'An id that is used twice' },
    why: {
      ko: '설정이 다른 리소스가 이미 이 ID를 쓰고 있습니다. ID는 그룹이 달라도 겹칠 수 없습니다. 다른 ID를 쓰거나, 두 명령이 서로 대안이라면 하나만 입력합니다.',
      en: 'A resource with other settings already has this id. Ids must be unique, even across groups. Choose another or, if the two lines are alternatives, type only one.',
    },
  },
  'parameter-name': {
    title: { ko: '없는 파라미터', en: 'No such parameter' },
    why: {
      ko: '이 에이전트에는 이 파라미터가 없습니다. 빼거나, 에이전트의 설명에서 맞는 이름을 찾습니다. `--force`로 넣어도 효과가 없습니다.',
      en: 'The agent has no such parameter. Leave it out, or look up the right name in the agent’s description. Adding it with `--force` has no effect.',
    },
  },
  'role-name': {
    title: { ko: '역할 이름', en: 'A role’s name' },
    why: {
      ko: '승격 가능한 클론의 역할은 `Promoted`와 `Unpromoted`입니다. `promote`는 역할이 아니라 동작입니다.',
      en: 'The roles of a promotable clone are `Promoted` and `Unpromoted`. `promote` is an action, not a role.',
    },
  },
  'drbd-one-lun': {
    title: { ko: '한 LUN에 둔 DRBD의 두 사본', en: 'Both DRBD copies on one LUN' },
    why: {
      ko: '이 볼륨은 두 노드가 함께 보는 LUN에 있습니다. 양쪽이 이것을 DRBD에 쓰면 둘 다 UpToDate로 표시되어도 디스크는 하나뿐입니다. 노드마다 자기만 쓰는 디스크를 줍니다. `lsblk -o NAME,WWN`으로 비교할 수 있습니다.',
      en: 'This volume is on a LUN that both nodes see. If both use it for DRBD, they may report UpToDate, but there is only one disk. Give each node a disk of its own. Compare them with `lsblk -o NAME,WWN`.',
    },
  },
  'drbd-unconfigured': {
    title: { ko: '설정 전에 시작한 DRBD', en: 'DRBD before its configuration' },
    why: {
      ko: '정의된 리소스가 없으면 drbd.service는 실패합니다. `.res` 파일과 메타데이터를 먼저 만듭니다. Pacemaker가 DRBD를 관리할 때는 이 서비스를 켜 두지 않습니다.',
      en: 'drbd.service fails while no resource is defined. Write the `.res` file and create the metadata first. If Pacemaker is to manage DRBD, disable this service.',
    },
  },
  'drbd-mesh': {
    title: { ko: '호스트가 셋 이상인 DRBD', en: 'DRBD on more than two hosts' },
    why: {
      ko: '`on` 섹션이 셋 이상이면 각각에 `node-id`가, 리소스에 `connection-mesh { hosts …; }`가 필요합니다. 또는 호스트를 둘만 남깁니다.',
      en: 'With more than two `on` sections, each needs a `node-id`, and the resource needs `connection-mesh { hosts …; }`. Or keep only two hosts.',
    },
  },
  'drbd-conflict': {
    title: { ko: '겹치는 DRBD 포트나 장치', en: 'A DRBD port or device that is used twice' },
    why: {
      ko: 'DRBD 리소스마다 포트, 디스크, `/dev/drbdN` 번호가 달라야 합니다. 모든 노드에서 새 `.res` 파일을 고칩니다.',
      en: 'Each DRBD resource needs its own port, disk and `/dev/drbdN`. Change the new `.res` file on every node.',
    },
  },
  'drbd-no-disk': {
    title: { ko: '없는 DRBD 디스크', en: 'A missing disk below DRBD' },
    why: {
      ko: '`.res` 파일의 `disk`가 이 노드에 없습니다. DRBD는 이 장치를 만들지 않습니다. 노드마다 볼륨을 만들어 활성화하거나 경로를 고칩니다.',
      en: 'The `disk` of the `.res` file doesn’t exist on this node, and DRBD doesn’t create it. Create and activate the volume on each node, or correct the path.',
    },
  },
  'drbd-already-up': {
    title: { ko: '이미 실행 중인 DRBD 리소스', en: 'A DRBD resource that is already up' },
    why: {
      ko: '이 노드에서는 이 리소스가 이미 실행 중입니다. 리소스 이름과 노드를 확인합니다. 바뀐 설정은 `drbdadm adjust`로 적용합니다.',
      en: 'This resource is already up on this node. Check the resource’s name and the node. To apply a changed configuration, use `drbdadm adjust`.',
    },
  },
  'drbd-resource-name': {
    title: { ko: 'DRBD 리소스 이름', en: 'A DRBD resource’s name' },
    why: {
      ko: '이 머신의 `.res` 파일에는 그 이름의 리소스가 없습니다. 이름은 파일 안의 `resource` 줄이 정합니다.',
      en: 'No `.res` file on this machine defines that resource. The name comes from the file’s `resource` line.',
    },
  },
  'drbd-no-metadata': {
    title: { ko: '없는 DRBD 메타데이터', en: 'Missing DRBD metadata' },
    why: {
      ko: '메타데이터는 복제되지 않습니다. `drbdadm up` 전에 노드마다 `create-md`를 실행해야 합니다.',
      en: 'Metadata isn’t replicated. Each node needs its own `create-md` before `drbdadm up`.',
    },
  },
  'drbd-second-primary': {
    title: { ko: '두 번째 DRBD Primary', en: 'A second DRBD primary' },
    why: {
      ko: '다른 노드가 이 장치의 Primary이고, 한 번에 한 노드만 쓸 수 있습니다. 의도한 장치가 맞다면 그 노드에서 마운트를 해제하고 `drbdadm secondary`를 먼저 실행합니다.',
      en: 'Another node is primary for this device, and only one can use it at a time. If it is the device that you meant, first unmount it there and run `drbdadm secondary`.',
    },
  },
  'drbd-device': {
    title: { ko: 'DRBD 장치 번호', en: 'A DRBD device’s number' },
    why: {
      ko: '이 장치를 정의한 `.res` 파일이 없습니다. 번호는 리소스 이름이 아니라 `device` 줄이 정합니다.',
      en: 'No `.res` file defines this device. The number comes from the `device` line, not from the resource’s name.',
    },
  },
  'drbd-not-promotable': {
    title: { ko: '클론보다 먼저 만든 DRBD', en: 'DRBD created before its clone exists' },
    why: {
      ko: '이 에이전트는 `notify=true`인 승격 가능 클론에서만 동작하므로 지금은 모든 노드에서 실패합니다. `pcs resource promotable` 명령으로 클론을 만든 뒤 `pcs resource cleanup` 명령을 실행합니다.',
      en: 'This agent works only in a promotable clone with `notify=true`, so it fails on every node for now. Make the clone with `pcs resource promotable`, and then run `pcs resource cleanup`.',
    },
  },
  'drbd-unmanaged': {
    title: { ko: '클러스터가 관리하지 않는 DRBD', en: 'DRBD that the cluster doesn’t manage' },
    why: {
      ko: '이 장치를 승격하는 리소스가 없어서, 클러스터는 어느 노드에서 마운트할 수 있는지 모릅니다. 장치 번호가 맞다면 `ocf:linbit:drbd`의 승격 가능한 클론을 만들고, 제약 조건으로 승격된 노드에서 승격 뒤에 마운트하게 합니다.',
      en: 'No resource promotes this device, so the cluster doesn’t know where it can be mounted. If the device’s number is right, add a promotable `ocf:linbit:drbd`, and colocate and order the file system with its promotion.',
    },
  },
  'lvm-arguments': {
    title: { ko: '볼륨 그룹 자리에 쓴 장치', en: 'A device in place of a volume group' },
    why: {
      ko: '`vgcreate`에는 그룹 이름을 먼저, 장치를 나중에 적습니다. `vgchange`에는 `vgs`에 나오는 그룹 이름만 적습니다.',
      en: '`vgcreate` takes the group’s name first and then the devices. `vgchange` takes only names of groups, as `vgs` lists them.',
    },
  },
  'volume-name': {
    title: { ko: '이름이 빠진 논리 볼륨', en: 'A logical volume without its name' },
    why: {
      ko: '`-n` 바로 뒤에 논리 볼륨의 이름을, 맨 끝에 볼륨 그룹을 적습니다: `lvcreate -n NAME -l 100%FREE GROUP`.',
      en: 'The volume’s name follows `-n`, and the volume group comes last: `lvcreate -n NAME -l 100%FREE GROUP`.',
    },
  },
  'lock-start': {
    title: { ko: '볼륨 그룹의 잠금 시작', en: 'Starting a volume group’s locks' },
    why: {
      ko: '`--lock-start`는 `vgchange`의 옵션입니다. 공유 볼륨 그룹을 쓸 노드마다 실행합니다.',
      en: '`--lock-start` is an option of `vgchange`. Run it on each node that uses the shared volume group.',
    },
  },
  'no-lock-manager': {
    title: { ko: '잠금 관리자 없는 공유 볼륨 그룹', en: 'A shared volume group without locking' },
    why: {
      ko: '`--shared`를 쓰려면 lvm.conf에 `use_lvmlockd = 1`이 있고 dlm과 lvmlockd가 이미 실행 중이어야 합니다. XFS처럼 한 노드만 마운트한다면 `--shared`와 `--locktype`을 빼고 `use_lvmlockd = 0`으로 둔 채 시스템 ID를 씁니다.',
      en: '`--shared` needs `use_lvmlockd = 1` in lvm.conf, and dlm and lvmlockd already running. If only one node mounts the volume, as with XFS, leave out `--shared` and `--locktype`, keep `use_lvmlockd = 0`, and use a system ID.',
    },
  },
  'exclusive-lock': {
    title: { ko: '한 노드가 독점한 공유 볼륨', en: 'A shared volume that one node has locked' },
    why: {
      ko: '`lvcreate`와 `-ay` 옵션은 볼륨을 배타적으로 활성화하므로 한 노드만 쓸 수 있습니다. GFS2에 쓸 볼륨이라면 그 노드에서 비활성화한 뒤 `-asy` 옵션으로 활성화합니다.',
      en: '`lvcreate` and `-ay` activate a volume exclusively, for one node only. If it is for GFS2, deactivate it on that node, and activate it with `-asy`.',
    },
  },
  'volume-too-large': {
    title: { ko: '너무 큰 볼륨', en: 'A volume that is too large' },
    why: {
      ko: '볼륨 그룹에 그만한 공간이 없습니다. 남은 공간은 `vgs`로 확인하고, 모두 쓰려면 `-l 100%FREE`를 적습니다.',
      en: 'The volume group doesn’t have that much space. `vgs` shows what is free, and `-l 100%FREE` takes all of it.',
    },
  },
  'mounted-twice': {
    title: { ko: '두 번 마운트하는 볼륨', en: 'A volume that is mounted twice' },
    why: {
      ko: '두 리소스가 같은 장치를 마운트하는데, 둘을 한 노드에 묶는 설정이 없습니다. 서로 다른 노드에 배치되면 시작에 실패하거나 파일 시스템이 손상됩니다. 볼륨을 따로 만들거나 한 그룹에 넣습니다.',
      en: 'Two resources mount the same device, and nothing keeps them on one node. On different nodes, one fails to start or the file system is corrupted. Give each its own volume, or put them in one group.',
    },
  },
  'shared-activation': {
    title: { ko: '로컬 파일 시스템의 공유 활성화', en: 'Shared activation below a local file system' },
    why: {
      ko: '`activation_mode=shared`는 여러 노드가 동시에 볼륨에 쓰도록 허용합니다. GFS2와 달리 XFS와 ext4는 그러면 손상되므로 `exclusive`를 씁니다.',
      en: '`activation_mode=shared` lets several nodes write to the volume at once. Unlike GFS2, XFS and ext4 are corrupted by that, so use `exclusive`.',
    },
  },
  'no-activation': {
    title: { ko: '활성화 리소스가 없는 볼륨', en: 'A volume that no resource activates' },
    why: {
      ko: '이 논리 볼륨을 활성화하는 리소스가 없어서, 이미 활성화된 노드에서만 마운트됩니다. 파일 시스템 앞에 `LVM-activate`를 넣습니다.',
      en: 'No resource activates this logical volume, so it can be mounted only where it is already active. Put `LVM-activate` before the file system.',
    },
  },
  'hidden-directory': {
    title: { ko: '마운트에 가려진 디렉터리', en: 'A directory that a mount hides' },
    why: {
      ko: '내보낼 디렉터리가 볼륨에는 없습니다. 마운트 전에 만든 디렉터리는 로컬 디스크에 남아 가려집니다. 볼륨이 마운트된 노드에서 다시 만들고 `pcs resource cleanup`을 실행합니다.',
      en: 'The exported directory isn’t on the volume. One that is created before the mount stays on the local disk, hidden. Create it again where the volume is mounted, and run `pcs resource cleanup`.',
    },
  },
  'export-outside-group': {
    title: { ko: '그룹 밖에 만든 공유', en: 'An export outside its group' },
    why: {
      ko: '`--group` 옵션이나 제약 조건이 없으면 이 공유는 볼륨이 없는 노드에서 시작해 그 노드의 로컬 디렉터리를 내보낼 수 있습니다.',
      en: 'Without `--group` or constraints, this export can start on a node that lacks the volume, and offer that node’s local directory.',
    },
  },
  'address-before-export': {
    title: { ko: '공유보다 먼저 시작하는 가상 IP', en: 'A virtual IP before its export' },
    why: {
      ko: '그룹은 나열된 순서로 시작하고 역순으로 중지합니다. 페일오버 중에 주소는 있는데 공유가 없으면 클라이언트가 기다리지 않고 `Stale file handle` 오류를 받습니다. 가상 IP를 모든 공유 뒤에 둡니다.',
      en: 'A group starts in its order, and stops in reverse. While a failover has the address up without the export, clients get `Stale file handle` instead of waiting. Put the virtual IP after all exports.',
    },
  },
  'java-home': {
    title: { ko: 'Java의 디렉터리', en: 'Java’s directory' },
    why: {
      ko: '`java_home`은 `bin/java`가 들어 있는 디렉터리여야 합니다. pcs는 검사하지 않지만 Tomcat이 시작되지 않습니다.',
      en: '`java_home` must be the directory that holds `bin/java`. pcs doesn’t check it, but Tomcat won’t start.',
    },
  },
  'colocation-loop': {
    title: { ko: '그룹과 방향이 반대인 제약 조건', en: 'A colocation against its group' },
    why: {
      ko: '그룹에서는 뒤의 리소스가 앞의 리소스를 따라가는데, 이 제약 조건은 그 반대입니다. 서로 의존하게 되어 그룹이 시작되지 않을 수 있습니다. 그룹만으로 충분합니다.',
      en: 'In a group, each member follows the one before it, and this constraint says the opposite. The loop can keep the group from starting. The group alone is enough.',
    },
  },
  'lifetime-months': {
    title: { ko: '분이 아니라 개월', en: 'Months, not minutes' },
    why: {
      ko: '`lifetime`은 ISO 8601 기간이므로 `1M`은 한 달입니다. 1분은 `PT1M`입니다.',
      en: '`lifetime` is an ISO 8601 duration, so `1M` is a month. A minute is `PT1M`.',
    },
  },
  'foreign-subnet': {
    title: { ko: '서브넷 밖의 주소', en: 'An address outside the subnets' },
    why: {
      ko: '이 주소의 서브넷에 연결된 인터페이스가 없어서 가상 IP로 쓸 수 없습니다. `ip -br address`에 나오는 서브넷에서 빈 주소를 고릅니다.',
      en: 'No interface is on this address’s subnet, so it can’t serve as a virtual IP. Choose a free address on a subnet that `ip -br address` shows.',
    },
  },
  'both-sites': {
    title: { ko: '두 사이트에서 실행되는 서비스', en: 'A service at both sites' },
    why: {
      ko: '다른 클러스터가 이미 이 주소를 쓰고 있는데, 이 클러스터의 시작을 막는 설정이 없습니다. `pcs dr`은 상태만 보여 줍니다. 서비스를 그룹으로 묶고, 전환하거나 티켓 제약 조건을 넣을 때까지 그 그룹을 비활성화해 둡니다.',
      en: 'Another cluster already runs this address, and nothing holds this one back. `pcs dr` only shows status. Group the service, and keep the group disabled until you switch sites, or until it has a ticket constraint.',
    },
  },
  'bind-address': {
    title: { ko: '가상 IP와 다른 bind-address', en: 'A bind-address that isn’t the virtual IP' },
    why: {
      ko: 'MariaDB가 자기 그룹의 가상 IP가 아닌 주소에서 대기하도록 설정되어 있습니다. 그래서 가상 IP로는 접속할 수 없습니다. 모든 노드에서 `bind-address`를 고칩니다.',
      en: 'MariaDB is set to listen on an address other than its group’s virtual IP. Clients can’t reach it at the virtual IP. Correct `bind-address` on every node.',
    },
  },
  'own-source': {
    title: { ko: '자기 자신을 허용하는 규칙', en: 'A rule that admits the node itself' },
    why: {
      ko: '`source address`가 이 노드 자신의 주소이므로 이 규칙으로는 다른 노드가 접속하지 못합니다. 상대 노드의 주소를 적습니다.',
      en: '`source address` is this node’s own address, so the rule admits no other node. Name the peer’s address.',
    },
  },
  'no-safeguards': {
    title: { ko: '펜싱도 쿼럼도 없는 클러스터', en: 'Neither fencing nor quorum' },
    why: {
      ko: '펜싱을 끄고 쿼럼도 무시하면, 링크가 끊겼을 때 양쪽이 모두 서비스를 시작합니다. 2노드 클러스터에는 pcs가 설정하는 `two_node`와 펜싱을 함께 씁니다.',
      en: 'With fencing off and quorum ignored, a cut link makes both sides start the services. A two-node cluster needs `two_node`, which pcs sets, together with fencing.',
    },
  },
  'cluster-running': {
    title: { ko: '실행 중에 바꾸는 쿼럼 옵션', en: 'Quorum options of a running cluster' },
    why: {
      ko: '쿼럼 옵션은 클러스터 전체를 중지해야 바꿀 수 있습니다. 그동안 서비스가 멈춥니다.',
      en: 'Quorum options can be changed only while the whole cluster is stopped. The services are down meanwhile.',
    },
  },
  'quorum-provider': {
    title: { ko: '쿼럼 제공자의 이름', en: 'The quorum provider’s name' },
    why: {
      ko: '이 이름은 대소문자까지 정확해야 합니다. 다른 이름이면 Corosync가 다음번에 시작하지 못합니다.',
      en: 'The name must be exact, in lower case. With any other, Corosync fails at its next start.',
    },
  },
  'two-node-tie-breaker': {
    title: { ko: '함께 쓸 수 없는 쿼럼 옵션', en: 'Quorum options that conflict' },
    why: {
      ko: '둘 다 설정하면 Corosync가 `two_node` 설정을 무시하므로 정해진 한 노드만 혼자서 쿼럼을 유지합니다. 노드가 두 대라면 `two_node` 설정만 남기고 펜싱을 구성합니다.',
      en: 'With both, Corosync ignores `two_node`, so only one chosen node keeps quorum alone. For two nodes, keep only `two_node`, and set up fencing.',
    },
  },
  'qdevice-not-set-up': {
    title: { ko: '설정 전의 쿼럼 장치', en: 'A quorum device before its setup' },
    why: {
      ko: '이 머신에는 쿼럼 장치가 설정되어 있지 않습니다. `pcs qdevice status`는 `pcs qdevice setup`을 마친 머신에서 실행합니다.',
      en: 'No quorum device has been set up on this machine. `pcs qdevice status` works after `pcs qdevice setup`, on the same machine.',
    },
  },
  'second-qdevice': {
    title: { ko: '두 번째 쿼럼 장치', en: 'A second quorum device' },
    why: {
      ko: '쿼럼 장치는 클러스터에 하나만 둘 수 있습니다. 바꾸려면 `pcs quorum device remove`로 먼저 제거합니다.',
      en: 'A cluster can have only one quorum device. To replace it, run `pcs quorum device remove` first.',
    },
  },
  'qdevice-on-member': {
    title: { ko: '멤버에 둔 쿼럼 장치', en: 'A quorum device on a member' },
    why: {
      ko: '이 노드가 멈추면 노드의 표와 쿼럼 장치의 표를 함께 잃습니다. 쿼럼 장치는 클러스터 밖의 머신에 둡니다.',
      en: 'If this node fails, the cluster loses both its vote and the device’s. A quorum device belongs on a machine outside the cluster.',
    },
  },
  'booth-on-member': {
    title: { ko: '멤버에서 서비스로 실행한 Booth', en: 'Booth’s service on a member' },
    why: {
      ko: '`pcs booth start`와 `enable`은 클러스터 밖의 중재자용이며, 클러스터 노드에서는 Pacemaker를 중지합니다. 사이트든 중재자든 클러스터에서는 Booth 설정에 가상 IP를 적고 `pcs booth create ip ADDRESS` 명령을 씁니다.',
      en: '`pcs booth start` and `enable` are for an arbitrator outside any cluster. On a node, that service stops Pacemaker. A cluster, whether site or arbitrator, needs a virtual IP in Booth’s configuration, and `pcs booth create ip ADDRESS`.',
    },
  },
  'login-shell': {
    title: { ko: '없는 로그인 셸', en: 'A login shell that doesn’t exist' },
    why: {
      ko: '이 경로에는 셸이 없습니다. 계정은 만들어지지만 로그인과 `su`가 실패합니다.',
      en: 'There is no shell at this path. The account exists, but logins and `su` fail.',
    },
  },
  'token-for-root': {
    title: { ko: 'root로 실행한 local-auth', en: 'local-auth as root' },
    why: {
      ko: '`pcs client local-auth`의 토큰은 명령을 실행한 계정에 저장됩니다. root에게는 필요 없습니다. `su - 사용자`로 전환한 뒤 실행합니다.',
      en: '`pcs client local-auth` saves the token for whoever runs it, and root needs none. Run it after `su - USER`.',
    },
  },
  'daemon-forks': {
    title: { ko: '백그라운드로 가는 데몬', en: 'A daemon that goes into the background' },
    why: {
      ko: '`--foreground`가 없으면 vbmcd는 백그라운드로 가고, systemd는 서비스가 끝난 것으로 봅니다.',
      en: 'Without `--foreground`, vbmcd goes into the background, and systemd takes the service to have ended.',
    },
  },
  'bmc-in-guest': {
    title: { ko: '노드 안의 BMC', en: 'A BMC inside its node' },
    why: {
      ko: 'VirtualBMC에는 libvirt의 실제 가상 머신이 필요합니다. 또 노드 안의 BMC는 노드와 함께 멈추므로 펜싱에 쓸 수 없습니다. 하이퍼바이저에서 가상 머신의 이름으로 실행합니다.',
      en: 'VirtualBMC needs a real libvirt domain. A BMC inside a node also dies with that node, so it can’t fence it. Run it on the hypervisor, with the virtual machine’s name.',
    },
  },
  'unfinished-loop': {
    title: { ko: '끝나지 않은 반복문', en: 'An unfinished loop' },
    why: {
      ko: '반복문에 `done`이 없어서 셸이 입력을 더 기다렸습니다. 아무것도 실행되지 않았습니다.',
      en: 'The loop has no `done`, so the shell waited for more input. Nothing was run.',
    },
  },
  'local-loop': {
    title: { ko: '한 노드에서만 도는 반복문', en: 'A loop that stays on one node' },
    why: {
      ko: '반복문의 이 부분은 매번 이 머신에서만 실행됩니다. 다른 노드에서 실행하려면 `&&` 뒤의 명령까지 따옴표로 묶어 `ssh`에 넘깁니다.',
      en: 'This part of the loop runs on this machine every time. To run it on the others, give it to `ssh` in quotes, including whatever follows `&&`.',
    },
  },
  'scp-targets': {
    title: { ko: '대상이 여럿인 scp', en: 'scp with several targets' },
    why: {
      ko: 'scp는 마지막 인자만 대상으로 보고 나머지는 원본으로 봅니다. 노드마다 한 번씩 복사합니다.',
      en: 'Only scp’s last argument is a target; the others are sources. Copy once for each node.',
    },
  },
  'partprobe-option': {
    title: { ko: 'partprobe의 옵션', en: 'An option of partprobe' },
    why: {
      ko: 'partprobe에는 이 옵션이 없어서 파티션 테이블을 다시 읽지 않았습니다. 디스크만 적으면 됩니다.',
      en: 'partprobe has no such option, so it didn’t reread the partition table. It needs only the disk.',
    },
  },
  'indented-setting': {
    title: { ko: '들여 쓴 줄을 놓치는 sed', en: 'sed misses an indented line' },
    why: {
      ko: '파일에서 이 설정은 들여 쓰여 있어서 `^`로 시작하는 이 패턴과 맞지 않습니다. sed는 아무것도 바꾸지 않아도 성공합니다.',
      en: 'The setting is indented in the file, so the pattern after `^` doesn’t match it. sed succeeds even when it changes nothing.',
    },
  },
  'inside-mount': {
    title: { ko: '사용 중인 디렉터리의 마운트 해제', en: 'Unmounting from inside' },
    why: {
      ko: '셸의 작업 디렉터리가 파일 시스템 안에 있으면 마운트를 해제할 수 없습니다. 먼저 `cd`로 나옵니다.',
      en: 'A file system can’t be unmounted while a shell’s working directory is inside it. Leave it with `cd` first.',
    },
  },
};

export type KindId = keyof typeof KINDS;
