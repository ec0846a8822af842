import type { Catalog } from '../../../text/translated';

const en = {
  fencingDisabled: () =>
    'While fencing is disabled, the cluster assumes that a silent node is off, so two nodes can write to the same data. Enable fencing before any resource uses shared storage.',
  quorumIgnored: () => 'With no-quorum-policy=ignore, each side of a split cluster tries to run the services.',
  acls: () =>
    'ACLs protect only the CIB. A member of haclient can still fence a node with stonith_admin, and can read every password in the parts of the CIB that its role may read.',
  twoNode: () =>
    'two_node also turns on wait_for_all. A node that boots alone has no quorum, and starts nothing until it has seen the other node.',
  lms: () =>
    'With lms, the quorum device has almost half of the votes. While it is unreachable, the loss of any one node stops the services.',
  sbdDiskName: (disks: string) =>
    `SBD uses ${disks}. Such a name can mean another disk after a reboot or on another node. Use a name under /dev/disk/by-id.`,
  fenceDiskName: (disks: string) =>
    `Storage fencing uses ${disks}. Such a name can mean another disk after a reboot or on another node, and a fenced node could then go on writing. Use a name under /dev/disk/by-id.`,
  writeBack: (luns: string) =>
    `A write-back cache is on for ${luns}. If the storage server loses power, writes that it has confirmed can be lost. Create a fileio backstore with write_back=false.`,
  unrotatedLog: (logs: string) =>
    `No rule in /etc/logrotate.d names ${logs}. Add one, or the log grows until the disk is full.`,
  selinuxPermissive: (machines: string) =>
    `SELinux on ${machines} only logs what it would deny. That removes far more protection than the one rule that was in the way. Correct the label or boolean instead.`,
  selinuxOffAtBoot: (machines: string) =>
    `/etc/selinux/config on ${machines} keeps SELinux from enforcing after every reboot. Set SELINUX=enforcing, and correct the label or boolean that was in the way.`,
  worldWritable: (paths: string) =>
    `The mode of ${paths} lets others write. Any user who can get there can change a script or a page, or forge a log. Give write access only to the account that needs it.`,
  writableLun: (paths: string) =>
    `The mode of ${paths} lets others write. Any user who can get there can change a LUN's data, whatever its ACLs allow. Give write access only to root.`,
  exposedKey: (paths: string) =>
    `Every user can read the key in ${paths}, and can then pose as this machine. Let only its owner read it.`,
  unjudgedPrivilege: (paths: string) =>
    `What is in ${paths} runs as root by itself, or lets others do so. Quorate can't tell whether that is harmless, so a pass doesn't vouch for it.`,
  addressTwice: (addresses: string) =>
    `${addresses} is still enabled in a cluster that is down. When that cluster returns, two machines hold the address. Disable the service there before it starts.`,
  firewallOff: (machines: string) =>
    `The firewall of ${machines} was stopped or disabled. Without one, every port is exposed. Keep it on, and open only the ports that are needed.`,
  fenceNetwork: (nodes: string) =>
    `Fencing ${nodes} needs the network that carries all of corosync's traffic. If that network fails, the nodes lose each other and the fence device at once. Reach the device over another network.`,
  unprotectedMirror: (resources: string) =>
    `DRBD has neither a fencing policy nor quorum for ${resources}. If replication is cut, an outdated copy can be promoted, which causes a split brain. Configure one of the two.`,
  sparePort: (ports: string) =>
    `The firewall’s rule for ${ports} opens a port on which nothing listens. Any program that listens there later can be reached from outside.`,
  lastFenceDevice: () =>
    'The last fence device was deleted, which leaves the cluster unable to fence. Set up and test the replacement first. Newer versions of pcs refuse this step.',
  oldPassword: (resources: string) =>
    `The password that was removed from ${resources} remains in older copies of the CIB and in the logs. If it must stay secret, change the password itself.`,
  discardedData: (resources: string) =>
    `This node gives up its copy of ${resources}, with every write that the peer lacks. Check which side has the right data, and back this one up first.`,
  rawWrite: (disks: string) =>
    `A direct write to ${disks} destroys what is there, for every machine that shares the disk. Check its name and contents with lsblk -f first.`,
  formatted: (devices: string) =>
    `Formatting destroys the data on ${devices}. Check first that nothing there is needed.`,
  fenceDeviceLost: (devices: string) =>
    `While ${devices} can't be used, a node that has no other fence device can't be fenced, and its resources are not recovered.`,
  resourceDeleted: (resources: string) =>
    `Deleting ${resources} also deletes the configuration and constraints. Back up the cluster's configuration first.`,
  resourceDisabled: (resources: string) =>
    `Disabling ${resources} interrupts the service. In production it needs an announced maintenance window.`,
};

const ko: typeof en = {
  fencingDisabled: () =>
    '펜싱이 꺼져 있으면 클러스터는 응답 없는 노드를 꺼진 것으로 간주하므로, 두 노드가 같은 데이터에 쓸 수 있습니다. 리소스가 공유 스토리지를 쓰기 전에 펜싱을 켜십시오.',
  quorumIgnored: () => 'no-quorum-policy=ignore이면 클러스터가 나뉘었을 때 양쪽 모두 서비스를 실행하려고 합니다.',
  acls: () =>
    'ACL은 CIB만 보호합니다. haclient 그룹의 계정은 여전히 stonith_admin으로 노드를 펜싱할 수 있고, CIB에서 읽기 권한이 있는 부분의 암호도 모두 볼 수 있습니다.',
  twoNode: () =>
    'two_node를 켜면 wait_for_all도 켜집니다. 혼자 부팅한 노드는 상대 노드를 만날 때까지 쿼럼이 없어 아무것도 시작하지 않습니다.',
  lms: () =>
    'lms에서는 쿼럼 장치가 전체 표의 절반 가까이를 가집니다. 쿼럼 장치에 연결할 수 없는 동안에는 노드 하나만 잃어도 서비스가 중지됩니다.',
  sbdDiskName: (disks) =>
    `SBD가 ${disks} 이름을 씁니다. 이런 이름은 재부팅 후나 다른 노드에서 다른 디스크를 가리킬 수 있습니다. /dev/disk/by-id 아래의 이름을 쓰십시오.`,
  fenceDiskName: (disks) =>
    `스토리지 펜싱이 ${disks} 이름을 씁니다. 이런 이름은 재부팅 후나 다른 노드에서 다른 디스크를 가리킬 수 있고, 그러면 펜싱된 노드가 계속 쓸 수 있습니다. /dev/disk/by-id 아래의 이름을 쓰십시오.`,
  writeBack: (luns) =>
    `${luns} 백스토어에 write-back 캐시가 켜져 있습니다. 스토리지 서버의 전원이 꺼지면 완료했다고 응답한 쓰기도 잃을 수 있습니다. fileio 백스토어는 write_back=false로 만드십시오.`,
  unrotatedLog: (logs) =>
    `/etc/logrotate.d에 ${logs} 파일의 규칙이 없습니다. 규칙을 추가하지 않으면 디스크가 가득 찰 때까지 로그가 커집니다.`,
  selinuxPermissive: (machines) =>
    `${machines}의 SELinux가 거부할 접근을 기록만 합니다. 문제가 된 규칙 하나가 아니라 다른 보호까지 함께 사라집니다. 대신 레이블이나 불리언을 고치십시오.`,
  selinuxOffAtBoot: (machines) =>
    `${machines}의 /etc/selinux/config 설정 때문에 재부팅한 뒤에도 SELinux가 정책을 강제하지 않습니다. SELINUX=enforcing으로 되돌리고, 문제가 된 레이블이나 불리언을 고치십시오.`,
  worldWritable: (paths) =>
    `${paths} 경로의 쓰기 권한이 모든 사용자에게 열려 있습니다. 이 경로에 접근할 수 있으면 누구든 스크립트나 페이지를 바꾸거나 로그를 위조할 수 있습니다. 쓰기 권한은 필요한 계정에만 주십시오.`,
  writableLun: (paths) =>
    `${paths} 경로의 쓰기 권한이 모든 사용자에게 열려 있습니다. 이 경로에 접근할 수 있으면 누구든 ACL과 상관없이 LUN의 데이터를 바꿀 수 있습니다. 쓰기 권한은 root에게만 주십시오.`,
  exposedKey: (paths) =>
    `모든 사용자가 ${paths} 파일의 키를 읽고 이 머신인 것처럼 접속할 수 있습니다. 소유자만 읽을 수 있게 하십시오.`,
  unjudgedPrivilege: (paths) =>
    `${paths} 파일의 내용은 root 권한으로 자동 실행되거나 다른 사용자에게 그 권한을 줍니다. Quorate는 이것이 무해한지 판단할 수 없으므로, 통과했더라도 안전하다는 뜻은 아닙니다.`,
  addressTwice: (addresses) =>
    `중지된 클러스터에서 ${addresses} 주소가 아직 활성화되어 있습니다. 그 클러스터가 돌아오면 두 머신이 같은 주소를 갖게 됩니다. 다시 시작하기 전에 그쪽의 서비스를 비활성화하십시오.`,
  firewallOff: (machines) =>
    `${machines}의 방화벽을 중지하거나 비활성화했습니다. 방화벽이 없으면 모든 포트가 노출됩니다. 방화벽은 켜 두고 필요한 포트만 여십시오.`,
  fenceNetwork: (nodes) =>
    `${nodes} 노드를 펜싱하려면 corosync가 쓰는 유일한 네트워크를 거쳐야 합니다. 이 네트워크에 장애가 나면 노드 사이의 통신과 펜스 장치 연결이 함께 끊깁니다. 펜스 장치에는 다른 네트워크로 접속하십시오.`,
  unprotectedMirror: (resources) =>
    `DRBD의 ${resources} 리소스에 펜싱 정책도 쿼럼도 없습니다. 복제가 끊기면 오래된 사본이 승격되어 스플릿 브레인이 생길 수 있습니다. 둘 중 하나를 설정하십시오.`,
  sparePort: (ports) =>
    `방화벽의 ${ports} 규칙으로 열린 포트에서 대기 중인 프로그램이 없습니다. 나중에 그 포트를 쓰는 프로그램은 외부에서 접근할 수 있습니다.`,
  lastFenceDevice: () =>
    '마지막 펜스 장치를 삭제하면 클러스터가 펜싱을 할 수 없습니다. 대체 수단을 먼저 설정하고 시험하십시오. 최신 pcs는 이 작업을 거부합니다.',
  oldPassword: (resources) =>
    `${resources}에서 없앤 암호는 이전 CIB 사본과 로그에 남아 있습니다. 노출되면 안 되는 암호라면 암호 자체를 바꾸십시오.`,
  discardedData: (resources) =>
    `이 노드의 ${resources} 사본을 버리므로, 상대 노드에 없는 쓰기는 모두 사라집니다. 어느 쪽 데이터가 맞는지 확인하고 이쪽을 먼저 백업하십시오.`,
  rawWrite: (disks) =>
    `${disks} 디스크에 직접 쓰면 그 디스크를 공유하는 모든 머신에서 기존 데이터가 사라집니다. 먼저 lsblk -f로 이름과 내용을 확인하십시오.`,
  formatted: (devices) => `포맷하면 ${devices}의 데이터가 사라집니다. 필요한 데이터가 없는지 먼저 확인하십시오.`,
  fenceDeviceLost: (devices) =>
    `${devices} 장치를 쓸 수 없는 동안에는 다른 펜스 장치가 없는 노드를 펜싱할 수 없고, 그 노드의 리소스도 복구되지 않습니다.`,
  resourceDeleted: (resources) =>
    `${resources} 리소스를 삭제하면 설정과 제약 조건도 함께 지워집니다. 먼저 클러스터 설정을 백업하십시오.`,
  resourceDisabled: (resources) =>
    `${resources} 리소스를 비활성화하면 서비스가 중단됩니다. 운영 환경에서는 작업 시간을 미리 알려야 합니다.`,
};

export type CautionId = keyof typeof en;

export const messages: Catalog<typeof en> = { en, ko };
