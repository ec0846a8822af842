import type { Translated } from '../text/translated';

/** A part of a cluster in which causes lie. Hints and the debrief lead to it before they name a command. */
interface Area {
  /** The failure that would show a latent cause in this area. */
  readonly risk: Translated;
  /** The reasoning from the symptom to the area. */
  readonly reasoning: Translated;
}

const HANG = {
  ko: '노드 하나가 응답하지 않을 때 서비스가 안전하게 복구되는지 따져 봅니다.',
  en: 'Ask whether the service would recover safely if a node stopped answering.',
};
const SPLIT = {
  ko: '노드 사이의 네트워크가 끊어지면 양쪽이 각각 무엇을 할지 따져 봅니다.',
  en: 'Ask what each side would do if the network between the nodes failed.',
};
const TAKEOVER = {
  ko: '다른 노드가 모두 빠져도 각 노드가 서비스를 넘겨받을 수 있는지 따져 봅니다.',
  en: 'Ask whether each node could take the service over if the others were gone.',
};
const REBOOT = {
  ko: '각 머신이 재부팅한 뒤에도 지금과 같은 상태로 돌아오는지 따져 봅니다.',
  en: 'Ask whether each machine would come back from a reboot as it is now.',
};
const RECOVERY = {
  ko: '서버가 죽거나 중지되어야 할 때 클러스터가 무엇을 할지 따져 봅니다.',
  en: 'Ask what the cluster would do if the server died, or had to stop.',
};
const STORAGE = {
  ko: '재부팅하거나 네트워크 하나가 끊어진 뒤에도 모든 노드가 최신 데이터를 읽을 수 있는지 따져 봅니다.',
  en: 'Ask whether every node would still get the latest data after a reboot, or the loss of one network.',
};

const MAINTENANCE = {
  ko: '점검을 위해 노드를 비울 때 사용자가 알아차릴지 따져 봅니다.',
  en: 'Ask whether users would notice if a node were emptied for maintenance.',
};

const area = (risk: Translated, text: Translated): Area => ({ risk, reasoning: text });

export const AREAS = {
  'fence-devices': area(HANG, {
    ko: '응답하지 않는 노드는 펜싱이 끝나야 복구됩니다. 노드마다 어느 장치가 맡는지, 그 장치가 실제로 그 머신의 전원을 끌 수 있는지 확인합니다.',
    en: "A silent node isn't recovered until it has been fenced. Check which device is responsible for each node, and whether it can really cut that machine's power.",
  }),
  'fence-path': area(HANG, {
    ko: '펜싱은 살아남은 노드가 실행합니다. 장치의 설정이 맞다면, 각 노드에 펜싱에 필요한 프로그램과 네트워크가 있는지 확인합니다.',
    en: "Fencing is carried out by a surviving node. If the devices' settings are right, check that each node has the program and the network that fencing needs.",
  }),
  'fence-policy': area(SPLIT, {
    ko: '리소스가 두 곳에서 실행되지 않으려면 클러스터가 펜싱을 기다려야 합니다. 클러스터 속성과 리소스 기본값이 펜싱을 요구하는지 확인합니다.',
    en: 'A resource stays in one place only if the cluster waits for fencing. Check that the cluster properties and the resource defaults demand it.',
  }),
  split: area(SPLIT, {
    ko: 'two_node를 쓰는 두 노드 클러스터는 갈라져도 양쪽 모두 쿼럼이 있습니다. 어느 쪽이 먼저 펜싱하는지, 펜싱된 노드가 부팅한 뒤 무엇을 하는지 확인합니다.',
    en: 'When a cluster of two splits, two_node lets both sides keep quorum. Check what decides which side fences first, and what the fenced node does after it has booted.',
  }),
  quorum: area(SPLIT, {
    ko: '쿼럼이 있는 쪽만 리소스를 실행하고 펜싱해야 합니다. 노드별 표 수, 쿼럼에 필요한 표 수, 쿼럼을 잃었을 때의 동작을 확인합니다.',
    en: "Only a side with quorum should run resources and fence. Check each node's votes, the votes that quorum takes, and what the cluster does without it.",
  }),
  boot: area(REBOOT, {
    ko: '부팅한 노드는 클러스터 서비스가 시작되어야 합류합니다. 각 노드에서 부팅할 때 무엇이 시작되는지 확인합니다.',
    en: 'A node that has booted joins only when the cluster services start. Check what starts at boot on each node.',
  }),
  'cluster-network': area(REBOOT, {
    ko: '머신이 켜져 있는데 멤버가 아니라면 corosync의 패킷이 오가지 못하는 것일 수 있습니다. 클러스터 네트워크의 인터페이스와 패킷 필터를 지금의 상태와 부팅 설정 모두에서 확인합니다.',
    en: "A running machine is no member unless corosync's packets get through. Check the interface and the packet filter of the cluster network, both now and at boot.",
  }),
  corosync: area(REBOOT, {
    ko: 'corosync는 키가 다른 노드와 같고 설정이 서로 맞아야 합류합니다. corosync의 로그를 읽고, /etc/corosync를 노드끼리 비교합니다.',
    en: 'corosync joins only with the same key as the other nodes, and a configuration that fits theirs. Read its log, and compare /etc/corosync between the nodes.',
  }),
  placement: area(TAKEOVER, {
    ko: '실패 기록 없이 중지된 리소스는 실행할 곳이 없거나 다른 리소스를 기다리는 경우가 많습니다. 배치를 정하는 제약 조건, 노드 속성, 클러스터 속성을 확인합니다.',
    en: 'When a resource stays stopped without having failed, it often has no place to run, or waits for another resource. Check what decides placement: constraints, node attributes and cluster properties.',
  }),
  management: area(RECOVERY, {
    ko: '클러스터는 자신이 관리하는 리소스만 복구합니다. 클러스터가 손을 뗀 리소스가 있는지, 있다면 그 이유가 무엇인지 확인합니다.',
    en: 'The cluster recovers only what it manages. Check whether it has stopped managing a resource, and why.',
  }),
  operations: area(RECOVERY, {
    ko: '실패를 알아채는지와 그 뒤에 무엇을 하는지는 리소스의 작업과 메타 속성이 정합니다. 서버의 모니터, 타임아웃, 실패 시 동작을 확인합니다.',
    en: "A resource's operations and meta attributes decide whether a failure is noticed, and what follows. Check the server's monitor, its timeouts and its response to failures.",
  }),
  parameters: area(RECOVERY, {
    ko: '같은 리소스가 어느 노드에서나 시작에 실패하면 원인은 대개 노드가 공유하는 것에 있습니다. 종료 사유를 읽고, 리소스의 파라미터를 실제 시스템과 비교합니다.',
    en: "When a resource fails to start on whichever node tries, the cause is usually in something that they share. Read the exit reason, and compare the resource's parameters with the system.",
  }),
  software: area(TAKEOVER, {
    ko: '클러스터는 패키지와 설정 파일을 노드 사이에 복사하지 않습니다. 서버가 실행되던 노드와 다른 노드의 소프트웨어와 설정을 비교합니다.',
    en: "A cluster copies neither packages nor configuration files. Compare the server's software and configuration on the other nodes with those of the node that has been running it.",
  }),
  'client-path': area(TAKEOVER, {
    ko: '에이전트는 노드 안에서만 확인하므로, 리소스가 모두 정상이어도 클라이언트는 거부될 수 있습니다. 클라이언트에서 서버까지의 경로에 있는 방화벽과 접근 규칙을 확인합니다.',
    en: "Agents check only from inside a node, so clients can be refused while every resource runs. Follow the client's way to the server through firewalls and access rules.",
  }),
  vrrp: area(TAKEOVER, {
    ko: 'keepalived의 각 노드는 자신의 설정과 자신이 받은 광고만으로 판단합니다. 두 노드의 주소, 로그, 설정 파일, 방화벽을 비교합니다.',
    en: "Each keepalived decides alone, from its own settings and the advertisements that it gets. Compare the nodes' addresses, logs, configuration files and firewalls.",
  }),
  labels: area(TAKEOVER, {
    ko: '서버는 실행 중이고 파일 권한도 맞는데 접근이 거부된다면 SELinux를 의심합니다. 감사 로그를 읽고, 노드마다 파일의 레이블과 SELinux 모드를 확인합니다.',
    en: "When a running server is denied a file whose permissions are right, suspect SELinux. Read the audit log, and check the files' labels and SELinux's mode on each node.",
  }),
  order: area(REBOOT, {
    ko: '리소스는 자신이 쓰는 것보다 나중에 시작하고 먼저 중지해야 합니다. 그룹의 순서와 순서 제약 조건을 실제 의존 관계와 비교합니다.',
    en: 'A resource must start after what it uses, and stop before it. Compare the order of the groups and the order constraints with the real dependencies.',
  }),
  lvm: area(TAKEOVER, {
    ko: '볼륨 그룹을 넘겨받으려면 그 노드의 LVM이 디스크를 읽고 소유권을 가져올 수 있어야 합니다. LVM이 보는 것과 그 설정을 노드끼리 비교합니다.',
    en: "To take a volume group over, a node's LVM must read the disk and claim it. Compare what LVM sees, and its settings, between the nodes.",
  }),
  initiator: area(STORAGE, {
    ko: '지금 열린 iSCSI 세션은 다음 부팅에 대해 아무것도 보장하지 않습니다. 각 노드의 경로 수와, 로그인에 쓰이는 저장된 설정을 확인합니다.',
    en: 'An open iSCSI session says nothing about the next boot. Check how many paths each node has, and the stored settings with which it logs in.',
  }),
  target: area(STORAGE, {
    ko: '모든 노드가 한꺼번에 LUN을 잃는다면 원인은 스토리지 서버나 그 네트워크에 있습니다. 타깃이 지금 제공하는 것과 재부팅 뒤에 제공할 것을 확인합니다.',
    en: 'When all nodes lose the LUN together, the cause is on the storage server or its network. Check what the target offers now, and what it would offer after a reboot.',
  }),
  gfs2: area(STORAGE, {
    ko: 'DLM이 실행되고 볼륨도 활성화되는데 마운트가 실패하면 파일 시스템 자체를 의심합니다. 커널 메시지와, GFS2를 만들 때 정해지는 값을 확인합니다.',
    en: "When the DLM runs and the volume activates, but the mount fails, suspect the file system itself. Check the kernel's messages, and the values that GFS2 is created with.",
  }),
  replication: area(STORAGE, {
    ko: 'pcs status는 데이터가 복제되고 있는지 보여 주지 않습니다. DRBD의 연결 상태와, 다시 연결할 때 필요한 것을 양쪽에서 확인합니다.',
    en: "pcs status doesn't show whether the data is being replicated. On both nodes, check DRBD's connection and what it needs to connect again.",
  }),
  commits: area(STORAGE, {
    ko: '동기식 스탠바이가 있어도 커밋이 기다리지 않을 수 있습니다. 프라이머리에 적용된 설정을 확인합니다.',
    en: "A synchronous standby doesn't mean that commits wait for it. Check the settings in effect on the primary.",
  }),
  standby: area(TAKEOVER, {
    ko: '스탠바이는 프라이머리의 로그를 받고 있어야 승격될 수 있습니다. 에이전트의 노드 속성과 실패 사유, 데이터베이스의 로그를 확인합니다.',
    en: "Only a standby that receives the primary's log can be promoted. Read the agent's node attributes and exit reasons, and the database's log.",
  }),
  guests: area(REBOOT, {
    ko: '클러스터는 게스트가 켜져 있는지만 확인합니다. 각 노드에서 libvirt가 보는 게스트의 상태와 게스트의 XML 파일을 비교합니다.',
    en: "The cluster checks only that a guest is powered on. Compare what libvirt says of the guest, and the guest's XML file, between the nodes.",
  }),
  migration: area(MAINTENANCE, {
    ko: '마이그레이션에는 상대 노드로의 로그인과 메모리를 보낼 연결이 필요합니다. 두 가지를 양방향으로 확인합니다.',
    en: 'A migration needs a login on the other node, and a connection for the memory. Check both, in both directions.',
  }),
} as const satisfies Record<string, Area>;

export type AreaId = keyof typeof AREAS;
export const AREA_IDS = Object.keys(AREAS) as [AreaId, ...AreaId[]];
